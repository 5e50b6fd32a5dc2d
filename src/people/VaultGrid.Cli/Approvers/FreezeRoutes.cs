using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Client.Json;

namespace VaultGrid.Cli.Approvers;

/// <summary>Freezes a key on one administrator's signature, and asks its quorum to lift that.</summary>
internal static class FreezeRoutes
{
    public static void Map(ApproverRoutes routes)
    {
        routes.Get("/console/api/keys/{key}/freezes", ListAsync);
        routes.Post("/console/api/keys/{key}/freeze", FreezeAsync);
        routes.Post("/console/api/keys/{key}/lift", LiftAsync);
    }

    private static Task<KeyFreezes> AskAsync(Invocation run, NamedKey key) =>
        run.Grid.GetFreezesAsync(key.Cluster, key.Key, run.Cancellation).OrEnd();

    private static async Task<JsonNode> ListAsync(ApproverCall call)
    {
        var told = await AskAsync(call.Run, await AdministeredKeys.OfRouteAsync(call));
        return JsonSerializer.SerializeToNode(told, VaultGridJson.Answers.KeyFreezes)!;
    }

    private static async Task<JsonNode> FreezeAsync(ApproverCall call)
    {
        var hash = AdministeredKeys.HashOfRoute(call);
        var key = await KeyToFreeze.FindAsync(call.Run, call.Person, () => AdministeredKeys.OfRouteAsync(call), one => one.Key == hash);
        var receipts = await KeyFreezing.SendAsync(call.Run, key, Sign(call, key.Key, key.Policy));
        if (key.IsHearsay)
            return new JsonObject { ["stopsSigning"] = false, ["summary"] = KeyFreezing.Unproved };
        return new JsonObject
        {
            ["name"] = key.Policy.KeyId.ToString(),
            ["stopsSigning"] = receipts.StopsSigning,
            ["summary"] = receipts.Summary,
            ["confirmed"] = string.Join(", ", receipts.Confirmed),
            ["unconfirmed"] = string.Join(", ", receipts.Unconfirmed.Select(holder => holder.Node)),
        };
    }

    private static KeyFreeze Sign(ApproverCall call, Hash256 key, KeyPolicy policy)
    {
        var draft = KeyFreeze.Draft(key, policy, call.Reason(), call.OptionalText("client")).OrEnd();
        var freeze = draft with { Certificate = call.Person.Der, Signature = call.Sign(draft.Statement()) };
        call.Run.Screen.Progress($"{call.Person.Identity} signed a freeze of the key {key}");
        return freeze;
    }

    private static async Task<JsonNode> LiftAsync(ApproverCall call)
    {
        var key = await AdministeredKeys.OfRouteAsync(call);
        var client = call.OptionalText("client");
        var freeze = (await AskAsync(call.Run, key)).Items.FirstOrDefault(one => one.Client == client)
            ?? throw CommandEndedException.Refused(new Refusal(RefusalCode.StateConflict, "the grid knows no such freeze any more"));

        var lifted = key.Policy with { Lifts = key.Policy.Lifts.Lifting(client, freeze.Round) };
        return await Proposals.ChangePolicyAsync(call.Run, key, lifted.Following(key.Policy, keepsRequests: true).OrEnd(), call.Reason());
    }
}
