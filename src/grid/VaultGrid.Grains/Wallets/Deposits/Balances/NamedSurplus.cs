using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// The coin that reconciliations have found on an account's addresses beyond their books, in blocks that a rescan has ahead. Bridges and
/// refunds raise a balance beside all calls, so only this shows where to look.
/// </summary>
internal sealed class NamedSurplus(string account, List<(ChainBlock Block, AddressDifference Named)> found, AddressBooks books)
{
    public string Account => account;

    public IReadOnlyCollection<string> Addresses { get; } = found.Select(one => one.Named.Address).ToHashSet();

    public static async Task<NamedSurplus> OfAsync(Rescan rescan, AddressBooks books, CancellationToken cancellationToken)
    {
        var found = await books
            .FinishedAsync(rescan.Account, cancellationToken)
            .TakeWhile(holdings => holdings.Block.Number >= rescan.Next)
            .SelectMany(holdings => (holdings.Differences ?? []).Select(named => (holdings.Block, Named: named)))
            .Where(one => one.Named is { Contract: null, Balance: not null, Surplus.IsZero: false })
            .ToListAsync(cancellationToken);
        return new(rescan.Account, found, books);
    }

    /// <summary>True where such a reconciliation has ended with this block.</summary>
    public bool IsAt(ulong block) => found.Exists(one => one.Block.Number == block);

    /// <summary>
    /// A deposit for each address that still has more than its books there, because the nodes lack the states that would show its block.
    /// It lies in the reconciliation's own period, whose figures have it already.
    /// </summary>
    public async Task<List<Movement>> DepositsAsync(
        BlockActivity block,
        AssetUnit coin,
        IDepositStore store,
        CancellationToken cancellationToken
    )
    {
        var named = found
            .Where(one => one.Block == new ChainBlock(block.Number, block.Hash))
            .Select(one => one.Named)
            .DistinctBy(one => one.Address)
            .ToDictionary(one => one.Address);
        var deposits = new List<Movement>();
        foreach (var place in (await store.FindAddressesAsync(named.Keys, cancellationToken)).Where(place => place.Account == account))
        {
            // A later span has all that came before it.
            var earlier = (await books.SpansAsync(place, 0, cancellationToken)).FindAll(CoinClaims.IsSurplus);
            if (earlier.Exists(one => one.Span!.From <= block.Number && block.Number <= one.Span.Through))
                continue;
            var (span, recorded) = await books.SpanAsync(place, block.Number, block.Number, cancellationToken);
            if (recorded.SurplusOf(named[place.Address].Balance!.Value) is { IsZero: false } surplus)
            {
                // The position names no block, so that the deposit has the same id if a restored database finds it again.
                var transfer = new ValueTransfer(null, $"{TransferPlaces.Surplus}{earlier.Count + 1}", null, place.Address, surplus);
                deposits.Add(MovementFinder.MovementOf(block, transfer, place, coin) with { Span = span });
            }
        }

        return deposits;
    }
}
