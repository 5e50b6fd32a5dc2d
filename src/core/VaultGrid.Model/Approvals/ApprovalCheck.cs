using System.Collections.Immutable;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Model;

/// <summary>Decides whether approvals satisfy a policy's quorum for a request.</summary>
/// <remarks>
/// Administrators are distinct by identity and by public key. The signature's bytes distinguish nobody: ECDSA signatures are malleable, and
/// an administrator may sign twice. One approval that does not count refuses the whole set, so that the answer does not depend on an order.
/// Passkeys are left out of the count, and refuse nothing, while the own keys that the policy wants beside them are missing.
/// </remarks>
public static class ApprovalCheck
{
    /// <summary>
    /// Checks, in this order for each approval: certificate, chain and role, listing in the policy, distinctness, signature; then the
    /// quorum.
    /// </summary>
    /// <param name="request">What was approved.</param>
    /// <param name="approvals">The approvals that came with it.</param>
    /// <param name="policy">The policy in force.</param>
    /// <param name="certificates">Parsed certificates.</param>
    /// <param name="verify">Says whether an administrator's certificate counts: now, or as of a record's time.</param>
    /// <param name="signatures">Verifies one signature; null for who remembers none.</param>
    /// <returns>The administrators who approved, in order of identity.</returns>
    public static Outcome<ImmutableArray<PolicyAdmin>> Check(
        RequestDocument request,
        IReadOnlyList<Approval> approvals,
        KeyPolicy policy,
        CertificateCache certificates,
        Func<RoleCertificate, Outcome<RoleCertificate>> verify,
        StatementVerifier? signatures = null
    )
    {
        if (!Count(request, approvals, policy, certificates, verify, signatures).Is(out var counted, out var refusal))
            return refusal;
        var waiting = counted.Length < approvals.Count ? $", and {policy.Passkeys!.Condition}" : "";
        return counted.Length >= policy.Quorum
            ? counted
            : new Refusal(
                RefusalCode.ApprovalQuorum,
                $"the policy of '{policy.KeyId}' asks for {policy.Quorum} of {policy.Admins.Length} administrators; {counted.Length} approved{waiting}"
            );
    }

    /// <summary>
    /// The same without the quorum: who approved, where a policy's rules say how many it takes. The parameters are as those of
    /// <see cref="Check"/>.
    /// </summary>
    public static Outcome<ImmutableArray<PolicyAdmin>> Count(
        RequestDocument request,
        IReadOnlyList<Approval> approvals,
        KeyPolicy policy,
        CertificateCache certificates,
        Func<RoleCertificate, Outcome<RoleCertificate>> verify,
        StatementVerifier? signatures = null
    )
    {
        ArgumentNullException.ThrowIfNull(request);
        ArgumentNullException.ThrowIfNull(approvals);
        ArgumentNullException.ThrowIfNull(policy);
        ArgumentNullException.ThrowIfNull(certificates);
        ArgumentNullException.ThrowIfNull(verify);
        if (approvals.Count > Approval.Limit)
            return new Refusal(
                RefusalCode.ApprovalMalformed,
                $"{approvals.Count} approvals came with the request; at most {Approval.Limit} are allowed"
            );

        var counted = ImmutableArray.CreateBuilder<PolicyAdmin>(approvals.Count);
        foreach (var approval in approvals)
        {
            if (!One(request, approval, policy, certificates, verify, signatures, counted).Is(out var admin, out var refusal))
                return refusal;
            counted.Add(admin);
        }

        counted.Sort((a, b) => string.CompareOrdinal(a.Identity, b.Identity));
        return WhoCounts(counted.ToImmutable(), policy);
    }

    /// <summary>The approvers who count: all of them, or without the passkeys while too few approved with their own keys.</summary>
    /// <param name="approvers">Distinct administrators whose approvals were verified.</param>
    /// <param name="policy">The policy in force.</param>
    public static ImmutableArray<PolicyAdmin> WhoCounts(ImmutableArray<PolicyAdmin> approvers, KeyPolicy policy)
    {
        ArgumentNullException.ThrowIfNull(policy);
        return policy.Passkeys is { } passkeys && approvers.Count(policy.Admins.Contains) < passkeys.Beside
            ? approvers.RemoveAll(admin => !policy.Admins.Contains(admin))
            : approvers;
    }

    private static Outcome<PolicyAdmin> One(
        RequestDocument request,
        Approval approval,
        KeyPolicy policy,
        CertificateCache certificates,
        Func<RoleCertificate, Outcome<RoleCertificate>> verify,
        StatementVerifier? signatures,
        ImmutableArray<PolicyAdmin>.Builder counted
    )
    {
        if (!certificates.Parse(approval.Certificate.Span).Then(verify).Is(out var certificate, out var refusal))
            return refusal;

        var admin = PolicyAdmin.Of(certificate);
        var passkey = policy.Passkeys?.Find(admin);
        if (passkey is null && !policy.Admins.Contains(admin))
            return new Refusal(
                RefusalCode.ApprovalStranger,
                $"{admin.Identity} with this key is not among the administrators of '{policy.KeyId}'"
            );
        if (counted.Any(other => other.Identity == admin.Identity || other.Key == admin.Key))
            return new Refusal(RefusalCode.ApprovalDuplicate, $"{admin.Identity} approved twice; each administrator counts once");
        if (passkey is not null)
            return policy.Passkeys!.Check(request, passkey, certificate.Key, approval.Signature.Span).Is(out _, out refusal)
                ? admin
                : refusal;
        if (!AdminSignature.Approves(policy, certificate, request, approval.Signature.Span, signatures))
            return new Refusal(RefusalCode.ApprovalInvalid, $"the signature of {admin.Identity} is not over this request");
        return admin;
    }
}
