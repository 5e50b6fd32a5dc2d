namespace VaultGrid.Grains.Wallets;

/// <summary>A sweep or its gas that the database has forgotten looks like a deposit. So its accounts catch up first.</summary>
internal sealed class ForgottenTransfers(IGrainFactory grains, IWalletStore accounts)
{
    private bool _hasSurveyed;

    /// <summary>Why these deposits can't be told from the wallet's own transfers yet; null where they can.</summary>
    public async Task<Refusal?> RuleOutAsync(List<Movement> deposits, CancellationToken cancellationToken)
    {
        // After a start, this waits until forgotten accounts are open again.
        if (!_hasSurveyed)
            await grains.Ledgers().GetAsync(fresh: false, cancellationToken);
        _hasSurveyed = true;

        // Anybody can pay an account whose holders are away, so that holds no block up.
        foreach (var account in deposits.Select(deposit => deposit.Account).Distinct())
        {
            if (await grains.Account(account).GlanceAsync(cancellationToken) is { Refill: not null, Waits: { } why })
                return new Refusal(RefusalCode.GridUnavailable, why) { Reason = ReasonKind.LedgerCatchingUp };
        }

        foreach (var deposit in deposits.Where(deposit => deposit is { Party: not null, Reference: not null }).DistinctBy(one => one.Party))
        {
            foreach (var sender in await accounts.ListAtAsync(deposit.Chain, deposit.Party!, cancellationToken))
            {
                if (sender.Key is not null && (await grains.Account(sender.Name).GlanceAsync(cancellationToken)).Waits is { } why)
                    return new Refusal(RefusalCode.GridUnavailable, why) { Reason = ReasonKind.LedgerCatchingUp };
            }
        }

        return null;
    }
}
