using System.Net;
using System.Security.Authentication;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.Options;

namespace VaultGrid.Relay;

/// <summary>
/// How the web server listens. TLS 1.3 alone: both ends are ours or a caller's current software, and an older version would add nothing but
/// suites to choose badly from and renegotiation.
/// </summary>
internal sealed class RelayListener(RelayOptions options, RelayTls tls, CallerCheck check, CallerConnections connections)
    : IConfigureOptions<KestrelServerOptions>
{
    private const int HeadersMax = 64;
    private const double BytesPerSecondMin = 1024;

    public void Configure(KestrelServerOptions kestrel)
    {
        var limits = options.Limits;
        kestrel.AddServerHeader = false;

        // How large a body may be is for the reader of bodies. The server would end the connection of a caller that is still sending, and
        // the refusal with it; so it reads on for a few seconds after the answer, and the connection stays good.
        kestrel.Limits.MaxRequestBodySize = null;
        kestrel.Limits.MaxRequestHeadersTotalSize = limits.RequestHeaders;
        kestrel.Limits.Http2.MaxRequestHeaderFieldSize = limits.RequestHeaders;
        kestrel.Limits.MaxRequestHeaderCount = HeadersMax;
        kestrel.Limits.RequestHeadersTimeout = limits.HeadersTimeout;
        kestrel.Limits.MinRequestBodyDataRate = new MinDataRate(
            BytesPerSecondMin,
            TimeSpan.FromSeconds(Math.Max(1.5, limits.BodyTimeout.TotalSeconds))
        );
        kestrel.Limits.MaxConcurrentConnections = limits.Connections;

        var address = options.Listen == "*" ? IPAddress.IPv6Any : IPAddress.Parse(options.Listen);
        kestrel.Listen(address, options.Port, listen =>
        {
            listen.Protocols = HttpProtocols.Http1AndHttp2;
            listen.UseHttps(Tls());
            listen.Use(connections.Count);
        });
        if (options.HealthPort is { } health)
            kestrel.Listen(address, health, listen => listen.Protocols = HttpProtocols.Http1);
        if (options.LocalConsole is { } console)
            kestrel.ListenLocalhost(console.Port, listen => listen.Protocols = HttpProtocols.Http1);
    }

    private HttpsConnectionAdapterOptions Tls() =>
        new()
        {
            SslProtocols = SslProtocols.Tls13,
            HandshakeTimeout = options.Limits.HandshakeTimeout,
            ServerCertificateSelector = (_, _) => tls.Identity.Context.TargetCertificate,
            ClientCertificateMode = ClientCertificateMode.RequireCertificate,
            CheckCertificateRevocation = false,
            OnAuthenticate = (_, authentication) =>
            {
                // Each handshake has the certificate of now: it is renewed while the relay runs. With its chain, which Kestrel would look
                // for among the system's roots.
                (authentication.ServerCertificateSelectionCallback, authentication.ServerCertificateContext) = (null, tls.Identity.Context);
                authentication.CertificateChainPolicy = OfflineChain.Policy();
            },
            ClientCertificateValidation = (certificate, _, _) =>
            {
                var ours = check.IsOurs(certificate);
                if (!ours)
                    RelayInstruments.OnStranger();
                return ours;
            },
        };
}
