namespace VaultGrid.Enclave;

/// <summary>
/// Verifies approved records that other enclaves of the cluster carried out, as of the time at which they did (Enclave/SPEC.md,
/// "Approvals").
/// </summary>
internal sealed class RecordCheck(CertificateGate certificates)
{
    /// <summary>Reads the request of a record; it must be of the own cluster.</summary>
    public static Outcome<RequestDocument> Read(ApprovedRecord record, VaultState state)
    {
        if (!RequestDocument.Parse(record.Request.Span).Is(out var document, out var refusal))
            return refusal;
        return document.Request.IsFor(state.Node.Cluster)
            ? document
            : new Refusal(
                RefusalCode.RequestCluster,
                $"the record is of cluster {document.Request.Cluster}, this enclave of {state.Node.Cluster}"
            );
    }

    /// <summary>Verifies a record of the cluster's administrators that nothing else covers.</summary>
    public Outcome<RoleCertificate> VerifyLearned(ApprovedRecord record, RequestDocument document, VaultState state) =>
        Verify(record, document, state.Admins!, state).Then(witness => CertificateGate.OnceNamed(witness, state));

    /// <summary>
    /// Checks that the witness of a verified record is a named device. A witness chooses the record's time, so a stranger could revive a
    /// request that has expired.
    /// </summary>
    public Outcome<RoleCertificate> NamedWitness(ApprovedRecord record, VaultState state) =>
        certificates.Cache.Parse(record.Witness.Span).Then(witness => CertificateGate.OnceNamed(witness, state));

    /// <summary>Witness, its signature, the request's time, its quorum: all as of the record's time.</summary>
    /// <param name="record">The record.</param>
    /// <param name="document">Its request, read.</param>
    /// <param name="policies">The policies that govern it.</param>
    /// <param name="state">Authorities and cluster.</param>
    /// <param name="ofAnyCluster">
    /// True where a device of another cluster may have been the witness: for keys that several clusters share.
    /// </param>
    /// <returns>The witness.</returns>
    public Outcome<RoleCertificate> Verify(
        ApprovedRecord record,
        RequestDocument document,
        PolicyChain policies,
        VaultState state,
        bool ofAnyCluster = false
    ) => Verify(record, document, policies.InForceAt(document.Request.PolicyAt(state), record.Time), state, ofAnyCluster);

    /// <summary>The same under the policy whose quorum has to have approved, or the refusal for not knowing one.</summary>
    public Outcome<RoleCertificate> Verify(
        ApprovedRecord record,
        RequestDocument document,
        Outcome<KeyPolicy> under,
        VaultState state,
        bool ofAnyCluster
    )
    {
        if (!Witness(record, document, state, ofAnyCluster).Is(out var witness, out var refusal))
            return refusal;
        if (!under.Is(out var policy, out refusal))
            return refusal;

        var authorities = state.Authorities!;
        var own = SiteApprovals.Own(document.Request, record.Approvals, policy, certificates.Cache);
        return ApprovalCheck
            .Check(document, own, policy, certificates.Cache, certificate =>
                ChainVerifier.VerifyAsOf(certificate, CertificateRole.Admin, authorities, record.Time)
            )
            .Is(out _, out refusal)
            ? witness
            : refusal;
    }

    /// <summary>Witness, its signature and the request's time, without the approvals.</summary>
    public Outcome<RoleCertificate> Witness(ApprovedRecord record, RequestDocument document, VaultState state, bool ofAnyCluster)
    {
        var device = ofAnyCluster
            ? certificates.AnyDeviceAsOf(record.Witness.Span, state, record.Time)
            : certificates.DeviceAsOf(record.Witness.Span, state, record.Time);
        if (!device.Is(out var witness, out var refusal))
            return refusal;

        var statement = ApprovedRecord.Statement(record.Request.Span, record.Document.Span, record.Time);
        if (!witness.Key.VerifiesStatement(statement, record.Signature.Span))
            return new Refusal(RefusalCode.ApprovalInvalid, $"the signature of {witness} is not over this record");
        return document.CheckTime(record.Time).Then<RoleCertificate>(_ => witness);
    }
}
