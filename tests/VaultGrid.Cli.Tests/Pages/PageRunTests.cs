namespace VaultGrid.Cli.Tests.Pages;

/// <summary>A page that is wrong is noticed.</summary>
public sealed class PageRunTests
{
    [Theory]
    [InlineData("```sh\nfalse\ntrue\n```", "page:1 fails")]
    [InlineData("```sh\nvaultgrid gird up | cat\n```", "page:1 fails")]
    [InlineData("```sh\nexit 0\n```", "page:1 fails")]
    [InlineData("1. Step\n   ```sh\n   false\n   ```", "page:2 fails")]
    [InlineData("<!-- run\nfalse\n-->", "page:1 fails")]
    [InlineData("<!-- run true -->\n<!-- up: --no-such-option -->", "page:2 starts no grid")]
    [InlineData("```sh fails\ntrue\n```", "page:1 doesn't fail")]
    [InlineData("```sh\necho not done\n```\n```text output\ndone\n```", "page:1 doesn't print 'done'")]
    [InlineData("```sh\necho a; echo b\n```\n```text output\nb\na\n```", "page:1 doesn't print 'a'")]
    [InlineData("```sh background\necho ended\n```\n```text output\nready\n```", "page:1 doesn't print 'ready'")]
    public async Task A_fault_is_told_with_its_line(string text, string fault) =>
        Assert.StartsWith(
            fault,
            await new PageRun(new Page("page", text)) { IsMeantToFail = true }.FirstFaultAsync(),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("```bash\nfalse\n```")]
    [InlineData("```sh background\nfalse\n```")]
    [InlineData("```sh skip\nfalse\n```")]
    [InlineData("```sh\ntrue\n```\n```text ouptut\ndone\n```")]
    [InlineData("```sh skip=\"needs root\"\ntrue\n```\n```text output\ndone\n```")]
    public void A_block_can_not_escape_by_its_fence(string text) => Assert.Throws<FormatException>(() => new Page("page", text).Blocks());
}
