using System.Security.Cryptography.X509Certificates;

namespace VaultGrid.Relay;

/// <summary>
/// Who calls, from the certificate of the connection and, for relays alone, the header that names the caller. Asked for every request,
/// since a connection may outlive its certificate, a revocation or a list; parsing and signatures are remembered, so that costs a few
/// comparisons.
/// </summary>
internal sealed class CallerCheck(KnownAuthorities authorities, CertificateSightings sightings, TimeProvider time)
{
    private readonly CertificateCache _cache = new();

    /// <summary>
    /// At the handshake: only what a CA of ours has signed gets to speak. Whether it counts now is answered over HTTP, with a reason.
    /// </summary>
    public bool IsOurs(X509Certificate2 presented) =>
        Parse(presented).Then(certificate => authorities.Verify(certificate, certificate.Role, time.GetUtcNow())).Refusal?.Code
            is not (
                RefusalCode.CertificateMalformed
                or RefusalCode.CertificateUntrusted
                or RefusalCode.CertificateWeak
                or RefusalCode.CertificateKey
                or RefusalCode.InputMalformed
                or RefusalCode.InputTooLarge
            );

    /// <summary>The holder of a connection's certificate, by whom its connections are counted; null where it can't be read.</summary>
    public string? HolderOf(X509Certificate2? presented) =>
        presented is not null && Parse(presented).Is(out var certificate, out _) ? certificate.Identity.Uri : null;

    /// <summary>
    /// Says who calls: <c>caller.unauthenticated</c> where the certificate doesn't count, <c>caller.refused</c> where it may not do this.
    /// </summary>
    /// <param name="presented">The certificate of the connection.</param>
    /// <param name="forwarded">What the headers say of whom it is for.</param>
    /// <param name="isOpenToRelays">True where relays may ask for themselves.</param>
    /// <param name="overdue">Whether a caller counts whose only fault is that the revocation lists have run out.</param>
    /// <param name="isOpenToAdmins">True where administrators may call with their own certificates.</param>
    public Outcome<Caller> Check(
        X509Certificate2? presented,
        Forwarded forwarded,
        bool isOpenToRelays,
        OverdueLists overdue,
        bool isOpenToAdmins = false
    )
    {
        if (presented is null)
            return Unauthenticated("a client certificate is needed");
        if (!Parse(presented).Is(out var certificate, out var refusal))
            return Unauthenticated(refusal);
        if (certificate.Role != CertificateRole.Relay && !MayCall(certificate.Role, isOpenToAdmins))
            return Refused(
                $"{certificate.Identity} has the role {certificate.Role.Name()}: callers have a client's or a Trust operator's certificate"
            );
        if (!authorities.Verify(certificate, certificate.Role, time.GetUtcNow(), overdue).Is(out _, out refusal))
            return Unauthenticated(refusal);

        sightings.Note(certificate, time.GetUtcNow());
        return certificate.Role == CertificateRole.Relay
            ? OfRelay(certificate.Identity, forwarded, isOpenToRelays, isOpenToAdmins)
            : OfClient(certificate.Identity, forwarded);
    }

    private static bool MayCall(CertificateRole role, bool isOpenToAdmins) =>
        role is CertificateRole.Client or CertificateRole.Operator || (role == CertificateRole.Admin && isOpenToAdmins);

    private static Outcome<Caller> OfClient(CertificateIdentity client, Forwarded forwarded) =>
        forwarded.IsAbsent
            ? new Caller(client, Relay: null)
            : Refused($"only a relay may speak for somebody else: {GridHeaders.Caller} is refused");

    private static Outcome<Caller> OfRelay(CertificateIdentity relay, Forwarded forwarded, bool isOpenToRelays, bool isOpenToAdmins)
    {
        if (forwarded.IsAbsent)
            return isOpenToRelays ? new Caller(relay, Relay: null) : Refused($"a relay names its caller in {GridHeaders.Caller}");
        if (
            forwarded.Caller.Count != 1
            || !CertificateIdentity.Parse(forwarded.Caller[0] ?? "").Is(out var caller, out _)
            || !MayCall(caller.Role, isOpenToAdmins)
        )
            return Refused($"{GridHeaders.Caller} names one client or Trust operator by its identity");

        return forwarded.Number is { } hops
            ? new Caller(caller, relay, hops)
            : Refused($"{GridHeaders.Hops} is the number of relays passed, at most {GridHeaders.HopsMax}: do relays forward in a circle?");
    }

    private Outcome<RoleCertificate> Parse(X509Certificate2 presented) => _cache.Parse(presented.RawDataMemory.Span);

    private static Refusal Unauthenticated(string why) => new(RefusalCode.CallerUnauthenticated, why);

    private static Refusal Unauthenticated(Refusal cause) =>
        Unauthenticated(cause.ToString()) with
        {
            Reason = new(ReasonKind.CertificateRefused) { Cause = cause.Code.Name() },
        };

    private static Refusal Refused(string why) => new(RefusalCode.CallerRefused, why);
}
