namespace VaultGrid.Model.Certificates;

/// <summary>
/// Says whether a certificate counts, for one role, under a set of authorities, at a time. Signatures are verified level by level over the
/// closed profile of <see cref="RoleCertificate"/>, instead of building a path with <c>X509Chain</c>: each role has one issuing role,
/// nothing may be downloaded or looked up on the machine, revocation lists come from the set alone, and each step is a few comparisons. CA
/// signatures were verified when the CA entered the set; the leaf's is verified once and remembered by its object.
/// </summary>
public static class ChainVerifier
{
    /// <summary>
    /// Verifies for use now. In this order: <c>certificate.role</c>, <c>certificate.untrusted</c>, <c>certificate.key</c> (a CA's key),
    /// then from the leaf upwards <c>certificate.expired</c> (or not yet valid), <c>revocations.missing</c>, <c>certificate.revoked</c>,
    /// <c>revocations.overdue</c>.
    /// </summary>
    /// <param name="certificate">The certificate, parsed.</param>
    /// <param name="expected">The only role that is accepted.</param>
    /// <param name="authorities">The CAs and lists to go by.</param>
    /// <param name="time">Now, from a clock that never falls below <see cref="TrustedAuthorities.HighestSignedTime"/>.</param>
    /// <param name="overdue">Whether overdue lists are refused; audit signatures alone run on them.</param>
    public static Outcome<RoleCertificate> Verify(
        RoleCertificate certificate,
        CertificateRole expected,
        TrustedAuthorities authorities,
        DateTimeOffset time,
        OverdueLists overdue = OverdueLists.Refused
    )
    {
        ArgumentNullException.ThrowIfNull(certificate);
        ArgumentNullException.ThrowIfNull(authorities);
        return CheckRoleAndSignature(certificate, expected, authorities)
            ?? CheckPath(certificate, authorities, (step, issuer) => CheckNow(step, issuer, authorities, time, overdue))
            ?? (Outcome<RoleCertificate>)certificate;
    }

    /// <summary>
    /// Verifies evidence as of the time of its record: valid then and not revoked by then. Later expiry or revocation changes nothing, and
    /// neither do overdue lists. A list of each CA on the path must still be known, unless that CA has ended: then its lists are void
    /// (<see cref="TrustedAuthorities.EndedSince"/>).
    /// </summary>
    /// <param name="certificate">The certificate, parsed.</param>
    /// <param name="expected">The only role that is accepted.</param>
    /// <param name="authorities">The CAs and lists to go by.</param>
    /// <param name="recordTime">
    /// When the record was made, as an enclave signed it: never a time that the presenter of the evidence names.
    /// </param>
    public static Outcome<RoleCertificate> VerifyAsOf(
        RoleCertificate certificate,
        CertificateRole expected,
        TrustedAuthorities authorities,
        DateTimeOffset recordTime
    )
    {
        ArgumentNullException.ThrowIfNull(certificate);
        ArgumentNullException.ThrowIfNull(authorities);
        return CheckRoleAndSignature(certificate, expected, authorities)
            ?? CheckPath(certificate, authorities, (step, issuer) => CheckAsOf(step, issuer, authorities, recordTime))
            ?? (Outcome<RoleCertificate>)certificate;
    }

    /// <summary>Verifies that a certificate of any role is genuine and not revoked. It may have expired, and so may the lists.</summary>
    public static Outcome<RoleCertificate> VerifyIssued(RoleCertificate certificate, TrustedAuthorities authorities)
    {
        ArgumentNullException.ThrowIfNull(certificate);
        return Verify(certificate, certificate.Role, authorities, certificate.NotBefore, OverdueLists.Tolerated);
    }

    private static Refusal? CheckRoleAndSignature(RoleCertificate certificate, CertificateRole expected, TrustedAuthorities authorities)
    {
        if (certificate.Role != expected)
            return new(RefusalCode.CertificateRole, $"{certificate} is a {certificate.Role.Name()}: a {expected.Name()} is needed");
        if (certificate.Role == CertificateRole.Root && authorities.Roots.Contains(certificate))
            return null;
        if (certificate.Role == CertificateRole.Root || authorities.IssuerOf(certificate) is not { } issuer)
            return new(
                RefusalCode.CertificateUntrusted,
                $"{certificate} has no certificate path to the pinned root by the CAs that are known here"
            );
        if (IssuingRules.Check(certificate, issuer) is { } broken)
            return broken;

        return !certificate.Role.IsAuthority() && authorities.IsAuthorityKey(certificate.Key)
            ? new(RefusalCode.CertificateKey, $"the key of {certificate} is a CA's")
            : null;
    }

    // A key has several certificates where a stolen CA has certified it too: one path that counts is enough. A root has no issuer.
    private static Refusal? CheckPath(
        RoleCertificate step,
        TrustedAuthorities authorities,
        Func<RoleCertificate, RoleCertificate?, Refusal?> check
    )
    {
        if (step.Role == CertificateRole.Root)
            return check(step, null);

        Refusal? first = null;
        foreach (var issuer in authorities.IssuerCandidates(step))
        {
            if (!step.IsIssuedBy(issuer))
                continue;
            if ((check(step, issuer) ?? CheckPath(issuer, authorities, check)) is not { } refusal)
                return null;
            first ??= refusal;
        }

        return first ?? throw new InvalidOperationException("The issuer was checked before the path.");
    }

    private static Refusal? CheckNow(
        RoleCertificate step,
        RoleCertificate? issuer,
        TrustedAuthorities authorities,
        DateTimeOffset time,
        OverdueLists overdue
    )
    {
        if (!step.IsValidAt(time))
            return Expired(step, time);
        if ((issuer is null ? authorities.EndedSince(step) : authorities.RevokedBy(issuer, step)) is { } since)
            return Revoked(step, since);
        if (issuer is null)
            return null;

        var list = authorities.ListOf(issuer);
        if (list is not null && (overdue == OverdueLists.Tolerated || time <= list.NextUpdate))
            return null;

        // A CA that has ended writes no lists. A step above refuses it, and gives the true reason.
        if (authorities.EndedSince(issuer) is not null)
            return null;
        return list is null
            ? Missing(step)
            : new(RefusalCode.RevocationsOverdue, $"list {list.Number} of {issuer} is overdue since {list.NextUpdate:u}");
    }

    private static Refusal? CheckAsOf(
        RoleCertificate step,
        RoleCertificate? issuer,
        TrustedAuthorities authorities,
        DateTimeOffset recordTime
    )
    {
        if (!step.IsValidAt(recordTime))
            return Expired(step, recordTime);
        if (issuer is null)
            return RevokedByThen(authorities.EndedSince(step));
        if (authorities.EndedSince(issuer) is not null)
            return null;

        return authorities.ListOf(issuer) is null ? Missing(step) : RevokedByThen(authorities.RevokedBy(issuer, step));

        Refusal? RevokedByThen(DateTimeOffset? since) => since <= recordTime ? Revoked(step, since.Value) : null;
    }

    // The time itself isn't told: it may be the highest that a CA has signed, which no clock here shows.
    private static Refusal Expired(RoleCertificate step, DateTimeOffset time) =>
        new(
            RefusalCode.CertificateExpired,
            time < step.NotBefore
                ? $"{step} isn't valid yet: it counts from {step.NotBefore:u}; compare the clocks here and at the CA"
                : $"{step} expired at {step.NotAfter:u}"
        );

    private static Refusal Missing(RoleCertificate step) =>
        new(RefusalCode.RevocationsMissing, $"no revocation list of the CA that issued {step} is known");

    private static Refusal Revoked(RoleCertificate step, DateTimeOffset since) =>
        new(RefusalCode.CertificateRevoked, $"{step} is revoked since {since:u}");
}
