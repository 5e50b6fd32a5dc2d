using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Lets through the coin of one block that balances show. Receipts and traces only say where to look: an address is credited no more
/// than it gained in the block, with what it spent there counted in.
/// </summary>
internal sealed class BalanceCheck(
    ChainLink chain,
    IBalanceHistory history,
    IDepositStore store,
    AddressBooks books,
    BlockActivity block,
    BlockVisit visit
)
{
    private readonly List<Movement> _admitted = [];
    private readonly List<BalanceDifference> _differences = [];
    private string? _doubt;

    private BlockRange Own => new(block.Number, block.Number);

    // Without a receipt, a gain may be the wallet's own gas, and a loss an ordinary payment.
    private bool MayCreditByBalance => !block.LacksReceipts && (visit.IsOverdue || block.Unread is { IsLasting: true });

    public async Task<BlockFindings> RunAsync(List<Movement> found, MovementFinder finder, CancellationToken cancellationToken)
    {
        var coin = found.Where(one => one.Asset.Contract is null).ToLookup(one => (one.Account, one.Address));
        var paid = found.Where(IsCoinDeposit).Select(PlaceOf).Distinct().ToList();
        var claims = new List<CoinClaims>();
        foreach (var place in paid)
            claims.Add(await ClaimsAsync(place, coin, cancellationToken));
        var isCompared = await CompareAsync(claims, cancellationToken);

        // Where contracts may have paid unseen, every address is looked at. A rescan also looks at those that were found to have more.
        var everybody = block.LacksTraces && MayCreditByBalance ? await EverybodyAsync(cancellationToken) : null;
        var others = (everybody ?? []).Union(block.LacksReceipts ? [] : visit.Named).Except(paid.Select(place => place.Address)).ToList();
        isCompared &= await CompareOthersAsync(others, coin, finder, cancellationToken);

        var unread =
            block.Unread is { } part && !(everybody is not null && isCompared && _doubt is null) ? UnreadList.Of(block.Number, part) : null;
        if (unread is null && _doubt is not null)
            unread = new(block.Number, block.Number, UnreadCause.Balances, _doubt);
        return new(Movements(found), unread, _differences);
    }

    private static bool IsCoinDeposit(Movement movement) => movement is { Kind: MovementKind.Deposit, Asset.Contract: null };

    // In the block's order, and then those by the balance.
    private List<Movement> Movements(List<Movement> found)
    {
        var admitted = _admitted.ToDictionary(one => one.Id);
        var own = found
            .Select(one =>
                !IsCoinDeposit(one) ? one
                : admitted.Remove(one.Id, out var shown) ? shown
                : null
            )
            .ToList();
        return [.. own.OfType<Movement>(), .. admitted.Values];
    }

    private static WatchedAddress PlaceOf(Movement one) => new(one.Account, one.Chain, one.Address, one.Reference, one.Path, FirstBlock: 0);

    private async Task<List<string>?> EverybodyAsync(CancellationToken cancellationToken) =>
        await store.ListWatchedAsync(chain.Id, history.MaxAddresses + 1, cancellationToken) is var watched
        && watched.Count <= history.MaxAddresses
            ? [.. watched]
            : null;

    private async Task<CoinClaims> ClaimsAsync(
        WatchedAddress place,
        ILookup<(string Account, string Address), Movement> coin,
        CancellationToken cancellationToken
    ) => new(place, [.. coin[(place.Account, place.Address)]], visit.IsAtHead ? [] : await books.CoinAsync(place, Own, cancellationToken));

    // False where the nodes don't give the balances around the block.
    private async Task<bool> CompareAsync(List<CoinClaims> claims, CancellationToken cancellationToken)
    {
        var asked = await AroundAsync([.. claims.Select(one => one.Place.Address)], cancellationToken);
        foreach (var claim in claims)
        {
            if (asked.Is(out var balances, out var refusal))
                await DecideAsync(claim, balances[claim.Place.Address], cancellationToken);
            else if (refusal.Code == RefusalCode.ChainRefused)
                await DecideOverSpanAsync(claim, claim.Fresh, cancellationToken);
            else
                Doubt(claim, refusal);
        }

        return asked.Refusal is null;
    }

    // False where the nodes don't give the balances, or an address has lost coin, which may hide a smaller deposit.
    private async Task<bool> CompareOthersAsync(
        List<string> addresses,
        ILookup<(string Account, string Address), Movement> coin,
        MovementFinder finder,
        CancellationToken cancellationToken
    )
    {
        if (!(await AroundAsync(addresses, cancellationToken)).Is(out var balances, out _))
            return false;
        var moved = coin.Select(movements => movements.Key.Address).ToHashSet();
        var changed = addresses.Where(address => balances[address].Before != balances[address].After || moved.Contains(address));
        var hasLoss = false;
        foreach (var place in await finder.WatchersAsync(changed, block.Number, visit, cancellationToken))
        {
            var (claim, (before, after)) = (await ClaimsAsync(place, coin, cancellationToken), balances[place.Address]);
            if (claim.Said.With(before).ShortfallOf(after).IsZero)
                await DecideAsync(claim, (before, after), cancellationToken);
            else
                hasLoss = true;
        }

        return !hasLoss;
    }

    private async Task DecideAsync(CoinClaims claim, (UInt256 Before, UInt256 After) balance, CancellationToken cancellationToken)
    {
        var (said, gain) = (claim.Said.Came, new Tally(balance.Before, claim.Said.Went).SurplusOf(balance.After));

        // More than was said is coin of contracts where traces are missing, and came beside all calls where a reconciliation has named it.
        var takesAll = block.LacksTraces ? MayCreditByBalance : visit.Named.Contains(claim.Place.Address);
        var owed = (takesAll || gain < said ? gain : said).Minus(claim.Counted);
        var isExplained = said == gain || (said < gain && (takesAll || block.LacksTraces));
        var isSettled = isExplained || (visit.IsOverdue && !block.LacksTraces);
        var offer = CoinClaims.Offer(
            claim.Fresh,
            owed,
            believesTraces: said <= gain,
            isSettled && !block.LacksReceipts ? ByBalance(claim) : null
        );
        if (!isExplained)
            Differ(
                claim,
                $"block {block.Number} is said to pay {Words(said)} to {claim.Place.Address}, whose balance shows {Words(gain)}",
                isSettled
            );

        // Coin that was credited over a span may be this block's, so that span must have room too.
        if (offer.Count > 0 && !visit.IsAtHead && (await SpansAroundAsync(claim, cancellationToken)).Count > 0)
            await DecideOverSpanAsync(claim, offer, cancellationToken);
        else
            _admitted.AddRange(offer);
    }

    // An ordinary node keeps the states of recent blocks only. The span ends at the watcher's tip.
    private async Task DecideOverSpanAsync(CoinClaims claim, List<Movement> deposits, CancellationToken cancellationToken)
    {
        if (deposits.Count == 0 || (await SpansAroundAsync(claim, cancellationToken)).Exists(CoinClaims.IsWholeSpan))
            return;
        var end = visit.IsAtHead ? new ChainBlock(block.Number, block.Hash) : visit.Tip;
        if (!(await history.BalancesAsync([claim.Place.Address], end.Hash, cancellationToken)).Is(out var balances, out var refusal))
        {
            Doubt(claim, refusal);
            return;
        }

        // What the address spent in blocks that are still unread makes the room smaller, and never larger.
        var (span, recorded) = await books.SpanAsync(claim.Place, block.Number, end.Number, cancellationToken);
        var (said, room) = (Tally.Of(deposits).Came, recorded.Plus(claim.Others).SurplusOf(balances[0]));
        var isSettled = visit is { IsOverdue: true, KnowsSpends: true } && !block.LacksTraces;
        if (said > room)
        {
            deposits = CoinClaims.Offer(deposits, room, believesTraces: false, isSettled ? ByBalance(claim) : null);
            var shown = $"whose balance at block {end.Number} shows {Words(room)} of it";
            Differ(claim, $"block {block.Number} is said to pay {Words(said)} to {claim.Place.Address}, {shown}", isSettled);
        }

        _admitted.AddRange(deposits.Select(deposit => deposit with { Span = span }));
    }

    private async Task<List<Movement>> SpansAroundAsync(CoinClaims claim, CancellationToken cancellationToken) =>
        (await books.SpansAsync(claim.Place, block.Number, cancellationToken)).FindAll(one => one.Span!.From <= block.Number);

    private Func<UInt256, Movement> ByBalance(CoinClaims claim) => amount => claim.ByBalance(block, chain.Coin.Unit(), amount);

    private string Words(UInt256 amount) => chain.Coin.Words(amount);

    // The nodes get some tries to mend their answer. Then the balance has the last word.
    private void Differ(CoinClaims claim, string detail, bool isSettled)
    {
        if (isSettled)
            _differences.Add(new(claim.Place.Account, detail));
        else
            _doubt ??= detail;
    }

    private void Doubt(CoinClaims claim, Refusal refusal)
    {
        _doubt ??= $"the balance of {claim.Place.Address} can't be read ({refusal.Detail})";
    }

    private async Task<Outcome<Dictionary<string, (UInt256 Before, UInt256 After)>>> AroundAsync(
        List<string> addresses,
        CancellationToken cancellationToken
    )
    {
        List<string> each = [.. addresses.Distinct()];
        if (!(await history.BalancesAsync(each, block.ParentHash, cancellationToken)).Is(out var before, out var refusal))
            return refusal;
        if (!(await history.BalancesAsync(each, block.Hash, cancellationToken)).Is(out var after, out refusal))
            return refusal;
        return each.Zip(before, after).ToDictionary(one => one.First, one => (one.Second, one.Third));
    }
}
