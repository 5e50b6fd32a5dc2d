namespace VaultGrid.Enclave;

/// <summary>Chains of Trusts: wrap keys, learning, sealing, retirement.</summary>
internal sealed class TrustModule : IEnclaveModule
{
    private readonly ChainKeys _keys;

    /// <param name="services">What all subjects use.</param>
    public TrustModule(EnclaveServices services)
    {
        Learning = new TrustLearning(services.Clock, services.Certificates, Library, Masters, new ForkEvidence(services.Vault.ForksPath));
        Sealing = new TrustSealing(services.Clock, services.Certificates, services.Standing, services.Requests, Learning);
        _keys = new ChainKeys(services.Clock, services.Standing, Masters);
    }

    /// <summary>Documents of Trusts that were used lately.</summary>
    public TrustLibrary Library { get; } = new();

    /// <summary>Opened master keys of Domains: until any chain changes.</summary>
    public MasterKeyCache Masters { get; } = new();

    public TrustLearning Learning { get; }

    public TrustSealing Sealing { get; }

    /// <inheritdoc/>
    public void Register(CallTable calls)
    {
        calls.Add(EnclaveCallKind.ChainKey, ChainKeyCall.Read, (call, context) => context.Change(state => _keys.Make(call, state)));
        calls.Add(EnclaveCallKind.SealTrust, SealTrustCall.Read, (call, context) => context.Change(state => Sealing.Seal(call, state)));
        calls.Add(
            EnclaveCallKind.LearnTrusts,
            LearnTrustsCall.Read,
            (call, context) => Learning.Parse(call.Trusts).Then(trusts => context.Change(state => Learning.Learn(trusts, state))),
            KnownChain.Write
        );
        calls.Add(
            EnclaveCallKind.Chains,
            ChainsCall.Read,
            (_, context) => (Outcome<KnownChain[]>)context.State.Chains.Told(),
            (writer, chains) => writer.List(chains, KnownChain.Write)
        );
        calls.Add(EnclaveCallKind.RetireChain, RetireChainCall.Read, (call, context) => context.Change(state => _keys.Retire(call, state)));
    }

    /// <inheritdoc/>
    public void Dispose() => Masters.Dispose();
}
