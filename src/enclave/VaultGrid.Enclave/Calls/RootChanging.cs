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
            .Then(_ => Standing.MayRecord(state))
            .Then(_ =>
                Approved(document, call.Approvals, state, certificate =>
                    ChainVerifier.Verify(
                        certificate,
                        CertificateRole.Admin,
                        state.Authorities!,
                        WithinRoot(now, state),
                        OverdueLists.Tolerated
                    )
                )
            )
            .Then(_ => RootChange.Apply(request, call.Document.Span, state.Authorities!));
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
            .Then(_ => RootChange.Apply(request, record.Document.Span, state.Authorities))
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
