using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Wallets;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Approvers;

/// <summary>A person's keys, and what waits at each. Nothing is verified: the inbox polls this, and nothing is signed from it.</summary>
internal static class KeyListing
{
    private const int KeysAtOnce = 8;

    public static void Map(ApproverRoutes routes)
    {
        routes.Get("/console/api/keys", async call => new JsonArray([.. (await KeysAsync(call)).Select(Json)]));
        routes.Get("/console/api/key-news", NewsAsync);
    }

    private static Task<List<ClaimedKey>> KeysAsync(ApproverCall call) => AdministeredKeys.ClaimedAsync(call.Run, call.Person.Identity.Uri);

    private static JsonObject Json(ClaimedKey key) =>
        new()
        {
            ["key"] = key.Key.ToString(),
            ["name"] = key.Name.ToString(),
            ["cluster"] = key.Cluster.ToString(),
        };

    private static async Task<JsonNode> NewsAsync(ApproverCall call)
    {
        var news = new List<JsonNode>();
        foreach (var some in (await KeysAsync(call)).Chunk(KeysAtOnce))
            news.AddRange(await Task.WhenAll(some.Select(key => NewsOfAsync(call.Run, key))));
        return new JsonArray([.. news]);
    }

    // A key whose nodes are down must not hide the others.
    private static async Task<JsonNode> NewsOfAsync(Invocation run, ClaimedKey key)
    {
        var json = Json(key);
        try
        {
            var freezes = await run.Grid.GetFreezesAsync(key.Cluster, key.Key, run.Cancellation).OrEnd();
            json["freezes"] = JsonSerializer.SerializeToNode(freezes, VaultGridJson.Answers.KeyFreezes);

            var query = new ScreeningQuery { State = ScreeningStates.Refused };
            var refused = await Listing
                .AllAsync(page => run.Grid.Wallet.ListScreeningsAsync(key.Cluster, key.Key, page, run.Cancellation), query)
                .OrEnd();
            json["refused"] = new JsonArray([.. refused.Where(one => one.Deposit is not null).Select(ScreeningCommands.Json)]);
        }
        catch (CommandEndedException ended)
        {
            json["problem"] = ended.Message;
        }

        return json;
    }
}
