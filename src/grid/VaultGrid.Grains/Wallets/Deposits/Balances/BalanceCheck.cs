using VaultGrid.Chain;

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
    private readonly BlockBalances _balances = new(history, block);
    private string? _doubt;

    // Why balances can't show all that contracts paid.
    private string? _lack;

    // Without a receipt, a gain may be the wallet's own gas, and a loss an ordinary payment.
    private bool MayCreditByBalance => !block.LacksReceipts && (visit.IsOverdue || block.Unread is { IsLasting: true });

    public async Task<BlockFindings> RunAsync(List<Movement> found, MovementFinder finder, CancellationToken cancellationToken)
    {
        found = await WithoutFalseSpendsAsync(found, cancellationToken);
        var coin = found.Where(one => one.Asset.Contract is null).ToLookup(one => (one.Account, one.Address));
        var paid = found.Where(CoinClaims.IsCoinDeposit).Select(AddressBooks.PlaceOf).Distinct().ToList();
        var claims = new List<CoinClaims>();
        foreach (var place in paid)
            claims.Add(await ClaimsAsync(place, coin, cancellationToken));
        await CompareAsync(claims, cancellationToken);

        // Where contracts may have paid unseen, every address is looked at. A rescan also looks at those that were found to have more.
        var everybody = block.LacksTraces && MayCreditByBalance ? await EverybodyAsync(cancellationToken) : null;
        var others = (everybody ?? []).Union(block.LacksReceipts ? [] : visit.Named).Except(paid.Select(place => place.Address)).ToList();
        await CompareOthersAsync(others, coin, finder, cancellationToken);

        var findings = new BlockFindings(Movements(found), Unread(standIn: everybody is not null), _differences);
        return await new ReceiptCheck(history, finder, block, visit).ConfirmAsync(findings, cancellationToken);
    }

    // Where balances stand in for traces, what is wrong with them is the cause. Nodes that lack them still owe the traces.
    private UnreadBlocks? Unread(bool standIn)
    {
        var doubted = _doubt is null ? null : new UnreadBlocks(block.Number, block.Number, UnreadCause.Balances, _doubt);
        if (block.Unread is not { } part)
            return doubted;
        if (!standIn)
            return UnreadList.Of(block.Number, part);
        return _lack is null
            ? doubted
            : UnreadList.Of(
                block.Number,
                part with
                {
                    Detail = $"balances can't stand in, as {_lack}; a node was asked for traces: {part.Detail}",
                }
            );
    }

    // What an address spent counts as room for deposits, so it is taken on a trace's word only where the address has code to pay with.
    private async Task<List<Movement>> WithoutFalseSpendsAsync(List<Movement> found, CancellationToken cancellationToken)
    {
        var spends = found.Where(one => !one.IsIncoming() && TransferPlaces.Is(one.Position, TransferPlaces.Call));
        foreach (var spent in spends.GroupBy(AddressBooks.PlaceOf).ToList())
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
                !CoinClaims.IsCoinDeposit(one) ? one
                : admitted.Remove(one.Id, out var shown) ? shown
                : null
            )
            .ToList();
        return [.. own.OfType<Movement>(), .. admitted.Values];
    }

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

    private async Task CompareAsync(List<CoinClaims> claims, CancellationToken cancellationToken)
    {
        var asked = await _balances.ReadAsync(claims.Select(one => one.Place.Address), IsTraced, cancellationToken);
        Note(asked.Refusal);
        foreach (var claim in claims)
        {
            if (asked.Is(out var balances, out var refusal))
                await DecideAsync(claim, balances[claim.Place.Address], cancellationToken);
            else if (refusal.Code == RefusalCode.ChainRefused)
                await DecideOverSpanAsync(claim, claim.Fresh, areShown: false, cancellationToken);
        }

        bool IsTraced(Dictionary<string, BalanceChange> read) =>
            !block.LacksTraces
            && claims.TrueForAll(one => one.Said.With(read[one.Place.Address].Before).Explains(read[one.Place.Address].After));
    }

    private async Task CompareOthersAsync(
        List<string> addresses,
        ILookup<(string Account, string Address), Movement> coin,
        MovementFinder finder,
        CancellationToken cancellationToken
    )
    {
        if (!(await _balances.ReadAsync(addresses, isExpected: _ => false, cancellationToken)).Is(out var balances, out var refusal))
        {
            Note(refusal);
            return;
        }

        var moved = coin.Select(movements => movements.Key.Address).ToHashSet();
        var changed = addresses.Where(address => !balances[address].IsNone || moved.Contains(address));
        foreach (var place in await finder.WatchersAsync(changed, block.Number, visit, cancellationToken))
        {
            var (claim, balance) = (await ClaimsAsync(place, coin, cancellationToken), balances[place.Address]);

            // A loss may hide a smaller deposit.
            if (claim.Said.With(balance.Before).ShortfallOf(balance.After).IsZero)
                await DecideAsync(claim, balance, cancellationToken);
            else
                _lack ??= $"{place.Address} has lost coin that the block doesn't explain";
        }
    }

    private void Note(Refusal? unread)
    {
        if (unread?.Code == RefusalCode.ChainRefused)
            _lack ??= $"they can't be read ({unread.Detail})";
        else
            _doubt ??= unread?.Detail;
    }
}
