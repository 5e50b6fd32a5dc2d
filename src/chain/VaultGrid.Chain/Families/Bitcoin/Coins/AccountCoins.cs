namespace VaultGrid.Chain.Bitcoin;

/// <summary>What an account has.</summary>
/// <param name="Coins">Its coins in the blocks, after its own transactions. No pool has a part in them.</param>
/// <param name="Contested">
/// Those of them that a new payment leaves alone: a quorum's pools now hold another spend, so that they would refuse the payment, or an
/// own transaction spends them of which only the id was given.
/// </param>
/// <param name="Listed">As <see cref="BitcoinChain.UnspentAsync"/>: an early hint of transactions from outside, and no fact.</param>
public sealed record AccountCoins(IReadOnlyList<Coin> Coins, IReadOnlySet<Outpoint> Contested, IReadOnlyList<Coin> Listed);
