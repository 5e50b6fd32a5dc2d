using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Approvals;
using VaultGrid.Cli.Approvals;
using VaultGrid.Client;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Wallets;

internal sealed class ScreeningReleaseCommand : LeafCommand
{
    private static readonly string[] HeldStates =
    [
        ScreeningStates.Refused,
        ScreeningStates.Waiting,
        ScreeningStates.Frozen,
        ScreeningStates.Blocked,
    ];

    private readonly Argument<string> _account = WalletCommands.Account();
    private readonly Argument<string> _deposit = ScreeningCommands.Deposit();
    private readonly Option<string> _reason = Inputs.Required("--reason TEXT", "Why, for the other administrators and the audit log");
    private readonly AdminKeyOptions _admin = new();
    private readonly Option<bool> _yes = Inputs.Flag("--yes", "Don't ask: for scripts");

    // A statement has its time, so it isn't signed elsewhere.
    public ScreeningReleaseCommand()
        : base(
            "release",
            "As an administrator, release a held deposit; the deposit is credited and swept once the key's quorum has",
            "vaultgrid wallet screening release exchange 5f0c… --reason 'case 17: a namesake' --admin-cert admin-1.pem --admin-key admin-1.key"
        ) => Omit(_admin.Signature, _admin.Signer);

    protected override async Task<Report> RunAsync(Invocation run)
    {
        using var sitting = new Sitting(run, _admin);
        var (account, deposit, reason) = (run.Get(_account), run.Get(_deposit), PlainText.Tidy(run.Get(_reason)));

        // Repeating the last release adds no verdict, but makes sure that the account's ledger has it.
        var held = await ScreeningCommands.FindAsync(run, account, deposit, [.. HeldStates, ScreeningStates.Released]);
        var sheet = ScreeningCommands.SheetOf(held, deposit);
        var line = sheet.Lines[0];

        var shown = new Report(new JsonObject())
            .Field("deposit", $"{line.Amount} smallest units of {line.Asset} to {line.Beneficiary} on {line.Chain}")
            .Field("senders", ScreeningCommands.SendersOf(sheet))
            .Field("says the grid", $"{string.Concat(held.Effects)}; {held.Deposit!.Screening?.Reason ?? held.State}")
            .Field("your reason", reason);
        Confirmation.Ask(run, shown, run.Get(_yes), $"release as {sitting.Signer.Identity}?");
        var statement = VerdictStatement.For(sheet.Hash(), clears: true, run.Now, reason).Qualified(DepositMeasure.None, held.Freeze);
        var verdict = ScreeningVerdict.Of(
            statement,
            reason,
            sitting.Signer.Der,
            Approver.Release(statement, sitting.Signer, sitting.Key).OrEnd()
        );

        var (cluster, key) = await ScreeningCommands.KeyOfAsync(run, account);
        var after = await run.Grid.Wallet.AddVerdictAsync(cluster, key, verdict with { Freeze = held.Freeze }, run.Cancellation).OrEnd();
        var isHeld = HeldStates.Contains(after.State);
        return new Report(ScreeningCommands.Json(after))
            .Field("deposit", deposit)
            .Field("state", isHeld ? "still held, until the key's quorum has released it" : after.State)
            .Field("by", string.Join(", ", after.Verdicts.Where(one => one.Clears).Select(one => one.By)));
    }
}
