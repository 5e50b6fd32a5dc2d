using VaultGrid.Model.Certificates;

namespace VaultGrid.Model;

/// <summary>
/// Decides on a change of the Root. It needs nothing of the old Root, which may be lost, stolen or expired (Enclave/SPEC.md, "Rotation").
/// </summary>
public static class RootChange
{
    /// <summary>
    /// The authorities with the next Root pinned. <c>state.conflict</c>: the request follows another Root; <c>input.malformed</c>: the
    /// certificate isn't the one that it names; and the refusals of <see cref="TrustedAuthorities.PinNext"/>.
    /// </summary>
    /// <param name="request">The request.</param>
    /// <param name="certificate">The next Root's certificate, DER.</param>
    /// <param name="authorities">The authorities before the change.</param>
    public static Outcome<TrustedAuthorities> Apply(
        ChangeRootRequest request,
        ReadOnlySpan<byte> certificate,
        TrustedAuthorities authorities
    )
    {
        ArgumentNullException.ThrowIfNull(request);
        ArgumentNullException.ThrowIfNull(authorities);
        var (pinned, number) = (new Hash256(authorities.Root.Thumbprint.Span), (ulong)authorities.Roots.Length);
        if (request.Replaces != pinned || request.Number != number + 1)
            return new Refusal(
                RefusalCode.StateConflict,
                $"the request is for Root {request.Number} after {request.Replaces}; the newest here is Root {number}, {pinned}"
            );

        return Hash256.Sha256(certificate) == request.Root
            ? authorities.PinNext(certificate)
            : new Refusal(RefusalCode.InputMalformed, $"the certificate beside the request is not the Root {request.Root}");
    }

    /// <summary>
    /// Checks the approvals by the policy's keys. A quorum is enough where their certificates count. Otherwise all listed administrators
    /// must have signed: a revocation holds against a stolen administrator's key, but can't keep a stolen CA in its place.
    /// </summary>
    /// <param name="request">The request.</param>
    /// <param name="approvals">The approvals that came with it.</param>
    /// <param name="policy">The administrators' policy.</param>
    /// <param name="certificates">Parsed certificates.</param>
    /// <param name="verify">Says whether an administrator's certificate counts.</param>
    public static Outcome<Done> CheckApprovals(
        RequestDocument request,
        IReadOnlyList<Approval> approvals,
        KeyPolicy policy,
        CertificateCache certificates,
        Func<RoleCertificate, Outcome<RoleCertificate>> verify
    )
    {
        ArgumentNullException.ThrowIfNull(verify);
        if (!ApprovalCheck.Check(request, approvals, policy, certificates, certificate => certificate).Is(out var signed, out var refusal))
            return refusal;
        if (signed.Length == policy.Admins.Length)
            return default(Done);

        var verdicts = approvals.Select(approval => certificates.Parse(approval.Certificate.Span).Then(verify)).ToList();
        var certified = verdicts.Where(verdict => verdict.Refusal is null).Select(verdict => PolicyAdmin.Of(verdict.Value));
        if (ApprovalCheck.WhoCounts([.. certified], policy).Length >= policy.Quorum)
            return default(Done);

        var why = verdicts.First(verdict => verdict.Refusal is not null).Refusal!.Detail;
        return new Refusal(
            RefusalCode.ApprovalQuorum,
            $"{why}: such an approval counts only if all {policy.Admins.Length} administrators approve, and {signed.Length} did"
        );
    }
}
