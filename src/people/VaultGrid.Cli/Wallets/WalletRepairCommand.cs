using System.Text.Json;
using VaultGrid.Client;
using VaultGrid.Client.Json;
using static System.FormattableString;

namespace VaultGrid.Cli.Wallets;

internal sealed class WalletRepairCommand()
    : LeafCommand(
        "repair",
        "End an alarm: the wallet's after a restore of the database, or an account's after the loss of a final block",
        "vaultgrid wallet repair treasury"
    )
{
    private readonly Argument<string?> _account = Inputs.Argument<string?>(
        "ACCOUNT",
        "The account whose final payments are compared with the chain; without it, the database is compared with the enclaves' logs",
        ArgumentArity.ZeroOrOne
    );
    private readonly Option<bool> _accept = Inputs.Flag(
        "--accept-lacks",
        "Go on without the nodes and accounts that are lacking; an id that only they know can be paid again"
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
        var repair = await run.Grid.Wallet.RepairAsync(order, run.Cancellation).OrEnd();
        var json = JsonSerializer.SerializeToNode(repair, VaultGridJson.Answers.WalletRepairStatus)!;
        var isDone = !repair.IsHeld && (repair.Lacks.Count == 0 || order.AcceptLacks is true);
        var report = new Report(json) { Exit = isDone ? ExitCode.Done : ExitCode.Refused };
        if (repair.Accounts.Count > 0)
            report.Table(["account", "sent", "dropped", "addresses"], repair.Accounts.Select(RowOf));
        foreach (var lack in repair.Lacks)
            report.Field("lacking", lack);
        if (!isDone)
            return report
                .Line($"the wallet {(repair.IsHeld ? "stands still" : "goes on")}: mend what is lacking, and repeat this command")
                .Line("if that is lost for good, compare with the chain as docs/restored.md says, and only then give --accept-lacks");
        return report
            .Line(OutcomeOf(repair))
            .Line("not noted, so compare after a restore: orders that were never sent, and accounts that were only opened or watched");
    }

    private static string OutcomeOf(WalletRepairStatus repair) =>
        repair switch
        {
            { Lacks.Count: > 0 } =>
                "the wallet goes on without what is lacking: an id that it has forgotten is paid again if it is repeated",
            { Noticed: null } => "the database has all that the logs show; an account that is opened later may still hold the wallet",
            _ => "the wallet has these back, and goes on; deposits follow as the watcher catches up",
        };

    private static string[] RowOf(RecoveredAccount account) =>
        [account.Name, Invariant($"{account.Sent}"), Invariant($"{account.Dropped}"), Invariant($"{account.Addresses}")];
}
