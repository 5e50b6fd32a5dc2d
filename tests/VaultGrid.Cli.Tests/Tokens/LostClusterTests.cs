using VaultGrid.Cli.Tests.Pages;

namespace VaultGrid.Cli.Tests.Tokens;

public sealed class LostClusterTests
{
    [Fact]
    public async Task Two_administrators_on_tokens_restore_a_key_after_every_node_is_lost()
    {
        var script = await File.ReadAllTextAsync(
            Repository.PathOf("tests", "VaultGrid.Cli.Tests", "Tokens", "lost-cluster.md"),
            TestContext.Current.CancellationToken
        );

        if (await new PageRun(new Page("lost-cluster.md", script)).FirstFaultAsync() is { } fault)
            Assert.Fail(fault);
    }
}
