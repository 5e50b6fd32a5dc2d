namespace VaultGrid.Enclave;

/// <summary>The calls by which a key is copied between enclaves of a cluster.</summary>
internal sealed class DuplicationModule(EnclaveServices services) : IEnclaveModule
{
    private readonly Duplication _duplication = new(
        services.Clock,
        services.Certificates,
        services.Standing,
        services.Evidence,
        services.SessionKeys,
        services.Attesting,
        services.Recipients
    );

    /// <inheritdoc/>
    public void Register(CallTable calls)
    {
        calls.Add(
            EnclaveCallKind.Join,
            JoinCall.Read,
            (call, context) => context.Exclusive(state => _duplication.Join(call, state)),
            SignedStatement.Write
        );
        calls.Add(
            EnclaveCallKind.Release,
            ReleaseCall.Read,
            (call, context) => context.Noted(context.Exclusive(state => _duplication.Release(call, state)), CallNotes.Release),
            SignedStatement.Write
        );
        calls.Add(EnclaveCallKind.Accept, AcceptCall.Read, Accept, HeldKey.Write);
    }

    private Outcome<HeldKey> Accept(AcceptCall call, CallContext context)
    {
        if (!_duplication.Check(call, context.State).Is(out var release, out var refusal))
            return refusal;
        using (release.Key)
            return context.Change(state => _duplication.Take(call, release, state), CallNotes.Accepted);
    }
}
