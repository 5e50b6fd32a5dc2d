namespace VaultGrid.Chain.Bitcoin;

/// <summary>Bitcoin Core's rules for a replacement's fee: the old fee plus the increment for its own size, and a higher rate.</summary>
/// <param name="ReplacedSize">The virtual bytes of the replaced transaction, at least.</param>
/// <param name="Size">Those of the replacement, at most.</param>
/// <param name="Increment">The nodes' increment.</param>
internal readonly record struct ReplacementRules(int ReplacedSize, int Size, FeeRate Increment)
{
    /// <summary>The least fee that replaces a transaction with this fee, and its descendants.</summary>
    public ulong LeastAfter(ulong fee, ulong descendantFees = 0) =>
        Math.Max(fee + descendantFees + Increment.For(Size), (ulong)((decimal)fee * Size / ReplacedSize) + 1);

    /// <summary>The highest fee of a transaction that can still be replaced for at most <paramref name="limit"/>.</summary>
    public ulong MostBefore(ulong limit) =>
        limit <= Increment.For(Size)
            ? 0
            : Math.Min(limit - Increment.For(Size), (ulong)Math.Ceiling((decimal)limit * ReplacedSize / Size) - 1);
}
