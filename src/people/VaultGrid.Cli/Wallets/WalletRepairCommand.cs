using System.Text.Json;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using static System.FormattableString;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletRepairCommand()
    : LeafCommand(
        "repair",
        "End an account's alarm after the loss of a final block, or wait until a restored database is refilled",
        "vaultgrid wallet repair treasury"
    )
{
    private static readonly TimeSpan ProgressEvery = TimeSpan.FromSeconds(2);

    private readonly Argument<string?> _account = Inputs.Argument<string?>(
        "ACCOUNT",
        "The account whose final payments are compared with the chain; without an account, the database is compared with the nodes' ledgers",
        ArgumentArity.ZeroOrOne
    );
    private readonly Option<bool> _accept = Inputs.Flag(
        "--accept-lacks",
        "Go on although most of an account's holders are lost for good; only the chain then shows what they knew"
    );

    protected override Task<Report> RunAsync(Invocation run) =>
        run.Get(_account) is { } name ? RepairAsync(run, name) : RepairAllAsync(run);

    private static async Task<Report> RepairAsync(Invocation run, string name)
    {
        var account = await run.Grid.Wallet.RepairAccountAsync(name, run.Cancellation).OrEnd();
        _ = await VerifiedAccounts.VerifyAsync(run, name, account).OrEnd();
        return account.Alarm is null
            ? WalletText.Report(account).Line("no final payment is missing from the chain")
            : WalletText
                .Report(account, ExitCode.Refused)
                .Line("lost payments are in no block yet: 'vaultgrid wallet status' says what each waits for; then repeat this command");
    }

    private async Task<Report> RepairAllAsync(Invocation run)
    {
        var order = new WalletRepairOrder { AcceptLacks = run.Get(_accept) ? true : null };
        var repair = await RepairPatientlyAsync(run, order);
        var json = JsonSerializer.SerializeToNode(repair, VaultGridJson.Answers.WalletRepairStatus)!;
        var isDone = !repair.IsHeld && (repair.Lacks.Count == 0 || order.AcceptLacks is true);
        var report = new Report(json) { Exit = isDone ? ExitCode.Done : ExitCode.Refused };
        if (repair.Accounts.Count > 0)
            report.Table(["account", "sent", "dropped", "addresses"], repair.Accounts.Select(RowOf));
        foreach (var lack in repair.Lacks)
            report.Field("lacking", lack);
        if (!isDone)
            return report
                .Line("other accounts go on, and so do these once you have mended what is lacking")
                .Line("if that is lost for good, read docs/operate/recovery.md, and only then give --accept-lacks");
        return report.Line(OutcomeOf(repair)).Line("orders that were never sent are in no ledger: after a restore, repeat them");
    }

    // A refill may take longer than a call.
    private static async Task<WalletRepairStatus> RepairPatientlyAsync(Invocation run, WalletRepairOrder order)
    {
        var wallet = run.Grid.Wallet;
        while (true)
        {
            while (await ShowRefillsAsync(run))
                await Task.Delay(ProgressEvery, run.Time, run.Cancellation);
            var repair = await wallet.RepairAsync(order, run.Cancellation);
            if (repair.Refusal?.Code != RefusalCode.GridUnavailable)
                return repair.OrEnd();

            // The refill may just have ended.
            if (!await ShowRefillsAsync(run))
                return await wallet.RepairAsync(order, run.Cancellation).OrEnd();
        }
    }

    private static async Task<bool> ShowRefillsAsync(Invocation run)
    {
        if (!(await run.Grid.Wallet.GetLedgersAsync(run.Cancellation)).Is(out var ledgers, out _))
            return false;
        var refilled = ledgers.Accounts.Where(ledger => ledger.Refill is not null).ToList();
        foreach (var ledger in refilled)
            run.Screen.Progress($"{ledger.Account}: {LedgerText.Words(ledger.Refill!)}");
        return refilled.Count > 0;
    }

    private static string OutcomeOf(WalletRepairStatus repair) =>
        repair switch
        {
            { Lacks.Count: > 0 } =>
                "the wallet goes on without what is lacking: an order that equals a forgotten transaction waits for 'vaultgrid wallet adopt'",
            { Noticed: null } => "the database has all that the ledgers show",
            _ => "the wallet has these back, and goes on; deposits follow as the watcher catches up",
        };

    private static string[] RowOf(RecoveredAccount account) =>
        [account.Name, Invariant($"{account.Sent}"), Invariant($"{account.Dropped}"), Invariant($"{account.Addresses}")];
}
