using VaultGrid.Model.Certificates;

namespace VaultGrid.Client.Grains;

/// <summary>
/// Whoever approves payments orders none, but for the return of a deposit that screening has refused.
/// They may stop any.
/// </summary>
internal static class ReturnRules
{
    public static async Task<Outcome<PaymentStatus>> SendAsync(GuardedCall call, string account, PaymentOrder order) =>
        call.Caller.Role != CertificateRole.Admin || await IsReturnAsync(call, account, order).ConfigureAwait(false)
            ? await call.Grid.Wallet.SendAsync(account, order, call.Cancellation).ConfigureAwait(false)
            : new Refusal(RefusalCode.CallerRefused, "an administrator orders no payment but the return of a refused deposit");

    public static async Task<Outcome<PaymentStatus>> CancelAsync(GuardedCall call, string account, string id, ReplacementOrder order) =>
        call.Caller.Role is not CertificateRole.Admin || order == new ReplacementOrder { Stop = true }
            ? await call.Grid.Wallet.CancelAsync(account, id, order, call.Cancellation).ConfigureAwait(false)
            : new Refusal(RefusalCode.CallerRefused, "an administrator cancels a payment only by 'stop'");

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
