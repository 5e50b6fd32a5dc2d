using System.Collections.Concurrent;
using VaultGrid.Client;

namespace VaultGrid.Cli.Grids;

/// <summary>
/// Runs a part of a command at several sites, as <see cref="GridSites"/> does. The part ends its try at a site as it would end the
/// command. It must print no result and write no file. With one address it runs once, as it is.
/// </summary>
internal sealed class SiteCalls(Invocation run)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    private readonly AsyncLocal<CancellationToken?> _turn = new();
    private readonly ConcurrentDictionary<int, Task<List<ClusterId>>> _clusters = new();

    /// <summary>Ends the try at a site once another has served; null outside a try.</summary>
    public CancellationToken? Cancellation => _turn.Value;

    public bool AreSeveral => Sites.AreSeveral;

    private GridSites Sites => GridSites.Of(run.Grid);

    /// <summary>At one site after another, until the part's own checks pass.</summary>
    /// <param name="part">Calls and their checks.</param>
    /// <param name="timeout">How long a site has before the next is asked too; null for the usual time.</param>
    public Task<T> AnyAsync<T>(Func<Task<T>> part, TimeSpan? timeout = null)
        where T : notnull =>
        RunAsync(part, each => timeout is { } own ? Sites.AnyAsync(each, own, run.Cancellation) : Sites.AnyAsync(each, run.Cancellation));

    /// <summary>At all sites, until more agree than may lie.</summary>
    public Task<T> AgreedAsync<T, TIdentity>(Func<Task<T>> part, Func<T, TIdentity> identity)
        where T : notnull => RunAsync(part, each => Sites.AgreedAsync(each, identity, run.Cancellation));

    /// <summary>At the site that has a cluster, for what its nodes tell no other site; at the home site if no address shows it.</summary>
    public async Task<T> AtSiteOfAsync<T>(ClusterId cluster, Func<Task<T>> part)
    {
        if (!AreSeveral || Cancellation is not null || !Sites.IsAtHome || await ShowsAsync(0, cluster))
            return await part();

        var others = Enumerable.Range(1, Sites.Standings.Count - 1).ToList();
        var shown = await Task.WhenAll(others.Select(site => ShowsAsync(site, cluster)));
        return others.FindAll(site => shown[site - 1]) switch
        {
            [] => await part(),
            [var site] => await Sites.AtAsync(site, part),
            var several => throw CommandEndedException.Usage(
                $"{string.Join(" and ", several.Select(site => Sites.Standings[site].Address.Authority))} each show cluster {cluster}",
                "leave the address that isn't its site's out of --grid"
            ),
        };
    }

    private async Task<bool> ShowsAsync(int site, ClusterId cluster) => (await _clusters.GetOrAdd(site, ClustersAtAsync)).Contains(cluster);

    private async Task<List<ClusterId>> ClustersAtAsync(int site)
    {
        try
        {
            var shown = await Sites.AtAsync(site, () => run.Grid.GetGridAsync(run.Cancellation)).WaitAsync(Patience, run.Cancellation);
            return shown.Is(out var grid, out _) ? [.. grid.Clusters.Select(each => each.Cluster)] : [];
        }
        catch (TimeoutException)
        {
            return [];
        }
    }

    private async Task<T> RunAsync<T>(Func<Task<T>> part, Func<Func<CancellationToken, Task<Outcome<T>>>, Task<Outcome<T>>> ask)
        where T : notnull
    {
        if (!AreSeveral || Cancellation is not null)
            return await part();

        // An end that is no refusal, such as a mistake in the usage, keeps its exit code and hint.
        CommandEndedException? other = null;
        var outcome = await ask(TryAsync);
        return outcome.Refusal?.Code == RefusalCode.InputMalformed && other is not null ? throw other : outcome.OrEnd();

        async Task<Outcome<T>> TryAsync(CancellationToken cancellation)
        {
            _turn.Value = cancellation;
            try
            {
                return await part();
            }
            catch (CommandEndedException ended)
            {
                if (RefusalCodes.TryParse(ended.Code, out var code))
                    return ended.Refusal ?? new Refusal(code, ended.Message);
                other = ended;
                return new Refusal(RefusalCode.InputMalformed, ended.Message);
            }
        }
    }
}
