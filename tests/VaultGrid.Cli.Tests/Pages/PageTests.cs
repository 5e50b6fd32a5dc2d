namespace VaultGrid.Cli.Tests.Pages;

/// <summary>
/// The manual's commands work as they are written, and print what it shows. <c>VAULTGRID_PAGE=rights,rules</c> runs some pages, with a
/// transcript. A sample's README goes by the name of its folder.
/// </summary>
public sealed class PageTests(ITestOutputHelper output)
{
    private static readonly string[]? Chosen = Environment.GetEnvironmentVariable("VAULTGRID_PAGE")?.Split(',');

    public static TheoryData<string> Pages => [.. from page in Page.All where page.Follows is null && IsChosen(page) select page.Name];

    [Fact]
    public void No_page_is_left_out_by_continuing_one_that_does_not_run() =>
        Assert.Empty(
            Page.All.Except(Page.All.Where(page => page.Follows is null).SelectMany(page => page.WithSequels())).Select(page => page.Name)
        );

    [Theory, MemberData(nameof(Pages))]
    public async Task Page_works_as_written(string name)
    {
        if (await new PageRun(Page.Named(name), Chosen is null ? null : output.WriteLine).FirstFaultAsync() is { } fault)
            Assert.Fail(fault);
    }

    private static bool IsChosen(Page page) => Chosen is null || page.WithSequels().Any(each => Chosen.Contains(ShortName(each)));

    private static string ShortName(Page page) =>
        page.Name.Split('/') is [.., not ".." and var folder, "README.md"] ? folder : Path.GetFileNameWithoutExtension(page.Name);
}
