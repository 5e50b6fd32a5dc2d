namespace VaultGrid.Enclave;

/// <summary>
/// Pins the next Root, as administrators approved here or at another node (Enclave/SPEC.md, "Rotation"). No check needs the old Root, nor
/// this node's own certificate. Runs under the vault's gate.
/// </summary>
internal sealed class RootChanging(EnclaveClock clock, CertificateGate certificates, RecordMaker records)
{
    /// <summary>Carries out the request.</summary>
    public Outcome<Step<Performed>> Change(RequestDocument document, ChangeRootRequest request, PerformCall call, VaultState state)
    {
        var now = clock.Now;
        var changed = document
            .CheckPurpose()
            .Then(_ => document.CheckTime(now))
            .Then(_ => state.Rejected.Check(document))
            .Then(_ => Standing.MayRecord(state))
            .Then(_ => Approved(document, call.Approvals, state, admin => Counts(admin, state.Authorities!, WithinRoot(now, state))))
            .Then(_ => Pin(request, call.Document, state));
        if (!changed.Is(out var authorities, out var refusal))
            return refusal;

        var record = records.Make(call, call.Document, state);
        return new Step<Performed>(With(state, authorities, record), new Performed.Recorded(record));
    }

    /// <summary>Takes another node's record of it.</summary>
    public Outcome<VaultState> Learn(ApprovedRecord record, RequestDocument document, ChangeRootRequest request, VaultState state)
    {
        if (state.Authorities!.Roots.Any(root => new Hash256(root.Thumbprint.Span) == request.Root))
            return state;
        return Witnessed(record, state)
            .Then(_ => document.CheckTime(record.Time))
            .Then(_ =>
                Approved(document, record.Approvals, state, certificate =>
                    ChainVerifier.VerifyAsOf(certificate, CertificateRole.Admin, state.Authorities, WithinRoot(record.Time, state))
                )
            )
            .Then(_ => Pin(request, record.Document, state))
            .Then<VaultState>(authorities => With(state, authorities, record));
    }

    private static VaultState With(VaultState state, TrustedAuthorities authorities, ApprovedRecord record) =>
        state with
        {
            Authorities = authorities,
            RootChanges = state.RootChanges.Add(record),
        };

    // Under an expired Root, certificates are judged as of its last second.
    private static DateTimeOffset WithinRoot(DateTimeOffset time, VaultState state) =>
        time < state.Authorities!.Root.NotAfter ? time : state.Authorities.Root.NotAfter;

    // The Root's list may be overdue, since its key may be lost. The Admin CA's may not: former administrators and a silo that withholds
    // their revocation would have all the time in the world to name a Root of their own.
    private static Outcome<RoleCertificate> Counts(RoleCertificate admin, TrustedAuthorities authorities, DateTimeOffset time)
    {
        if (ChainVerifier.Verify(admin, CertificateRole.Admin, authorities, time, OverdueLists.Tolerated).Refusal is { } refusal)
            return refusal;
        var issuer = authorities.IssuerOf(admin)!;
        return time <= authorities.ListOf(issuer)?.NextUpdate
            ? admin
            : new Refusal(RefusalCode.RevocationsOverdue, $"the revocation list of {issuer} is overdue");
    }

    // A Root that is dated ahead would be in every later bundle, and have each of them refused.
    private Outcome<TrustedAuthorities> Pin(ChangeRootRequest request, ReadOnlyMemory<byte> root, VaultState state) =>
        new AuthorityBundle([root], []).CheckDates(clock.Horizon).Then(_ => RootChange.Apply(request, root.Span, state.Authorities!));

    // Only the policy in force counts, also for a record: a held node makes one from a store that may be rolled back.
    private Outcome<Done> Approved(
        RequestDocument document,
        IReadOnlyList<Approval> approvals,
        VaultState state,
        Func<RoleCertificate, Outcome<RoleCertificate>> verify
    ) =>
        state
            .Admins!.InForce(document.Request.Policy)
            .Then(policy => RootChange.CheckApprovals(document, approvals, policy, certificates.Cache, verify));

    // The witness vouches for the time alone. Its certificate may have expired, or been revoked by the Root's thief.
    private Outcome<RoleCertificate> Witnessed(ApprovedRecord record, VaultState state)
    {
        if (!certificates.Cache.Parse(record.Witness.Span).Is(out var witness, out var refusal))
            return refusal;
        var statement = ApprovedRecord.Statement(record.Request.Span, record.Document.Span, record.Time);
        return
            witness.Identity.Node?.Cluster == state.Node.Cluster
            && (state.NamesDevices || (state.Authorities!.IssuerOf(witness) is { } issuer && witness.IsIssuedBy(issuer)))
            && witness.Key.VerifiesStatement(statement, record.Signature.Span)
            ? CertificateGate.OnceNamed(witness, state)
            : new Refusal(RefusalCode.ApprovalInvalid, $"this record is not signed by a node of cluster {state.Node.Cluster}");
    }
}
