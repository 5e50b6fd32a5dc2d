using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Grains.Wallets;

/// <summary>Notices when an account's coins change by a transaction that it did not send. Pure.</summary>
internal sealed class CoinChanges
{
    private readonly HashSet<Outpoint> _ownOutputs = [];
    private HashSet<Outpoint> _seen = [];
    private HashSet<Outpoint> _kept = [];

    /// <summary>How often that has happened.</summary>
    public long Count { get; private set; }

    /// <summary>The <see cref="Count"/> when a confirmed coin last went that way.</summary>
    public long LastLoss { get; private set; }

    /// <param name="coins">The unspent coins.</param>
    /// <param name="reserved">The inputs of payments under way.</param>
    public void See(IReadOnlyList<Coin> coins, HashSet<Outpoint> reserved)
    {
        var now = coins.Select(coin => coin.Outpoint).ToHashSet();
        var gone = _seen.Except(now).ToList();
        if (gone.Count > 0 || now.Except(_seen).Except(_ownOutputs).Any())
            Count++;
        if (gone.Except(reserved).Any(_kept.Contains))
            LastLoss = Count;
        _seen = now;
        _kept = [.. coins.Where(coin => coin.Confirmations > 0).Select(coin => coin.Outpoint).Except(reserved)];
        _ownOutputs.Clear();
    }

    public void Send(BitcoinTransaction own)
    {
        _seen.ExceptWith(own.Inputs.Select(input => input.Spends));
        _ownOutputs.UnionWith(own.Outputs.Select((_, index) => new Outpoint(own.Id, (uint)index)));
    }
}
