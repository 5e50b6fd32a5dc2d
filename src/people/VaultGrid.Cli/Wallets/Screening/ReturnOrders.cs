using VaultGrid.Client;

namespace VaultGrid.Cli.Wallets;

/// <summary>Writes the order that returns a refused deposit, for the terminal and for the browser.</summary>
internal static class ReturnOrders
{
    public static async Task<PaymentOrder> ForAsync(Invocation run, string payer, DepositStatus deposit, string to) =>
        new()
        {
            Id = await IdAsync(run, payer, deposit.Id),
            To = to,
            Amount = PaymentOrder.All,
            Asset = deposit.Contract,
            Purpose = $"returns the refused deposit {deposit.Id} of {deposit.Account}",
        };

    // A return that is under way is repeated, and one that has ended unpaid is followed by the next.
    private static async Task<string> IdAsync(Invocation run, string payer, string deposit)
    {
        foreach (var id in DepositReturns.IdsOf(deposit))
        {
            var found = await run.Grid.Wallet.GetPaymentAsync(payer, id, run.Cancellation);
            if (
                found.Refusal?.Code == RefusalCode.ResourceUnknown
                || found.OrEnd()
                    is { IdIsFree: true }
                        or { State: not (PaymentStates.Dropped or PaymentStates.Cancelled or PaymentStates.Reverted) }
            )
                return id;
        }

        throw CommandEndedException.Refused(
            new Refusal(RefusalCode.WalletLimit, "all its returns have ended unpaid: release it, and pay it from the account")
        );
    }
}
