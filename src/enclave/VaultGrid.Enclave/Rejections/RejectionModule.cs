namespace VaultGrid.Enclave;

/// <summary>Verifies and stores administrators' rejections (Enclave/SPEC.md, "Rejections").</summary>
internal sealed class RejectionModule(EnclaveClock clock, CertificateGate certificates, CeremonyTable ceremonies) : IEnclaveModule
{
    /// <inheritdoc/>
    public void Register(CallTable calls)
    {
        calls.Add<RejectCall>(EnclaveCallKind.Reject, RejectCall.Read, Reject);
        calls.Add<RejectedCall, IReadOnlyList<Hash256>>(
            EnclaveCallKind.Rejected,
            RejectedCall.Read,
            (_, context) => context.State.Rejected.Hashes,
            (writer, hashes) => writer.List(hashes, (to, hash) => to.Hash(hash))
        );
    }

    private Outcome<Done> Reject(RejectCall call, CallContext context)
    {
        if (!RequestDocument.Parse(call.Request.Span).Is(out var document, out var refusal))
            return refusal;

        // Asked before the vault's gate is taken: ceremonies take it under their own.
        var hasVoted = context.State.Phase == EnclavePhase.Member && ceremonies.IsBoundBy(document.Hash, context.State);
        return context.Change(state => Keep(document, call.Rejections, hasVoted, state));
    }

    private Outcome<Step<Done>> Keep(RequestDocument document, IReadOnlyList<Rejection> rejections, bool hasVoted, VaultState state)
    {
        var request = document.Request;
        if (!request.IsFor(state.Node.Cluster))
            return new Refusal(
                RefusalCode.RequestCluster,
                $"the request is for cluster {request.Cluster}, this enclave is of {state.Node.Cluster}"
            );
        if (hasVoted || Repetition.Find(document, state) is not null)
            return new Refusal(RefusalCode.StateConflict, $"node {state.Node} has carried the request out, or has voted in its ceremony");
        if (state.Rejected.Contains(document.Hash))
            return new Step<Done>(state, default);

        var now = clock.Now;
        if (!CheckTime(document, now).Then(_ => PolicyOf(request, state)).Is(out var policy, out var refusal))
            return refusal;

        var own = SiteApprovals.Own(request, rejections, policy, certificates.Cache);
        var rejected = new RejectionCheck(document, policy, certificates.Cache, admin => Counts(admin, state))
            .Check(own)
            .Then(rejecters => state.Rejected.With(document, rejecters, now, state.TimeFloor));
        return rejected.Then<Step<Done>>(next => new Step<Done>(state.With(next), default, Note: NoteOf(document, own)));
    }

    // A node that was away needs it also after the expiry, while gaps can still be filled.
    private static Outcome<Done> CheckTime(RequestDocument document, DateTimeOffset now) =>
        now > document.Request.Expires && now <= RejectedRequests.NeededUntil(document.Request) ? default(Done) : document.CheckTime(now);

    // A rejection uses no key, so overdue lists don't hold it up.
    private Outcome<RoleCertificate> Counts(RoleCertificate admin, VaultState state) =>
        certificates.Now(admin, CertificateRole.Admin, state.Authorities!, OverdueLists.Tolerated);

    // The policy whose administrators approve it.
    private static Outcome<KeyPolicy> PolicyOf(Request request, VaultState state) =>
        request is SignRequest or ChangePolicyRequest
            ? state.Keys.Find(request.ExistingKey()!.Value).Then(key => key.Policies.For(request))
            : state.Admins!.InForce(request.PolicyAt(state));

    private static AuditNote NoteOf(RequestDocument document, IReadOnlyList<Rejection> rejections) =>
        new(AuditActions.Reject)
        {
            Request = document.Hash,
            Key = document.Request.ExistingKey() ?? default,
            Approvals = [.. rejections.Select(rejection => Hash256.Sha256(rejection.Certificate.Span))],
            Subject = $"{document.Request.Id} {string.Join("; ", rejections.Select(rejection => rejection.Reason))}",
        };
}
