using VaultGrid.Cli.Wallets;
using VaultGrid.Client;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>Keeps a guide from ending before its new nodes have the wallet's ledgers: the next loss could take their majority.</summary>
internal static class LedgerHandOver
{
    public static Task AwaitAsync(Turn turn, IReadOnlyCollection<NodeId> newNodes) =>
        turn.PatientlyAsync(async () =>
        {
            var answer = await turn.Run.Grid.Wallet.GetLedgersAsync(turn.Run.Cancellation);

            // An older grid, or an operator whose rights end at a cluster.
            if (answer.Refusal is { Code: RefusalCode.InputUnsupported or RefusalCode.ResourceUnknown or RefusalCode.CallerRefused })
            {
                turn.Ask("the grid doesn't show you the wallet's ledgers: back up the database, and have 'vaultgrid doctor' run");
                return;
            }

            var ledgers = answer.OrEnd().Accounts;
            if (ledgers.FirstOrDefault(ledger => IsUnderWay(ledger, newNodes)) is { } late)
            {
                var why = LedgerText.WhyItWaits(late) ?? "it isn't handed over yet";
                throw CommandEndedException.Refused(new Refusal(RefusalCode.StateStale, $"the ledger of account '{late.Account}': {why}"));
            }

            foreach (var ledger in ledgers.Where(ledger => ledger.Waits is not null))
                turn.Ask($"account '{ledger.Account}' pays nothing now: {ledger.Waits}");
        });

    /// <summary>False also for a ledger without its majority: only a person can say that the nodes are lost for good.</summary>
    public static bool IsUnderWay(LedgerStatus ledger, IReadOnlyCollection<NodeId> newNodes)
    {
        if (!ledger.Holders.Intersect(newNodes).Any())
            return false;
        if (ledger.Refill is not null)
            return true;
        return ledger.Waits is null && (!ledger.IsHandedOver || ledger.Lagging.Intersect(newNodes).Any());
    }
}
