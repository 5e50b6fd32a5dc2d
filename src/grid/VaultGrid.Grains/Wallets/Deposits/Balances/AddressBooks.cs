using System.Runtime.CompilerServices;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>What single addresses should hold, by their recorded movements.</summary>
internal sealed class AddressBooks(IDepositStore deposits, IReconciliationStore reconciliations)
{
    private const int ReconciliationsAtOnce = 32;

    public static WatchedAddress PlaceOf(Movement one) => new(one.Account, one.Chain, one.Address, one.Reference, one.Path, FirstBlock: 0);

    /// <summary>An address's coin in some blocks, without what it held before.</summary>
    public async Task<List<Movement>> CoinAsync(WatchedAddress place, BlockRange blocks, CancellationToken cancellationToken) =>
        CoinOf(place, await deposits.ListMovementsAtAsync([place.Address], blocks, cancellationToken));

    /// <summary>An address's deposits that only a balance at or above a height has shown.</summary>
    public async Task<List<Movement>> SpansAsync(WatchedAddress place, ulong height, CancellationToken cancellationToken) =>
        CoinOf(place, await deposits.ListSpansAsync(place.Address, height, cancellationToken));

    /// <summary>
    /// An address's coin from the last balance that is known before <paramref name="block"/>. A deposit address begins with nothing, or
    /// anew where a reconciliation has found it short. The account's own has a past, so it begins with a reconciliation; without one, all
    /// that is known is that it had no less than nothing.
    /// </summary>
    public async Task<(BlockRange Span, Tally Books)> SpanAsync(
        WatchedAddress place,
        ulong block,
        ulong through,
        CancellationToken cancellationToken
    )
    {
        var (from, opening) = await OpeningAsync(place, block, cancellationToken) ?? (place.Reference is null ? block : 0, UInt256.Zero);
        var span = new BlockRange(from, through);
        return (span, Tally.Of(await CoinAsync(place, span, cancellationToken)).With(opening));
    }

    /// <summary>What a balance after a block is less than the books give.</summary>
    public async Task<UInt256> ShortfallAsync(WatchedAddress place, ulong block, UInt256 balance, CancellationToken cancellationToken)
    {
        // Most deposit addresses join up from their beginning, which spares the search through all reconciliations.
        if (place.Reference is not null && (await SinceAsync((0, UInt256.Zero))).IsZero)
            return UInt256.Zero;
        return await SinceAsync(await OpeningAsync(place, block + 1, cancellationToken) ?? (0, UInt256.Zero));

        async Task<UInt256> SinceAsync((ulong From, UInt256 Balance) opening) =>
            Tally.Of(await CoinAsync(place, new(opening.From, block), cancellationToken)).With(opening.Balance).ShortfallOf(balance);
    }

    /// <summary>The balances of an account's finished reconciliations, newest first.</summary>
    public async IAsyncEnumerable<ChainHoldings> FinishedAsync(string account, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var below = long.MaxValue;
        while (await reconciliations.ListAsync(account, below, ReconciliationsAtOnce, cancellationToken) is [.., var last] page)
        {
            foreach (var finished in page.Where(one => one.Finished is not null))
                yield return finished.Holdings!;
            below = last.Number;
        }
    }

    // However old: an address is named short once, and its books would never join up again.
    private async Task<(ulong From, UInt256 Balance)?> OpeningAsync(WatchedAddress place, ulong block, CancellationToken cancellationToken)
    {
        await foreach (var holdings in FinishedAsync(place.Account, cancellationToken).Where(one => one.Block.Number < block))
        {
            if (BalanceIn(holdings, place) is { } known && !await IsLostAsync(place.Chain, holdings.Block, cancellationToken))
                return (holdings.Block.Number + 1, known);
        }

        return null;
    }

    private static UInt256? BalanceIn(ChainHoldings holdings, WatchedAddress place) =>
        place.Reference is null
            ? holdings.Own?.Find(held => held.Asset.Contract is null)?.Amount
            : holdings
                .Differences?.Find(named => named is { Contract: null, Shortfall.IsZero: false } && named.Address == place.Address)
                ?.Balance;

    private async Task<bool> IsLostAsync(string chain, ChainBlock block, CancellationToken cancellationToken) =>
        await deposits.FindBlockAsync(chain, block.Number, cancellationToken) is { } kept && kept != block.Hash;

    private static List<Movement> CoinOf(WatchedAddress place, IEnumerable<Movement> movements) =>
        [.. movements.Where(one => one.Account == place.Account && one.Asset.Contract is null && one.IsOnChain())];
}

/// <summary>What came in and what went out, in smallest units.</summary>
internal readonly record struct Tally(UInt256 Came, UInt256 Went)
{
    public static Tally Of(IEnumerable<Movement> movements) =>
        movements.Aggregate(default(Tally), (sum, movement) =>
            sum.Plus(movement.IsIncoming() ? new(movement.Amount, 0) : new(0, movement.Amount))
        );

    public Tally Plus(Tally other) => new(Came.Plus(other.Came), Went.Plus(other.Went));

    /// <summary>The same after an opening balance.</summary>
    public Tally With(UInt256 opening) => Plus(new(opening, 0));

    /// <summary>What a closing balance has more than these.</summary>
    public UInt256 SurplusOf(UInt256 balance) => balance.Plus(Went).Minus(Came);

    /// <summary>What it has less.</summary>
    public UInt256 ShortfallOf(UInt256 balance) => Came.Minus(balance.Plus(Went));

    public bool Explains(UInt256 balance) => Came == balance.Plus(Went);
}
