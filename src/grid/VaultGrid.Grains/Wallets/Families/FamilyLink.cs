using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>All that a chain family implements for the wallet. Every <see cref="ChainLink"/> derives from this class.</summary>
internal abstract class FamilyLink(string name, ChainSettings settings, TimeProvider time)
    : ChainLink(name, settings, time),
        IGateFactory,
        ISweepFactory
{
    public abstract ISearchableAccount OpenAccount(AccountState state, HeldFunds screened);

    public abstract IChainGate OpenGate(GateBooks books);

    public abstract ISweepChain OpenSweeps(SweepTerms terms, SweepPayments payments, SweepStores stores, TimeProvider time);
}
