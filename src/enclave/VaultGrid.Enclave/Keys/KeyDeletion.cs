namespace VaultGrid.Enclave;

/// <summary>
/// Destroys what this enclave holds of a key of its cluster, or of a dealt one, as administrators approved: now, or when it learns that
/// another node of the cluster did. Shared keys:
/// <see cref="ShareActions"/>. Under the vault's gate.
/// </summary>
/// <param name="standing">Whether this enclave counts.</param>
/// <param name="requests">Whether a request is approved now.</param>
/// <param name="maker">Records what was done.</param>
/// <param name="records">Whether another node's record counts.</param>
/// <param name="forget">Ends sessions of a key, and wipes what was derived from it.</param>
internal sealed class KeyDeletion(Standing standing, RequestCheck requests, RecordMaker maker, RecordCheck records, Action<Hash256> forget)
{
    /// <summary>True for a key that is, or was, a cluster's and no shared one.</summary>
    public static bool Takes(DeleteKeyRequest request, VaultState state) =>
        state.Deleted.Find(request.Key) is not null
        || (state.Keys.Find(request.Key).Is(out var key, out _) && key.Material is ClusterSecret);

    /// <summary>
    /// Carries out what is approved now. A key that is gone already stays so: clusters that missed a deletion have it approved again, for
    /// all.
    /// </summary>
    public Outcome<Step<Performed>> Delete(RequestDocument document, DeleteKeyRequest request, PerformCall call, VaultState state)
    {
        if (call.Document.Length > 0)
            return new Refusal(RefusalCode.InputMalformed, $"a '{request.Action}' request for a key of clusters has no document beside it");
        if (!standing.Member(state).Is(out _, out var refusal))
            return refusal;
        if (!requests.Approved(document, call.Approvals, state.Admins!, state).Is(out _, out refusal))
            return refusal;
        if (state.Deleted.Find(request.Key) is { } before)
            return new Step<Performed>(state, new Performed.Recorded(before));
        var key = state.Keys.Find(request.Key).Value;
        if (!KeyClusters.Check(request, key).Is(out _, out refusal))
            return refusal;
        if (request.Replaces != key.Policies.CurrentHash)
            return new Refusal(RefusalCode.StateConflict, "the request names another policy than the one in force");

        var record = maker.Make(call, key.Evidence.Birth.Document, state);
        var next = Without(key.Birth, record, state);
        return new Step<Performed>(next, new Performed.Recorded(record), Destroying(state, next));
    }

    /// <summary>
    /// Takes another node's record of a deletion; of a dealt key also one of another cluster that was asked. Whoever never had the key
    /// keeps it in mind as well.
    /// </summary>
    public Outcome<VaultState> Learn(ApprovedRecord record, RequestDocument document, DeleteKeyRequest request, VaultState state)
    {
        // A held enclave's store may not change, so nothing could be destroyed: it is told again once it is back.
        if (state.IsHeld || state.Deleted.Find(request.Key) is not null)
            return state;
        if (!BirthRecord.Parse(record.Document.Span).Is(out var birth, out var refusal))
            return refusal;
        var isJoint = request.Clusters is not null;
        if (birth.Hash() != request.Key || birth.Kind.Custody() != (isJoint ? KeyCustody.Dealt : KeyCustody.Copied))
            return new Refusal(
                RefusalCode.InputMalformed,
                "the creation record beside a deletion is not that of the key that it names, or not of one that these clusters hold"
            );
        if (!records.Verify(record, document, state.Admins!, state, ofAnyCluster: isJoint).Is(out var witness, out refusal))
            return refusal;

        // A node without the key only notes its name. It has to, also of deletions from before devices were named.
        var isHeld = state.Keys.Find(request.Key).Refusal is null;
        if (CertificateGate.OnceNamed(witness, state).Refusal is { } unnamed && (isHeld || !Memberships.IsBeforeNaming(record, state)))
            return unnamed;
        return witness.Cluster is { } cluster && request.IsFor(cluster)
            ? Without(birth, record, state)
            : new Refusal(RefusalCode.NodeForeign, $"{witness} is of a cluster that was not asked");
    }

    /// <summary>What is left to do once a state without some keys is on disk; null for nothing.</summary>
    public Action? Destroying(VaultState before, VaultState next)
    {
        if (ReferenceEquals(before.Deleted, next.Deleted))
            return null;
        VaultKey[] gone = [.. before.Keys.All.Where(key => next.Deleted.Find(key.Hash) is not null)];
        return () =>
        {
            foreach (var key in gone)
            {
                key.Close();
                forget(key.Hash);
            }
        };
    }

    private static VaultState Without(BirthRecord birth, ApprovedRecord record, VaultState state) =>
        state with
        {
            Keys = state.Keys.Without(birth.Hash()),
            Deleted = state.Deleted.With(birth, record),
        };
}
