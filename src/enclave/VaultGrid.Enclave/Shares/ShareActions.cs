namespace VaultGrid.Enclave;

/// <summary>
/// What administrators approve about shares, besides ceremonies: another device for a holder, the deletion of a key. Runs under the vault's
/// gate.
/// </summary>
internal sealed class ShareActions(
    Standing standing,
    RequestCheck requests,
    RecordMaker records,
    HolderRecords others,
    ShareRestoring restoring,
    Action<Hash256> endSessions
)
{
    /// <summary>Carries an action out; the same request again is answered with the record of then.</summary>
    public Outcome<Step<Performed>> Carry(RequestDocument document, PerformCall call, VaultState state) =>
        document.Request switch
        {
            RepairShareRequest request => Replace(document, request, call, state),
            RestoreShareRequest request => Restore(document, request, call, state),
            DeleteKeyRequest request => Delete(document, request, call, state),
            _ => throw new InvalidOperationException($"The action '{document.Request.Action}' is none about shares."),
        };

    // A holder that has the fresh device already says so too: a request that half of them missed is approved once more, for all.
    private Outcome<Step<Performed>> Replace(RequestDocument document, RepairShareRequest request, PerformCall call, VaultState state)
    {
        if (!Decided(document, request.Key, call, state).Is(out var decided, out var refusal))
            return refusal;
        var (key, part, record) = decided;
        var holder = part.Holders.FirstOrDefault(holder => holder.Node == request.Node);
        if (holder is null)
            return new Refusal(RefusalCode.NodeForeign, $"{request.Node} holds no share of '{key.Birth.KeyId}'");

        // The fresh device itself knows only the device that the version names, and that one may have been replaced before.
        var isOwn = request.Node == state.Node;
        if (!isOwn && holder.Device != request.Replaces && holder.Device != request.Device)
            return new Refusal(
                RefusalCode.StateConflict,
                $"the request replaces another device key of {request.Node} than the one that holds the share"
            );
        if (isOwn && state.Identity!.KeyHash != request.Device)
            return new Refusal(RefusalCode.NodeForeign, "the request means another device key than this one");
        var next = key.With(part.WithDevice(new KeyHolder(request.Node, request.Device), state.Node, record));
        return new Step<Performed>(state with { Keys = state.Keys.With(next) }, new Performed.Recorded(record), () =>
            endSessions(key.Hash)
        );
    }

    private Outcome<Step<Performed>> Delete(RequestDocument document, DeleteKeyRequest request, PerformCall call, VaultState state)
    {
        if (!Decided(document, request.Key, call, state).Is(out var decided, out var refusal))
            return refusal;
        var (key, part, record) = decided;
        if (call.Document.IsEmpty && request.Replaces != key.Policies.CurrentHash)
            return new Refusal(RefusalCode.StateConflict, "the request names another policy than the one in force");
        return new Step<Performed>(
            state with
            {
                Keys = state.Keys.With(key.With(part.Deleted(record))),
            },
            new Performed.Recorded(record),
            () =>
            {
                part.Destroy();
                endSessions(key.Hash);
            }
        );
    }

    private Outcome<Step<Performed>> Restore(RequestDocument document, RestoreShareRequest request, PerformCall call, VaultState state)
    {
        if (!standing.Member(state).Is(out _, out var refusal))
            return refusal;
        if (!requests.Approved(document, call.Approvals, state.Admins!, state).Is(out _, out refusal))
            return refusal;
        if (!state.Keys.FindShared(request.Key).Is(out var found, out refusal))
            return refusal;
        var (key, part) = found;
        if (request.Node != state.Node)
            return new Refusal(RefusalCode.NodeForeign, $"the request is for {request.Node}, this is {state.Node}");
        if (request.Replaces != part.VersionHash)
            return new Refusal(RefusalCode.StateConflict, "a share is restored of the version in force, and the request names another");
        if (part.State != ShareState.Missing)
            return new Refusal(RefusalCode.StateConflict, "this enclave misses no share of the key");
        if (!restoring.Open(request, call.Document.Span, part, state).Is(out var share, out refusal))
            return refusal;
        var record = records.Make(call, default, state);
        return new Step<Performed>(
            state with
            {
                Keys = state.Keys.With(key.With(part.WithShare(share, record))),
            },
            new Performed.Recorded(record)
        );
    }

    // Approved now, or carried out by others when it was.
    private Outcome<(VaultKey Key, Share Part, ApprovedRecord Record)> Decided(
        RequestDocument document,
        Hash256 name,
        PerformCall call,
        VaultState state
    )
    {
        if (!standing.Member(state).Is(out _, out var refusal))
            return refusal;
        if (call.Document.IsEmpty && !requests.Approved(document, call.Approvals, state.Admins!, state).Is(out _, out refusal))
            return refusal;
        if (!state.Keys.FindShared(name).Is(out var found, out refusal))
            return refusal;
        var (key, part) = found;
        if (call.Document.IsEmpty)
            return (key, part, records.Make(call, default, state));
        if (!others.Check(document, call, part, state).Is(out var record, out refusal))
            return refusal;

        // Helpers of a repair count the holders that signed for their own sites.
        var isAcrossSites = key.IsAcrossSites(state) || document.Request.Policies is not null;
        return (key, part, isAcrossSites ? RecordMaker.At(record.Time, call.Request, call.Approvals, default, state) : record);
    }
}
