namespace VaultGrid.Grains.Wallets;

/// <summary>Applies changes of the account's key and policy to the payments that wait for a signature.</summary>
/// <param name="state">The account.</param>
/// <param name="accountTerms">Reads the key and its policy.</param>
/// <param name="dropper">Drops the transactions that a new policy invalidates.</param>
/// <param name="isPolicyAwaited">True while other work waits for a new policy, which is then read even if no payment waits.</param>
/// <param name="time">The clock.</param>
internal sealed class PolicyWatch(
    AccountState state,
    AccountPolicyReader accountTerms,
    PaymentDropper dropper,
    Func<bool> isPolicyAwaited,
    TimeProvider time
)
{
    public async Task ApplyChangesAsync(CancellationToken cancellationToken)
    {
        var waiting = state.UnderWay.Where(payment => payment.Pending()?.Policy is not null).ToList();
        if (waiting.Count == 0 && !isPolicyAwaited())
            return;

        // A key that is gone may be restored, so its payments wait until they are cancelled or expire.
        var found = await accountTerms.ReadAsync(cancellationToken);
        var hindrance = found.Refusal is { } refusal ? $"its key can't sign now ({refusal.Detail})" : null;
        var reason = found.Refusal?.WaitReason();
        var unsigned = state.UnderWay.Where(payment => payment.NeedsRequest());
        await state.ChangeAsync([
            .. unsigned.Select(payment => (payment, payment with { Hindrance = hindrance, HindranceReason = reason })),
        ]);
        if (!found.Is(out var terms, out _))
            return;

        // A request that a new policy has invalidated can never be signed, and would block its nonce until it expires.
        foreach (var payment in waiting.Where(payment => payment.Pending()!.Policy < terms.Key!.Policy.Number))
        {
            if (terms.WhyEnded(payment.Pending()!, time.GetUtcNow()) is { } why)
                await dropper.DropAfterPolicyChangeAsync(payment, why, cancellationToken);
        }
    }
}
