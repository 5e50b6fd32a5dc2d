namespace VaultGrid.Enclave;

/// <summary>
/// Approvals of a request that two policies must approve, a key's and the cluster's. Each policy counts those of its own administrators.
/// No passkey is among them: its holder sees only what the relay shows.
/// </summary>
internal sealed class ListedApprovals(CertificateGate certificates)
{
    /// <summary>True for an approval with the own key of one of the policy's administrators. Nothing is verified.</summary>
    public bool IsListed(Approval approval, KeyPolicy policy) =>
        certificates.Cache.Parse(approval.Certificate.Span).Is(out var certificate, out _)
        && policy.Admins.Contains(PolicyAdmin.Of(certificate));

    /// <summary>The approvals that are listed in a policy.</summary>
    public List<Approval> In(KeyPolicy policy, IReadOnlyList<Approval> approvals) =>
        [.. approvals.Where(approval => IsListed(approval, policy))];

    /// <summary>Checks a policy's quorum among them, now.</summary>
    public Outcome<Done> CheckQuorum(RequestDocument document, IReadOnlyList<Approval> approvals, KeyPolicy policy, VaultState state) =>
        ApprovalCheck
            .Check(document, In(policy, approvals), policy, certificates.Cache, certificate =>
                certificates.Now(certificate, CertificateRole.Admin, state.Authorities!)
            )
            .Then<Done>(_ => default(Done));

    /// <summary>
    /// Checks that the approvals which a policy doesn't list were given, by certified administrators. They count for nothing here, but the
    /// audit log and the key's evidence name them.
    /// </summary>
    public Outcome<Done> CheckOthers(RequestDocument document, IReadOnlyList<Approval> approvals, KeyPolicy policy, VaultState state)
    {
        var statement = ApprovalStatement.For(document.Hash);
        foreach (var approval in approvals.Where(approval => !IsListed(approval, policy)))
        {
            var certified = certificates
                .Cache.Parse(approval.Certificate.Span)
                .Then(certificate => certificates.Now(certificate, CertificateRole.Admin, state.Authorities!));
            if (!certified.Is(out var admin, out var refusal))
                return refusal;
            if (!admin.Key.VerifiesStatement(statement, approval.Signature.Span))
                return new Refusal(RefusalCode.ApprovalInvalid, $"the signature of {admin.Identity} is not over this request");
        }

        return default(Done);
    }
}
