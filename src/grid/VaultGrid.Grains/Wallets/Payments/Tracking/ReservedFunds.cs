namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Finds nonces and coins that look free on the chain but aren't: another account of the same address has reserved them, or a
/// reorganisation has undone the final payment that used them.
/// </summary>
internal sealed class ReservedFunds(ChainLink chain, AccountState state, FinalityCheck finality, TimeProvider time)
{
    private readonly SharedCall<Refusal?> _finalityCheck = new();

    /// <summary>Brings the account's reservations up to date. Returns why no payment may be drafted now, or null.</summary>
    public async Task<Refusal?> RefreshAsync()
    {
        await state.Siblings.RefreshAsync();
        if (!chain.RemembersSpends)
            return await finality.CheckAsync();

        // The account remembers the nonces of its final payments, so a failed check of finality need not stop new orders.
        var freshness = Freshness.NoOlderThanUnderLoad(chain.PollInterval, time);
        _ = await _finalityCheck.RunAsync(finality.CheckAsync, freshness, reuseIf: doubt => doubt is null);
        return null;
    }
}
