using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// All that a kind of blockchain (EVM, Bitcoin) implements for the wallet. Every <see cref="ChainLink"/> derives from this class.
/// </summary>
internal abstract class BlockchainAdapter(string name, ChainSettings settings, TimeProvider time)
    : ChainLink(name, settings, time),
        IGateFactory,
        ISweepFactory
{
    public abstract ISearchableAccount OpenAccount(AccountState state, ScreeningHolds screened);

    public abstract IChainGate CreateHeldFundsGuard(GateBooks books);

    public abstract ISweepChain CreateSweeper(SweepTerms terms, SweepPayments payments, SweepStores stores, TimeProvider time);
}
