using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// Follows a key's policies by their approvals alone. A policy names its administrators' keys, so this holds after the CAs, the
/// certificates and the witnesses are gone.
/// </summary>
public static class PolicyLine
{
    /// <summary>True where the evidence has every change since the first policy, each with the approvals of its quorum.</summary>
    public static bool IsUnbroken(KeyEvidence evidence, CertificateCache certificates)
    {
        ArgumentNullException.ThrowIfNull(evidence);
        return evidence.IsWhole() && LeadsOn(evidence, Hash256.Of("policy", evidence.FirstPolicy.Span), certificates);
    }

    /// <summary>True where a policy stands in the evidence, and each from there on was approved on top of the one before.</summary>
    /// <param name="evidence">The key's evidence.</param>
    /// <param name="from">The hash of a policy that is known to have been in force.</param>
    /// <param name="certificates">Reads the approvers' certificates.</param>
    public static bool LeadsOn(KeyEvidence evidence, Hash256 from, CertificateCache certificates) =>
        Leads(evidence, from, overGaps: false, certificates);

    /// <summary>
    /// The same, but changes may be left out if the quorum stays. That proves nothing of the last policy: a quorum may have approved it on
    /// top of one that never was in force. The caller needs a voucher, or the word of approvers.
    /// </summary>
    public static bool MayLeadOn(KeyEvidence evidence, Hash256 from, CertificateCache certificates) =>
        Leads(evidence, from, overGaps: true, certificates);

    private static bool Leads(KeyEvidence evidence, Hash256 from, bool overGaps, CertificateCache certificates)
    {
        ArgumentNullException.ThrowIfNull(evidence);
        List<ReadOnlyMemory<byte>> policies = [evidence.FirstPolicy, .. evidence.Changes.Select(change => change.Document)];
        var start = policies.FindIndex(policy => Hash256.Of("policy", policy.Span) == from);
        var steps = evidence.Changes.Zip(policies).Skip(start);
        return start >= 0 && steps.All(step => IsApproved(step.First, step.Second, evidence.Key, overGaps, certificates));
    }

    private static bool IsApproved(
        ApprovedRecord change,
        ReadOnlyMemory<byte> earlier,
        Hash256 key,
        bool overGaps,
        CertificateCache certificates
    )
    {
        if (
            !KeyPolicy.Parse(earlier.Span).Is(out var before, out _)
            || !KeyPolicy.Parse(change.Document.Span).Is(out var after, out _)
            || !RequestDocument.Parse(change.Request.Span).Is(out var document, out _)
            || document.Request is not ChangePolicyRequest request
            || request.Key != key
            || request.NextPolicy != after.Hash()
        )
            return false;

        var follows = request.Replaces == before.Hash() && after.CheckFollows(before).Refusal is null;
        if (!follows && !(overGaps && after.Number - 1 > before.Number))
            return false;

        var approvers = change
            .Approvals.Select(approval =>
                certificates.Parse(approval.Certificate.Span).Is(out var signer, out _)
                && AdminSignature.Approves(before, signer, document, approval.Signature.Span)
                    ? signer.Key.Hash
                    : default
            )
            .ToHashSet();
        return before.Admins.Count(admin => approvers.Contains(admin.Key)) >= before.Quorum;
    }
}
