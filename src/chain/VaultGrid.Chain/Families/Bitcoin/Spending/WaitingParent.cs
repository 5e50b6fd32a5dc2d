namespace VaultGrid.Chain.Bitcoin;

/// <summary>An account's own transaction in the pools, whose change may be spent. Nobody must replace it after that.</summary>
/// <param name="Id">The signed transaction's id.</param>
/// <param name="Count">How many transactions it and its waiting ancestors are.</param>
/// <param name="VirtualSize">Their virtual bytes.</param>
/// <param name="Shortfall">The satoshi that they lack to the rate. Miners take a child only with them, so it pays that too.</param>
public sealed record WaitingParent(TransactionId Id, int Count, int VirtualSize, ulong Shortfall)
{
    // Bitcoin Core's pools take chains of 25 transactions and 101,000 virtual bytes. The new transaction has half of those bytes.
    private const int MaxAncestors = 24,
        MaxAncestorSize = 50_000;

    /// <summary>The signed transaction. Without it, some node's wallet must have it.</summary>
    public ReadOnlyMemory<byte> Transaction { get; init; }

    /// <summary>
    /// The change that one more transaction can spend within the nodes' limits, largest first. It is one coin of each parent, so a chain
    /// never branches, and the limit on ancestors also keeps those on descendants and clusters.
    /// </summary>
    public static IReadOnlyList<(Coin Coin, WaitingParent Parent)> SpendableChange(
        IEnumerable<WaitingParent> parents,
        IEnumerable<Coin> coins
    )
    {
        var change = coins
            .Where(coin => coin is { Confirmations: 0, Branch: Place.Change })
            .OrderByDescending(coin => coin.Amount)
            .Join(parents, coin => coin.Outpoint.Transaction, parent => parent.Id, (coin, parent) => (Coin: coin, Parent: parent))
            .DistinctBy(one => one.Parent.Id);
        var (taken, count, size) = (new List<(Coin, WaitingParent)>(), 0, 0);
        foreach (var (coin, parent) in change)
        {
            if (count + parent.Count > MaxAncestors || size + parent.VirtualSize > MaxAncestorSize)
                continue;
            taken.Add((coin, parent));
            (count, size) = (count + parent.Count, size + parent.VirtualSize);
        }

        return taken;
    }
}
