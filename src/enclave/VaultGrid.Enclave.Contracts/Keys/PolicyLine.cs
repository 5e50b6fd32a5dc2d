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

    /// <summary>True where a policy stands in the evidence, and a quorum of each from there on approved the one that follows.</summary>
    /// <param name="evidence">The key's evidence.</param>
    /// <param name="from">The hash of a policy that is known to have been in force.</param>
    /// <param name="certificates">Reads the approvers' certificates.</param>
    public static bool LeadsOn(KeyEvidence evidence, Hash256 from, CertificateCache certificates)
    {
        ArgumentNullException.ThrowIfNull(evidence);
        List<ReadOnlyMemory<byte>> policies = [evidence.FirstPolicy, .. evidence.Changes.Select(change => change.Document)];
        var start = policies.FindIndex(policy => Hash256.Of("policy", policy.Span) == from);
        return start >= 0
            && evidence.Changes.Zip(policies).Skip(start).All(step => IsApproved(step.First, step.Second, evidence.Key, certificates));
    }

    // Changes that the history leaves out have kept the quorum.
    private static bool IsApproved(ApprovedRecord change, ReadOnlyMemory<byte> earlier, Hash256 key, CertificateCache certificates)
    {
        if (
            !KeyPolicy.Parse(earlier.Span).Is(out var before, out _)
            || !KeyPolicy.Parse(change.Document.Span).Is(out var after, out _)
            || !RequestDocument.Parse(change.Request.Span).Is(out var document, out _)
            || document.Request is not ChangePolicyRequest request
            || request.Key != key
            || request.NextPolicy != after.Hash()
            || after.Number <= before.Number
        )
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
