using VaultGrid.Cli.Keys;
using VaultGrid.Client;

namespace VaultGrid.Cli.Approvers;

/// <summary>A person's keys, and what waits at each. Nothing is verified: the inbox polls this, and nothing is signed from it.</summary>
internal static class KeyListing
{
    private const int KeysAtOnce = 8;

    public static void Map(ApproverRoutes routes)
    {
        routes.Get("/console/api/keys", async call => (await KeysAsync(call)).Select(Named).ToArray());
        routes.Get("/console/api/key-news", NewsAsync);
    }

    private static Task<List<ClaimedKey>> KeysAsync(ApproverCall call) => AdministeredKeys.ClaimedAsync(call.Run, call.Person.Identity.Uri);

    private static KeyNews Named(ClaimedKey key) => new(key.Key, key.Name.ToString(), key.Cluster.ToString());

    private static async Task<KeyNews[]> NewsAsync(ApproverCall call)
    {
        var news = new List<KeyNews>();
        foreach (var some in (await KeysAsync(call)).Chunk(KeysAtOnce))
            news.AddRange(await Task.WhenAll(some.Select(key => NewsOfAsync(call.Run, key))));
        return [.. news];
    }

    // A key whose nodes are down must not hide the others.
    private static async Task<KeyNews> NewsOfAsync(Invocation run, ClaimedKey key)
    {
        var news = Named(key);
        try
        {
            news = news with { Freezes = await run.Grid.GetFreezesAsync(key.Cluster, key.Key, run.Cancellation).OrEnd() };

            var query = new ScreeningQuery { State = ScreeningStates.Refused };
            var refused = await Listing
                .AllAsync(page => run.Grid.Wallet.ListScreeningsAsync(key.Cluster, key.Key, page, run.Cancellation), query)
                .OrEnd();
            news = news with { Refused = refused.FindAll(one => one.Deposit is not null) };

            var changes = await ChangeLine.ListAsync(run, key.Key, KeyPolicy.Parse(key.PolicyDocument.Span).OrEnd());
            return news with { Lost = changes.FindAll(change => change.IsLost) };
        }
        catch (CommandEndedException ended)
        {
            return news with { Problem = ended.Message };
        }
    }
}
