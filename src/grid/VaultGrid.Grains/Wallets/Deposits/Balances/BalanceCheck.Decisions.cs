using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

// What one address is credited with: by its balances around the block, or over a span up to the watcher's tip.
internal sealed partial class BalanceCheck
{
    private bool IsLate => visit.IsOverdue && !block.LacksReceipts;

    private async Task DecideAsync(CoinClaims claim, BalanceChange balance, CancellationToken cancellationToken)
    {
        var (place, said, gain) = (claim.Place, claim.Said.Came, new Tally(balance.Before, claim.Said.Went).SurplusOf(balance.After));

        // More than was said is coin of contracts where traces are missing, and came beside all calls where a reconciliation has named it.
        var takesAll = block.LacksTraces ? MayCreditByBalance : visit.Named.Contains(place.Address);
        var isExplained = said == gain || (said < gain && (takesAll || block.LacksTraces));
        if (!isExplained)
            Differ(place, $"{Says(place, said)}, whose balance shows {Words(gain)}", IsLate);

        var owed = (takesAll || gain < said ? gain : said).Minus(claim.Counted);
        var (deposits, left) = CoinClaims.Fit(claim.Fresh, owed, believesTraces: said <= gain);
        if (
            !left.IsZero
            && (isExplained ? !block.LacksReceipts : IsLate)
            && await JoinsBooksAsync(place, balance.Before, cancellationToken)
        )
        {
            // Stale balances would show the coin of earlier blocks, and early ones that of the next.
            deposits.Add(ByBalance(place, left) with { BalanceAfter = balance.After, Span = new(0, block.Number + 1) });
        }

        // Coin that was credited over a span may be this block's, so that span must have room too.
        if (deposits.Count > 0 && !visit.IsAtHead && (await SpansAroundAsync(place, cancellationToken)).Count > 0)
            await DecideOverSpanAsync(claim, deposits, areShown: true, cancellationToken);
        else
            _admitted.AddRange(deposits);
    }

    // A gain from less than the books give may be coin that they have already. One from more leaves the rest to a reconciliation.
    private async Task<bool> JoinsBooksAsync(WatchedAddress place, UInt256 before, CancellationToken cancellationToken)
    {
        var shortfall = await books.ShortfallAsync(place, block.Number - 1, before, cancellationToken);
        if (!shortfall.IsZero && !(await SpansAroundAsync(place, cancellationToken)).Exists(CoinClaims.IsSurplus))
        {
            var detail = $"the balance of {place.Address} before block {block.Number} is {Words(shortfall)} less than its books";
            Differ(place, detail, IsLate && visit.IsRestRead);
        }

        return shortfall.IsZero;
    }

    // An ordinary node keeps the states of recent blocks only, so the deposits may not be shown by their own block's.
    private async Task DecideOverSpanAsync(CoinClaims claim, List<Movement> deposits, bool areShown, CancellationToken cancellationToken)
    {
        var (place, end) = (claim.Place, visit.IsAtHead ? new ChainBlock(block.Number, block.Hash) : visit.Tip);
        if (deposits.Count == 0)
            return;
        var credited = await SpansAroundAsync(place, cancellationToken);
        if (credited.Exists(CoinClaims.IsSurplus))
            return;
        if (!(await _balances.AfterAsync(place.Address, end, cancellationToken)).Is(out var balance, out var refusal))
        {
            Doubt(claim, refusal);
            return;
        }

        // A deposit in a block that is still unread would be room for a false trace, so traces wait until the rest is read.
        var (span, recorded) = await books.SpanAsync(place, block.Number, end.Number, cancellationToken);
        var room = recorded.Plus(claim.Others).SurplusOf(balance);
        var (shown, left) = CoinClaims.Fit(deposits, room, believesTraces: areShown || visit.IsRestRead);
        if (shown.Count < deposits.Count)
        {
            // A deposit whose balance is still to be read again may give its room back.
            var isLate =
                visit.IsRestRead && IsLate && !credited.Exists(one => one is { State: MovementState.Seen, BalanceAfter: not null });
            var said = Tally.Of(deposits).Came;
            var detail =
                said > room
                    ? $"{Says(place, said)}, whose balance at block {end.Number} shows {Words(room)} of it"
                    : $"{Says(place, said)}, whose balance counts once all else is read";

            // A spend that is still unread makes the room too small, and no later try adds to a deposit by the balance.
            var isRoomSure = isLate && !visit.MayLackSpends;

            // Another block's trace may have taken this room. The address then has its due with the rest, and no try can add to that.
            var isTaken = isRoomSure && !credited.TrueForAll(CoinClaims.IsFirm) && recorded.Plus(claim.Others).ShortfallOf(balance).IsZero;

            // Otherwise a span is too coarse to overrule a receipt.
            var isSettled = isTaken || (isLate && !deposits.Except(shown).Any(CoinClaims.IsFirm));
            if (isTaken)
                _differences.Add(new(place.Account, detail));
            else
                Differ(place, detail, isSettled);
            if (isSettled && isRoomSure && !left.IsZero)
                shown.Add(ByBalance(place, left));
        }

        _admitted.AddRange(shown.Select(deposit => deposit with { Span = span }));
    }

    private async Task<List<Movement>> SpansAroundAsync(WatchedAddress place, CancellationToken cancellationToken) =>
        (await books.SpansAsync(place, block.Number, cancellationToken)).FindAll(one => one.Span!.From <= block.Number);

    private Movement ByBalance(WatchedAddress place, UInt256 amount) =>
        MovementFinder.MovementOf(
            block,
            new(null, $"{TransferPlaces.Balance}{block.Number}", null, place.Address, amount),
            place,
            chain.Coin.Unit()
        );

    private string Says(WatchedAddress place, UInt256 amount) => $"block {block.Number} is said to pay {Words(amount)} to {place.Address}";

    private string Words(UInt256 amount) => chain.Coin.Words(amount);

    // The nodes get some tries to mend their answer before anybody is told. The block stays on the list, since balances can be wrong too.
    private void Differ(WatchedAddress place, string detail, bool isSettled)
    {
        _doubt ??= detail;
        if (isSettled)
            _differences.Add(new(place.Account, detail));
    }

    private void Doubt(CoinClaims claim, Refusal refusal) =>
        _doubt ??= $"the balance of {claim.Place.Address} can't be read ({refusal.Detail})";
}
