using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Lets through the coin of one block that balances show. Receipts and traces only say where to look: an address is credited no more
/// than it gained in the block, with what it spent there counted in.
/// </summary>
internal sealed partial class BalanceCheck(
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

    // Without a receipt, a gain may be the wallet's own gas, and a loss an ordinary payment.
    private bool MayCreditByBalance => !block.LacksReceipts && (visit.IsOverdue || block.Unread is { IsLasting: true });

    public async Task<BlockFindings> RunAsync(List<Movement> found, MovementFinder finder, CancellationToken cancellationToken)
    {
        found = await WithoutFalseSpendsAsync(found, cancellationToken);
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

    // What an address spent counts as room for deposits, so it is taken on a trace's word only where the address has code to pay with.
    private async Task<List<Movement>> WithoutFalseSpendsAsync(List<Movement> found, CancellationToken cancellationToken)
    {
        var spends = found.Where(one => !one.IsIncoming() && TransferPlaces.Is(one.Position, TransferPlaces.Call));
        foreach (var spent in spends.GroupBy(PlaceOf).ToList())
        {
            var asked = await history.HasCodeAsync(spent.Key.Address, cancellationToken);
            if (asked is { Refusal: null, Value: true })
                continue;
            found = [.. found.Except(spent)];
            var detail = $"a trace of block {block.Number} has {spent.Key.Address} pay, and the nodes show no code there";
            Differ(spent.Key, detail, isSettled: visit.IsOverdue && asked.Refusal is null);
        }

        return found;
    }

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
    ) =>
        new(
            place,
            [.. coin[(place.Account, place.Address)]],
            visit.IsAtHead ? [] : await books.CoinAsync(place, new(block.Number, block.Number), cancellationToken)
        );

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
