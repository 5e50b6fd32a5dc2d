using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Pages;

/// <summary>Follows a page, and those that continue it, as a reader would.</summary>
internal sealed class PageRun(Page first, Action<string>? transcript = null)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    /// <summary>Pages outside the manual that go on in the same shell.</summary>
    public IReadOnlyList<Page> Sequels { get; init; } = [];

    /// <summary>A fault ends the page's <see cref="WarmProgram"/>, so such a page gets none that other tests have warmed.</summary>
    public bool IsMeantToFail { get; init; }

    /// <summary>Where the page and the product first differ; null where they don't.</summary>
    public async Task<string?> FirstFaultAsync()
    {
        var folder = Directory.CreateTempSubdirectory("vg-page-");
        try
        {
            return await FirstFaultAsync(folder);
        }
        finally
        {
            _ = await Command.RunAsync("rm", ["-rf", folder.FullName]);
        }
    }

    private static Task<LocalSites> BringUpSitesAsync(string count) =>
        LocalSites.BringUpAsync(
            new LocalSitesOptions
            {
                Sites = int.Parse(count, CultureInfo.InvariantCulture),
                OfSite = (_, each) => each with { Inside = new SiloInside() },
            },
            TimeProvider.System,
            TestContext.Current.CancellationToken
        );

    private static async Task<string?> FaultOfAsync(Block block, Shell shell, PageGrid grid)
    {
        if (block.StartsGrid)
            return await grid.StartAsync(block.Text, shell, TestContext.Current.CancellationToken);
        if (block.Words.TryGetValue("file", out var file))
            return await shell.WriteAsync(file, block.Text) ? null : "can't be written";

        var started = Stopwatch.StartNew();
        string? Differs() => ShownOutput.Missing(block.Output, shell.Printed) is { } line ? $"doesn't print '{line}'" : null;
        if (block.Has("background"))
        {
            _ = await shell.StartAsync(block.Text);
            while (Differs() is not null && started.Elapsed < Patience && await shell.IsRunningAsync())
                await Task.Delay(Pause);
            return Differs();
        }

        while (true)
        {
            var succeeded = block.Has("fails") || block.Has("retry") ? await shell.TryAsync(block.Text) : await shell.RunAsync(block.Text);
            var fault =
                succeeded != block.Has("fails") ? Differs()
                : succeeded ? "doesn't fail"
                : "fails";
            if (fault is null || !block.Has("retry") || started.Elapsed > Patience)
                return fault;
            await Task.Delay(Pause);
        }
    }

    private async Task<string?> FirstFaultAsync(DirectoryInfo folder)
    {
        var pages = WithFreePorts();
        var blocks = pages.SelectMany(page => page.Steps(pages)).ToList();
        if (blocks.Count == 0)
            return null;

        await using var grid = new PageGrid(Path.Combine(folder.FullName, "grid"));
        await using var sites = pages[0].Needs("sites") is [var count] ? await BringUpSitesAsync(count) : null;
        var home = sites?.Directory ?? folder.CreateSubdirectory("home").FullName;
        var clock = pages[0].Needs("clock") is null ? null : await MovedClock.EnvironmentAsync(folder.FullName);

        // SoftHSM reads its variable once in a process, and sees only the tokens that are there then.
        var tokens = Path.Combine(first.Needs("up") is null ? home : grid.Home, "softhsm2.conf");
        var own = first.Needs("softhsm") is null ? clock : new(clock ?? []) { ["SOFTHSM2_CONF"] = tokens };
        var warm = own is null && !IsMeantToFail ? WarmProgram.Rent() : WarmProgram.Start(own ?? []);
        var exported = sites is not null ? GridEnvironment.Of(sites) : clock ?? [];
        var environment = new Dictionary<string, string>(exported) { ["WARM"] = warm.Pipes };
        var isReusable = false;
        try
        {
            await using var shell = new Shell(folder.FullName, home, environment);
            var fault = await FollowAsync(blocks, shell, grid);
            isReusable = fault is null && own is null;
            return fault;
        }
        finally
        {
            if (isReusable)
                warm.Return();
            else
                warm.Dispose();
        }
    }

    private async Task<string?> FollowAsync(List<Block> blocks, Shell shell, PageGrid grid)
    {
        foreach (var block in blocks)
        {
            string? fault;
            try
            {
                fault = await FaultOfAsync(block, shell, grid);
            }
            catch (TimeoutException)
            {
                fault = "doesn't end";
            }

            if (fault is not null)
                return $"{block.Place} {fault}\n{block.Text}--- printed:\n{shell.Printed}";
            transcript?.Invoke($"--- {block.Place}\n{shell.Printed}");
        }

        return null;
    }

    private List<Page> WithFreePorts()
    {
        var pages = first.InOneShell().Concat(Sequels).ToList();
        var ports = pages
            .SelectMany(page => page.Needs("ports") ?? [])
            .Distinct()
            .ToDictionary(port => port, _ => Testing.FreePort.Take().ToString(CultureInfo.InvariantCulture));
        return
        [
            .. pages.Select(page =>
                page with
                {
                    Text = Regex.Replace(page.Text, @"\b\d{4,5}\b", number => ports.GetValueOrDefault(number.Value, number.Value)),
                }
            ),
        ];
    }
}
