namespace VaultGrid.Enclave;

/// <summary>
/// Takes a cluster's key, or its part of a dealt one, from a backup. It comes with its own evidence, which counts here as it does for a
/// copy from another node. Under the vault's gate, but for <see cref="Check"/>.
/// </summary>
internal sealed class KeyRestoring(
    EnclaveClock clock,
    Standing standing,
    RequestCheck requests,
    EvidenceCheck evidence,
    BackupOpening opening
)
{
    /// <summary>All of it that takes time, on a snapshot and outside the vault's gate.</summary>
    /// <returns>The key, ready to be taken. The backup is opened even if the key is here: a rehearsal must not pass unopened.</returns>
    public Outcome<CheckedKey> Check(RequestDocument document, RestoreKeyRequest request, PerformCall call, VaultState state) =>
        Admitted(document, request, call, state).Then(_ => Open(request, call.Document.Span, state));

    /// <summary>Verifies a backup's evidence, opens it, and compares what it holds with the key's birth record.</summary>
    public Outcome<CheckedKey> Open(ClusterKeyBackup backup, IReadOnlyList<OpenedPiece> pieces, VaultState state)
    {
        if (!evidence.Verify(backup.Evidence, state).Is(out var verified, out var refusal))
            return refusal;
        return opening
            .Open(backup, pieces)
            .Then(secret => VaultKey.Open(backup.Evidence, verified.Birth, verified.Policies, secret, state.Node.Cluster))
            .Then<CheckedKey>(key => new CheckedKey(key));
    }

    /// <summary>The approved restoration, under the gate. A key that is here stays as it is.</summary>
    /// <param name="document">The request.</param>
    /// <param name="request">The same, read.</param>
    /// <param name="call">The call.</param>
    /// <param name="key">What <see cref="Check"/> gave.</param>
    /// <param name="state">The state now.</param>
    public Outcome<Step<Performed>> Restore(
        RequestDocument document,
        RestoreKeyRequest request,
        PerformCall call,
        CheckedKey? key,
        VaultState state
    )
    {
        if (!Admitted(document, request, call, state).Is(out _, out var refusal))
            return refusal;
        if (key is null)
            return new Refusal(RefusalCode.EnclaveBusy, "the enclave's state moved while the backup was opened; try again");
        if (state.Keys.Find(request.Key).Is(out var known, out _))
            return new Step<Performed>(state, new Performed.KeyCreated(known.Evidence));
        if (!Births.Room(key.Value.Birth.KeyId, state).Is(out _, out refusal))
            return refusal;

        // What was signed with it isn't known here, so it counts as all that limits allow.
        var taken = key.Take();
        return new Step<Performed>(
            state.With(state.Limits.Forgot(taken.Hash, clock.NowInSeconds)) with
            {
                Keys = state.Keys.With(taken),
            },
            new Performed.KeyCreated(taken.Evidence)
        );
    }

    private Outcome<Done> Admitted(RequestDocument document, RestoreKeyRequest request, PerformCall call, VaultState state)
    {
        if (!standing.Member(state).Is(out _, out var refusal))
            return refusal;
        if (!requests.Approved(document, call.Approvals, state.Admins!, state).Is(out _, out refusal))
            return refusal;
        if (request.Node != state.Node.Index)
            return new Refusal(RefusalCode.NodeForeign, $"the request is for node {request.Node}, this is node {state.Node.Index}");
        return state.Deleted.Find(request.Key) is null
            ? default(Done)
            : new Refusal(RefusalCode.KeyExists, "the key was deleted here, for good");
    }

    private Outcome<CheckedKey> Open(RestoreKeyRequest request, ReadOnlySpan<byte> document, VaultState state)
    {
        if (!RestoreDocument.Parse(document).Is(out var restore, out var refusal))
            return refusal;
        if (!ClusterKeyBackup.Parse(restore.Backup.Statement.Span).Is(out var backup, out refusal))
            return refusal;
        if (!Documents.Check(backup.Hash(), request.Backup, "backup").Is(out _, out refusal))
            return refusal;
        if (backup.Key != request.Key)
            return new Refusal(RefusalCode.InputMalformed, "the backup is of another key than the request");
        return Open(backup, restore.Pieces, state);
    }
}
