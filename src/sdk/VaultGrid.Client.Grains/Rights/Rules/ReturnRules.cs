using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

/// <summary>Whoever approves payments orders none, but for the return of a deposit that screening has refused.</summary>
internal static class ReturnRules
{
    public static async Task<Outcome<PaymentStatus>> SendAsync(GuardedCall call, string account, PaymentOrder order) =>
        call.Caller.Role != CertificateRole.Admin || await IsReturnAsync(call, account, order).ConfigureAwait(false)
            ? await call.Grid.Wallet.SendAsync(account, order, call.Cancellation).ConfigureAwait(false)
            : new Refusal(RefusalCode.CallerRefused, "an administrator orders no payment but the return of a refused deposit");

    private static async Task<bool> IsReturnAsync(GuardedCall call, string name, PaymentOrder order)
    {
        var wallet = call.Grid.Wallet;
        if (
            DepositReturns.DepositOf(order.Id) is not { } id
            || !(await wallet.GetAccountAsync(name, call.Cancellation).ConfigureAwait(false)).Is(out var account, out _)
            || account is not { Key: { } key, Clusters: [var cluster, ..] }
        )
            return false;
        var found = await wallet.ListScreeningsAsync(cluster, key, new() { Case = id }, call.Cancellation).ConfigureAwait(false);
        return found.Is(out var page, out _)
            && page.Items is [{ State: ScreeningStates.Refused or ScreeningStates.Blocked, Deposit: { } deposit } refused]
            && refused.Payer == name
            && order
                == new PaymentOrder
                {
                    Id = order.Id,
                    To = order.To,
                    Amount = PaymentOrder.All,
                    Asset = deposit.Contract,
                    Purpose = order.Purpose,
                    Unlisted = order.Unlisted,
                };
    }
}
