using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>All that differs between sweeping balances and sweeping coins, for one step of a pass.</summary>
internal interface ISweepChain
{
    /// <summary>The least amount of each swept asset that is worth a sweep at today's fees. Less is dust.</summary>
    Task<Outcome<Dictionary<Asset, UInt256>>> BarsAsync(CancellationToken cancellationToken);

    /// <summary>The same for all deposits that count together against their asset's bar.</summary>
    string PileOf(Movement deposit);

    /// <summary>Groups deposits that are no dust into those that one sweep each would take, in their order. Asks for no balances.</summary>
    Task<IReadOnlyList<SweepCandidate>> GroupAsync(IReadOnlyList<Movement> queued, CancellationToken cancellationToken);

    /// <summary>Completes a sweep that is about to begin; null where the chain shows that it isn't worth it.</summary>
    Task<Sweep?> OpenAsync(Sweep sweep, Movement first, CancellationToken cancellationToken);

    /// <summary>Orders what a sweep without a transfer needs next, and answers how it stands then.</summary>
    Task<Sweep> OrderAsync(Sweep sweep, Payment? topUp, CancellationToken cancellationToken);
}

/// <summary>Deposits for one sweep.</summary>
/// <param name="Place">As <see cref="Sweep.Place"/>.</param>
/// <param name="Deposits">At least one, all of one asset.</param>
internal sealed record SweepCandidate(string Place, IReadOnlyList<Movement> Deposits);

/// <summary>What sweeps read and write.</summary>
internal sealed record SweepStores(IWalletStore Wallet, ISweepStore Sweeps, IDepositStore Deposits);

/// <summary>Opens a chain's way of sweeping deposits. Every <see cref="ChainLink"/> implements it.</summary>
internal interface ISweepFactory
{
    ISweepChain CreateSweeper(SweepTerms terms, SweepPayments payments, SweepStores stores, TimeProvider time);
}
