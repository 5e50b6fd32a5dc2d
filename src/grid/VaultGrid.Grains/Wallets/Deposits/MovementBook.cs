using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>The life of a chain's movements: what a new block, a lost block and a final block do to those that are stored.</summary>
internal sealed class MovementBook(
    string chain,
    IDepositStore store,
    DecimalsCheck decimals,
    AddressClaims claims,
    DepositScreening screening
)
{
    public const int SettledAtOnce = 500;

    /// <summary>Enters what a block has. Entering the same block again changes nothing.</summary>
    public async Task EnterAsync(WatchChange change, BlockActivity block, List<Movement> found, CancellationToken cancellationToken)
    {
        // A deposit of a lost final block may return under another id. It is taken back before anything new is credited.
        var deadline = found.Count == 0 ? 0 : await store.FindDeadlineAsync(chain, cancellationToken);
        var entered = new List<Movement>();
        foreach (var (movement, stored) in await PairAsync(found, cancellationToken))
        {
            if (stored is null or { State: MovementState.Lost })
            {
                var seen = movement with { Number = stored?.Number ?? 0, Seen = stored?.Seen ?? default };
                seen = seen with { Due = Math.Max(seen.Due!.Value, deadline) };
                seen = await AdvanceAsync(change, seen, MovementState.Seen, cancellationToken);

                // In a gap that is filled, a block may be final already, and counts as settled once it is off the list.
                var isFinal = deadline == 0 && seen.Due <= change.State.Final;
                entered.Add(isFinal ? await AdvanceAsync(change, seen, MovementState.Final, cancellationToken) : seen);
            }
            else if (stored is { State: MovementState.Final, Due: not null })
            {
                entered.Add(change.Amend(stored with { Block = movement.Block, BlockTime = movement.BlockTime, Due = null }));
            }
        }

        // A pruned block has no transactions, so a known coin may still lack its own.
        foreach (var coin in found.Where(movement => movement is { Output: not null, Reference: not null }))
        {
            if (block.Transactions.TryGetValue(coin.Transaction!, out var source))
                change.KeepSource(coin.Transaction!, source);
        }

        await screening.NoticeReturnsAsync(change, entered.Where(one => one.State == MovementState.Final), cancellationToken);
        await MarkSpentAsync(change, entered, block.Number, cancellationToken);
    }

    /// <summary>
    /// Undoes every block above a height. What was final there stays so until <paramref name="deadline"/> is final, because the new
    /// blocks mostly have the same transactions, and a deposit must not be credited twice.
    /// </summary>
    public async Task UndoAsync(WatchChange change, ulong height, ulong deadline, CancellationToken cancellationToken)
    {
        var undone = new List<Movement>();
        foreach (var movement in await store.ListAboveAsync(chain, height, cancellationToken))
        {
            var isFinal = movement.State == MovementState.Final;
            undone.Add(
                isFinal ? change.Amend(movement with { Due = movement.Due ?? deadline }) : change.Move(movement, MovementState.Lost)
            );
        }

        await MarkSpentAsync(change, undone, spentIn: null, cancellationToken);
    }

    /// <summary>Decides movements that are due at the final height.</summary>
    public async Task SettleAsync(WatchChange change, IReadOnlyList<Movement> due, CancellationToken cancellationToken)
    {
        foreach (var movement in due)
        {
            if (movement.State == MovementState.Seen)
                await AdvanceAsync(change, movement, MovementState.Final, cancellationToken);
            else
                change.Move(movement, MovementState.Lost);
        }

        await screening.NoticeReturnsAsync(change, due.Where(one => one.State == MovementState.Seen), cancellationToken);
    }

    /// <summary>Makes an account's held deposits of a token seen, in its right unit. True where more may be waiting.</summary>
    public async Task<bool> ReleaseAsync(WatchChange change, string account, AssetUnit token, CancellationToken cancellationToken)
    {
        var deadline = await store.FindDeadlineAsync(chain, cancellationToken);
        var held = await store.ListHeldAsync(account, token.Contract!, SettledAtOnce, cancellationToken);
        foreach (var deposit in held)
            change.Move(deposit with { Asset = token, IsHeld = null, Due = Math.Max(deposit.Block.Number, deadline) }, MovementState.Seen);
        return held.Count == SettledAtOnce;
    }

    // A deposit is checked when it is seen, and again before it is final: it may have been seen by a release that checked nothing.
    private async Task<Movement> AdvanceAsync(
        WatchChange change,
        Movement movement,
        MovementState state,
        CancellationToken cancellationToken
    )
    {
        if (movement.Kind != MovementKind.Deposit)
            return change.Move(movement, state);
        var isClaim = movement.Reference is null && await claims.IsOnlyClaimedAsync(movement.Account, movement.Address, cancellationToken);
        movement = movement with { IsOnlyClaimed = isClaim ? true : null };
        return await decimals.HoldsAsync(change, movement, cancellationToken)
            ? change.Move(movement with { IsHeld = true, Due = null }, MovementState.Seen)
            : await screening.MoveAsync(change, movement, state, cancellationToken);
    }

    // A movement that was final and is lost has been credited and taken back, so its return is a new one.
    private async Task<List<(Movement Found, Movement? Stored)>> PairAsync(List<Movement> found, CancellationToken cancellationToken)
    {
        var stored = (await store.FindMovementsAsync(found.Select(one => one.Id), cancellationToken)).ToDictionary(one => one.Id);
        if (!stored.Values.Any(IsTakenBack))
            return [.. found.Select(one => (one, stored.GetValueOrDefault(one.Id)))];
        var renamed = found.Select(one =>
            IsTakenBack(stored.GetValueOrDefault(one.Id)) ? one with { Id = MovementFinder.IdAfter(one.Id) } : one
        );
        return await PairAsync([.. renamed], cancellationToken);

        static bool IsTakenBack(Movement? movement) => movement is { State: MovementState.Lost, Finalised: not null };
    }

    // The coins that the outgoing ones among the changed movements spend. Those that were changed too aren't stored yet.
    private async Task MarkSpentAsync(WatchChange change, List<Movement> changed, ulong? spentIn, CancellationToken cancellationToken)
    {
        var spent = changed
            .Where(one => one is { Kind: MovementKind.Outgoing, Coin: not null })
            .Select(one => (one.Account, one.Coin))
            .ToHashSet();
        var stored = await store.FindCoinsAsync(chain, spent.Select(one => one.Coin!), cancellationToken);
        var coins = changed.Where(one => one.IsIncoming()).Concat(stored).DistinctBy(coin => coin.Id);
        foreach (var coin in coins.Where(coin => coin.SpentIn != spentIn && spent.Contains((coin.Account, coin.Coin))))
            change.Amend(coin with { SpentIn = spentIn });
    }
}
