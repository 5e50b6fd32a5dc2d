using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using VaultGrid.Model.Rules;
using VaultGrid.WebConsole;

namespace VaultGrid.Cli.Approvers;

/// <summary>An administrator's keys with their verified policies, and the routine changes that they can ask for.</summary>
internal static class KeyRoutes
{
    public static void Map(ApproverRoutes routes)
    {
        routes.Get("/console/api/keys/{key}", ReadAsync);
        routes.Get("/console/api/keys/{key}/limits", LimitsAsync);
        routes.Post("/console/api/keys/{key}/add-payee", call => ProposeAsync(call, WithPayee));
        routes.Post("/console/api/keys/{key}/remove-payee", call => ProposeAsync(call, WithoutPayee));
        routes.Post("/console/api/keys/{key}/price", call => ProposeAsync(call, WithPrice));
    }

    private static async Task<JsonNode> ProposeAsync(ApproverCall call, Func<ApproverCall, KeyPolicy, Outcome<KeyPolicy>> change)
    {
        var key = await AdministeredKeys.OfRouteAsync(call);
        return await Proposals.ChangePolicyAsync(call.Run, key, change(call, key.Policy).OrEnd(), call.Reason());
    }

    private static Outcome<KeyPolicy> WithPayee(ApproverCall call, KeyPolicy inForce) =>
        RoutineChanges.AddPayee(inForce, call.Text("address"), call.OptionalText("name"), call.OptionalText("list"));

    private static Outcome<KeyPolicy> WithoutPayee(ApproverCall call, KeyPolicy inForce) =>
        RoutineChanges.RemovePayee(inForce, call.Text("address"), list: null);

    private static Outcome<KeyPolicy> WithPrice(ApproverCall call, KeyPolicy inForce)
    {
        var today = call.Run.Now.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        return PolicyPrice
            .Understand($"{call.Text("symbol")} {call.Text("price")} {call.Text("currency")} {today}")
            .Then(price => RoutineChanges.SetPrices(inForce, [price]));
    }

    private static async Task<JsonNode> ReadAsync(ApproverCall call)
    {
        var key = await AdministeredKeys.OfRouteAsync(call);
        var rules = key.Policy.Rules;
        var clients = key.Policy.Permissions.Where(grant => !key.Policy.OnlyScreens(grant));
        return new JsonObject
        {
            ["key"] = key.Key.ToString(),
            ["name"] = key.Policy.KeyId.ToString(),
            ["clients"] = new JsonArray([.. clients.Select(grant => (JsonNode)grant.Identity.Split('/')[^1])]),
            ["payees"] = rules is null ? null : new JsonArray([.. ListedPayee.AllOf(rules).Select(Json)]),
            ["prices"] = new JsonArray([.. (rules?.Prices ?? []).Select(Json)]),
            ["policy"] = JsonNode.Parse(key.Policy.ToUtf8()),
            ["phones"] = PhoneRoutes.Json(key.Policy),
            ["summary"] = JsonSerializer.SerializeToNode([.. PolicySummary.Of(key.Policy)], ReadingJson.Pages.SummaryLineArray),
        };
    }

    private static async Task<JsonNode> LimitsAsync(ApproverCall call)
    {
        var key = await AdministeredKeys.OfRouteAsync(call);
        if (key.Policy.Rules is not { HasTotals: true })
            return new JsonObject { ["items"] = new JsonArray() };
        var told = await call.Run.Grid.ListKeyLimitsAsync(new KeyLimitsQuery { Key = key.Key }, call.Run.Cancellation).OrEnd();
        return JsonSerializer.SerializeToNode(told, VaultGridJson.Answers.KeyLimitsPage)!;
    }

    private static JsonObject Json(ListedPayee payee) =>
        new()
        {
            ["address"] = payee.Address,
            ["name"] = payee.Name,
            ["lists"] = new JsonArray([.. payee.Lists.Select(list => (JsonNode)list)]),
        };

    private static JsonObject Json(PolicyPrice price) =>
        new()
        {
            ["symbol"] = price.Symbol,
            ["worth"] = price.Worth.ToString(),
            ["currency"] = price.Worth.Symbol,
            ["day"] = $"{price.Day:O}",
        };
}
