using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Requests;

/// <summary>Finds the sites at which a request is filed, so that its approvals and rejections meet there.</summary>
internal static class FiledRequests
{
    /// <summary>The home site's copy; without one, that of the first other site.</summary>
    public static async Task<FiledCopy> FirstAsync(Invocation run, RequestId id) => (await FindAsync(run, id, _ => false).OrEnd())[0];

    /// <summary>Every copy. Other sites aren't asked for a request of one cluster that the home site has.</summary>
    public static async Task<Outcome<List<FiledCopy>>> AllAsync(Invocation run, RequestId id)
    {
        var found = await FindAsync(run, id, SpansClusters);
        if (!found.Is(out var copies, out _) || copies is [{ Site: 0 }])
            return found;

        var places = string.Join(", ", copies.Select(copy => $"{AddressOf(run, copy.Site)} (approvals: {copy.Status.Approvals})"));
        run.Screen.Progress(
            copies.Count == 1
                ? $"note: the request is filed at {places}, and only approvals that were given there count"
                : $"warning: the request is filed at {places}: each site counts only the approvals that it was given"
        );
        return found;
    }

    /// <summary>The sites that have these very bytes; none with one address.</summary>
    public static async Task<List<int>> SitesAsync(Invocation run, RequestFile file) =>
        run.Sites.AreSeveral && (await AllAsync(run, file.Request.Request.Id)).Is(out var copies, out _)
            ? [.. copies.Where(copy => copy.Status.Hash == file.Request.Hash).Select(copy => copy.Site)]
            : [];

    /// <summary>Sends a decision to every site that has the request; to the home site if none has.</summary>
    public static async Task<RequestStatus> SendAsync(Invocation run, RequestFile file, Func<Task<RequestStatus>> send) =>
        (await SendAsync(run, await SitesAsync(run, file), send)).Status;

    /// <summary>The same for sites that are known. One that fails doesn't keep it from the others.</summary>
    public static async Task<FiledCopy> SendAsync(Invocation run, List<int> sites, Func<Task<RequestStatus>> send)
    {
        var (taken, failures) = (new List<FiledCopy>(), new List<(int Site, CommandEndedException Why)>());
        foreach (var site in sites.DefaultIfEmpty(0))
        {
            try
            {
                taken.Add(new FiledCopy(site, await AtAsync(run, site, send)));
            }
            catch (CommandEndedException ended) when (sites.Count > 1)
            {
                failures.Add((site, ended));
            }
        }

        foreach (var (site, why) in failures)
            run.Screen.Progress($"warning: the site {AddressOf(run, site)} has not taken it: {why.Message}");
        return taken is [var first, ..] ? first : throw failures[0].Why;
    }

    public static Task<T> AtAsync<T>(Invocation run, int site, Func<Task<T>> part) => GridSites.Of(run.Grid).AtAsync(site, part);

    public static string AddressOf(Invocation run, int site) => GridSites.Of(run.Grid).Standings[site].Address.Authority;

    private static bool SpansClusters(RequestStatus status) =>
        RequestDocument.Parse((status.Request ?? default).Span).Is(out var filed, out _) && filed.Request.Clusters is not null;

    private static async Task<Outcome<List<FiledCopy>>> FindAsync(Invocation run, RequestId id, Func<RequestStatus, bool> mayBeElsewhere)
    {
        var atHome = await run.Grid.GetRequestAsync(id, run.Cancellation);
        if (!run.Sites.AreSeveral || (atHome.Is(out var status, out _) && !mayBeElsewhere(status)))
            return atHome.Then<List<FiledCopy>>(only => new List<FiledCopy> { new(0, only) });

        var found = await FiledCopy.FindAsync(run.Grid, id, run.Cancellation);
        if (found.Refusal is not { Code: RefusalCode.RequestUnknown } unknown)
            return found;
        var asked = GridSites.Of(run.Grid).Standings.Select(site => site.Address.Authority);
        return unknown with { Detail = $"{unknown.Detail} (asked: {string.Join(", ", asked)})" };
    }
}
