using NBitcoin;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>One node's word on an account's coins. Pure.</summary>
/// <param name="Coins">The coins.</param>
/// <param name="Pooled">What other transactions than the own ones spend in its pool.</param>
/// <param name="Claimed">What the own transactions spend whose bytes only the node has.</param>
/// <param name="Listed">What its wallet lists.</param>
internal sealed record CoinView(ValueList<Coin> Coins, ValueList<Outpoint> Pooled, ValueList<Outpoint> Claimed, ValueList<Coin> Listed)
{
    public static AccountCoins Agreed(IReadOnlyList<CoinView> views, int quorum)
    {
        var pooled = views.SelectMany(view => view.Pooled.Distinct()).CountBy(coin => coin).Where(votes => votes.Value >= quorum);
        return new(
            Agreed(views.Select(view => view.Coins), quorum),
            pooled.Select(votes => votes.Key).Concat(views.SelectMany(view => view.Claimed)).ToHashSet(),
            Agreed(views.Select(view => view.Listed), quorum)
        );
    }

    public static List<Coin> Agreed(IEnumerable<ValueList<Coin>> lists, int quorum) =>
        [
            .. lists
                .SelectMany(coins => coins)
                .GroupBy(coin => coin with { Confirmations = 0 })
                .SelectMany(sightings => sightings.OrderByDescending(coin => coin.Confirmations).Skip(quorum - 1).Take(1)),
        ];

    // A coin that one node names twice must not count as two nodes' word.
    public static ValueList<Coin> InOrder(IEnumerable<Coin> coins) =>
        new(coins.DistinctBy(coin => coin.Outpoint).OrderBy(coin => coin.Outpoint.ToString(), StringComparer.Ordinal));

    /// <summary>
    /// Carries out each own transaction whose coins are all there. That leaves out what is mined or ruled out, so nodes agree even while
    /// only some have the block.
    /// </summary>
    public CoinView After(IEnumerable<OwnSpend> own, Func<Script, Place?> placeOf)
    {
        var coins = Coins.ToDictionary(coin => coin.Outpoint);
        var pooled = Pooled.ToList();
        foreach (var (id, transaction, _) in own)
        {
            if (transaction is null || !transaction.Inputs.All(input => coins.ContainsKey(input.Spends)))
                continue;
            var hasRival = transaction.Inputs.Any(input => pooled.Contains(input.Spends));
            foreach (var input in transaction.Inputs)
                coins.Remove(input.Spends);
            foreach (var (at, output) in transaction.Outputs.Index())
            {
                if (placeOf(new Script(output.Script.ToArray())) is not var (branch, index))
                    continue;
                var change = new Outpoint(id, (uint)at);
                coins.TryAdd(change, new Coin(change, output.Amount, branch, index, Confirmations: 0));
                if (hasRival)
                    pooled.Add(change);
            }
        }

        return this with
        {
            Coins = InOrder(coins.Values),
            Pooled = new(pooled),
        };
    }
}
