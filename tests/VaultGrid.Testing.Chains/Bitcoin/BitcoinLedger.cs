using System.Collections.Immutable;
using NBitcoin;

namespace VaultGrid.Testing.Chains;

/// <summary>All that is mined up to a block. Each block keeps its own, so a node can lag and nothing has to be undone.</summary>
internal sealed record BitcoinLedger
{
    /// <summary>Oldest first.</summary>
    public ImmutableList<BitcoinEntry> Entries { get; private init; } = [];

    public IEnumerable<Coin> Unspent => Entries.SelectMany(entry => entry.Outputs).Where(coin => Coins.ContainsKey(coin.Outpoint));

    // Never enumerated: their order is that of hash codes.
    private ImmutableDictionary<OutPoint, Coin> Coins { get; init; } = [];

    private ImmutableDictionary<OutPoint, int> SpendingHeights { get; init; } = [];

    private ImmutableDictionary<uint256, int> Heights { get; init; } = [];

    public Coin? FindUnspent(OutPoint coin) => Coins.GetValueOrDefault(coin);

    public int? HeightOf(uint256 transaction) => Heights.TryGetValue(transaction, out var height) ? height : null;

    public int? SpentAt(OutPoint coin) => SpendingHeights.TryGetValue(coin, out var height) ? height : null;

    public BitcoinLedger After(BitcoinEntry entry, int height) =>
        new()
        {
            Entries = Entries.Add(entry),
            Coins = Coins
                .RemoveRange(entry.Inputs.Select(coin => coin.Outpoint))
                .AddRange(entry.Outputs.Select(coin => KeyValuePair.Create(coin.Outpoint, coin))),
            SpendingHeights = SpendingHeights.AddRange(entry.Inputs.Select(coin => KeyValuePair.Create(coin.Outpoint, height))),
            Heights = Heights.Add(entry.Id, height),
        };
}
