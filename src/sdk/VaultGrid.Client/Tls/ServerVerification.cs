using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Client;

/// <summary>
/// One TLS handshake with a relay: its certificate counts by VaultGrid's rules alone, never by the machine's trust store.
/// </summary>
internal sealed class ServerVerification(KnownAuthorities authorities, string host, TimeProvider time, OverdueLists overdue)
{
    /// <summary>Why the server was not believed, if it wasn't.</summary>
    public Refusal? Refusal { get; private set; }

    public SslClientAuthenticationOptions Options(TlsIdentity identity) =>
        new()
        {
            TargetHost = host,
            EnabledSslProtocols = SslProtocols.Tls13,
            ClientCertificateContext = identity.Context,
            ApplicationProtocols = [SslApplicationProtocol.Http2, SslApplicationProtocol.Http11],
            CertificateChainPolicy = OfflineChain.Policy(),
            RemoteCertificateValidationCallback = (_, certificate, path, _) => Accepts(certificate, path?.ChainPolicy.ExtraStore ?? []),
        };

    private bool Accepts(X509Certificate? presented, X509Certificate2Collection sentAlong)
    {
        Refusal = presented is X509Certificate2 certificate
            ? Check(certificate, sentAlong)
            : new Refusal(RefusalCode.CertificateMalformed, "the server presented no certificate");
        return Refusal is null;
    }

    private Refusal? Check(X509Certificate2 certificate, X509Certificate2Collection sentAlong)
    {
        if (!RoleCertificate.Parse(certificate.RawDataMemory.Span).Is(out var parsed, out var refusal))
            return refusal;
        if (
            authorities.Verify(parsed, CertificateRole.Relay, time.GetUtcNow(), overdue).Refusal is { } broken
            && !IsUnderNewCa(parsed, sentAlong)
        )
            return broken;

        return certificate.MatchesHostname(host, allowWildcards: false, allowCommonName: false)
            ? null
            : new Refusal(RefusalCode.CertificateUntrusted, $"the server's certificate ({parsed.Identity}) doesn't name the host '{host}'");
    }

    // A rotated CA and its list arrive from a relay that it has certified. Until then that relay is good for lists alone.
    private bool IsUnderNewCa(RoleCertificate relay, X509Certificate2Collection sentAlong)
    {
        if (overdue != OverdueLists.Tolerated)
            return false;
        var (known, now) = (authorities.Current, time.GetUtcNow());
        var offered = sentAlong
            .Select(each => RoleCertificate.Parse(each.RawDataMemory.Span))
            .Where(each => each.Is(out var parsed, out _) && parsed.Role.IsAuthority() && parsed.Role != CertificateRole.Root)
            .Select(each => each.Value.Der);
        return known.TryAdd(new AuthorityBundle([.. offered], []), now).Is(out var wider, out _)
            && new KnownAuthorities(wider).Verify(relay, CertificateRole.Relay, now, overdue).Refusal?.Code
                == RefusalCode.RevocationsMissing
            && wider.EndedSince(wider.IssuerOf(relay)!) is null;
    }
}
