namespace VaultGrid.Grains.Wallets;

// The way back for deposits that are held because of their token's decimals.
internal sealed partial class ChainWatcher
{
    // A look asks for the key's rules and calls the contract, so not every step makes one.
    private const int PollsBetweenLooks = 10;

    private long? _lookedAtHolds;

    private async Task<Refusal?> ReviewHoldsAsync(CancellationToken cancellationToken)
    {
        if (
            _state.Holds is not { } holds
            || (_lookedAtHolds is { } last && time.GetElapsedTime(last) < PollsBetweenLooks * chain.PollInterval)
        )
            return null;
        foreach (var hold in holds)
        {
            if (await ReviewAsync(hold, cancellationToken) is { } overtaken)
                return overtaken;
        }

        _lookedAtHolds = time.GetTimestamp();
        return null;
    }

    private async Task<Refusal?> ReviewAsync(TokenHold hold, CancellationToken cancellationToken)
    {
        if (!(await tokens.OfAsync(hold.Account, cancellationToken)).Is(out var known, out _))
            return null;
        var token = known.UnitOf(hold.Token.Contract) ?? hold.Token;
        if (await _decimals.DoubtAsync(token, cancellationToken) is not { } doubt)
            return await ReleaseAsync(hold, token, cancellationToken);

        // Only a new mismatch is news: nodes word each failure differently.
        var renewed = DecimalsCheck.HoldOf(hold.Account, token, doubt);
        if (doubt.Code != RefusalCode.ChainMismatch || renewed == hold)
            return null;
        return await ChangeAsync(change => change.Hold(renewed));
    }

    // The hold ends in the commit of its last deposits, so a restart leaves none behind.
    private async Task<Refusal?> ReleaseAsync(TokenHold hold, AssetUnit token, CancellationToken cancellationToken)
    {
        for (var hasMore = true; hasMore; )
        {
            var overtaken = await ChangeAsync(visit: null, async change =>
            {
                hasMore = await Book.ReleaseAsync(change, hold.Account, token, cancellationToken);
                if (!hasMore)
                    change.EndHold(hold);
                return true;
            });
            if (overtaken is not null)
                return overtaken;
        }

        return null;
    }
}
