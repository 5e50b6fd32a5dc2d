using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Wallets;
using VaultGrid.Client;
using VaultGrid.Model.Effects;

namespace VaultGrid.Cli.Approvers;

/// <summary>Shows held deposits from the sheets that a verdict signs, and releases, blocks or returns them.</summary>
internal sealed class DepositRoutes
{
    private readonly ShownHashes _shown = new();

    public void Map(ApproverRoutes routes)
    {
        routes.Get("/console/api/keys/{key}/deposits", ListAsync);
        routes.Post("/console/api/keys/{key}/release", call => DecideAsync(call, DepositMeasure.None));
        routes.Post("/console/api/keys/{key}/block", call => DecideAsync(call, DepositMeasure.Block));
        routes.Post("/console/api/keys/{key}/return", ReturnAsync);
    }

    private async Task<Page<HeldDeposit>> ListAsync(ApproverCall call)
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
        return new Page<HeldDeposit>([.. deposits], page.Next);
    }

    private HeldDeposit Read(ApproverCall call, NamedKey key, ScreeningStatus held)
    {
        var sheet = ScreeningCommands.SheetOf(held, held.Deposit!.Id);
        if (sheet.Key != key.Key)
            throw CommandEndedException.Unverified($"the grid shows a deposit to another key than '{key.Policy.KeyId}'");
        var line = sheet.Lines[0];
        _shown.Add(call, sheet.Hash());
        var amount = BriefText.Amount(line.Amount, line.Chain, line.Asset ?? Effect.Coin, key.Policy.Book);
        return new HeldDeposit(
            sheet.Hash(),
            amount,
            BriefText.Chain(line.Chain),
            line.Beneficiary,
            ScreeningCommands.SendersOf(sheet),
            held
        );
    }

    private async Task<ScreeningStatus> DecideAsync(ApproverCall call, DepositMeasure measure)
    {
        var run = call.Run;
        var (reason, freeze, releases) = (call.Reason(), call.OptionalHash("freeze"), measure == DepositMeasure.None);
        var statement = VerdictStatement.For(_shown.Of(call), clears: releases, call.Now, reason).Qualified(measure, freeze);
        var key = await AdministeredKeys.OfRouteAsync(call);

        var verdict = ScreeningVerdict.Of(statement, reason, call.Person.Der, call.Sign(statement.ToBytes())).Qualified(measure, freeze);
        run.Screen.Progress($"{call.Person.Identity} {(releases ? "released" : "blocked")} the deposit with the sheet {statement.Sheet}");
        return await run.Grid.Wallet.AddVerdictAsync(key.Cluster, key.Key, verdict, run.Cancellation).OrEnd();
    }

    // That signs nothing: the return is a payment, which the quorum reads and approves.
    private async Task<PaymentStatus> ReturnAsync(ApproverCall call)
    {
        var (wallet, cancel) = (call.Run.Grid.Wallet, call.Run.Cancellation);
        var key = await AdministeredKeys.OfRouteAsync(call);
        var found = await wallet.ListScreeningsAsync(key.Cluster, key.Key, new() { Case = $"{_shown.Of(call)}" }, cancel).OrEnd();
        if (found.Items is not [{ Payer: { } payer, Deposit: { } deposit }])
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.StateConflict, "the deposit is not refused any more: read it again")
            );
        var order = await ReturnOrders.ForAsync(call.Run, payer, deposit, call.Text("to"));
        return await wallet.SendAsync(payer, order with { Unlisted = call.OptionalText("unlisted") is not null }, cancel).OrEnd();
    }
}
