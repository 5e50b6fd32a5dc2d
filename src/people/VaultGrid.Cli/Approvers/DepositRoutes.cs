using System.Text.Json.Nodes;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Wallets;
using VaultGrid.Client;
using VaultGrid.Model.Effects;

namespace VaultGrid.Cli.Approvers;

/// <summary>Shows held deposits from the sheets that a release signs, and releases them.</summary>
internal sealed class DepositRoutes
{
    private readonly ShownHashes _shown = new();

    public void Map(ApproverRoutes routes)
    {
        routes.Get("/console/api/keys/{key}/deposits", ListAsync);
        routes.Post("/console/api/keys/{key}/release", ReleaseAsync);
    }

    private async Task<JsonNode> ListAsync(ApproverCall call)
    {
        var key = await AdministeredKeys.OfRouteAsync(call);
        var asked = call.Http.Request.Query;
        var query = new ScreeningQuery
        {
            State = asked["state"],
            Case = asked["case"],
            After = asked["after"],
            Limit = PageQuery.LimitMax,
        };
        var page = await call.Run.Grid.Wallet.ListScreeningsAsync(key.Cluster, key.Key, query, call.Run.Cancellation).OrEnd();
        var deposits = page.Items.Where(held => held.Deposit is not null).Select(held => Read(call, key, held));
        return new JsonObject { ["items"] = new JsonArray([.. deposits]), ["next"] = page.Next };
    }

    private JsonObject Read(ApproverCall call, NamedKey key, ScreeningStatus held)
    {
        var sheet = ScreeningCommands.SheetOf(held, held.Deposit!.Id);
        if (sheet.Key != key.Key)
            throw CommandEndedException.Unverified($"the grid shows a deposit to another key than '{key.Policy.KeyId}'");
        var line = sheet.Lines[0];
        _shown.Add(call, sheet.Hash());
        return new JsonObject
        {
            ["hash"] = sheet.Hash().ToString(),
            ["amount"] = BriefText.Amount(line.Amount, line.Chain, line.Asset ?? Effect.Coin, key.Policy.Book),
            ["chain"] = BriefText.Chain(line.Chain),
            ["to"] = line.Beneficiary,
            ["senders"] = ScreeningCommands.SendersOf(sheet),
            ["hearsay"] = ScreeningCommands.Json(held),
        };
    }

    private async Task<JsonNode> ReleaseAsync(ApproverCall call)
    {
        var run = call.Run;
        var reason = call.Reason();
        var freeze = call.OptionalHash("freeze");
        var statement = VerdictStatement.For(_shown.Of(call), clears: true, call.Now, reason).Qualified(DepositMeasure.None, freeze);
        var key = await AdministeredKeys.OfRouteAsync(call);

        var verdict = ScreeningVerdict.Of(statement, reason, call.Person.Der, call.Sign(statement.ToBytes())) with { Freeze = freeze };
        run.Screen.Progress($"{call.Person.Identity} released the deposit with the sheet {statement.Sheet}");
        return ScreeningCommands.Json(await run.Grid.Wallet.AddVerdictAsync(key.Cluster, key.Key, verdict, run.Cancellation).OrEnd());
    }
}
