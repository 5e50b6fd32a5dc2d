using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace VaultGrid.Agent;

/// <summary>The certificate of the agent's own ports, from PEM files that may be replaced while it runs.</summary>
public sealed class ServerCertificate
{
    private readonly string _certificateFile;
    private readonly string _keyFile;
    private string[] _thumbprints = [];
    private volatile SslStreamCertificateContext _context;

    /// <exception cref="AgentStartException">The files hold no certificate with its key.</exception>
    public ServerCertificate(string certificateFile, string keyFile)
    {
        (_certificateFile, _keyFile) = (certificateFile, keyFile);
        _context = Load().Is(out var context, out var refusal)
            ? context
            : throw new AgentStartException(
                refusal.Detail,
                "--tls-cert takes a certificate and those of its CAs in PEM, --tls-key its unencrypted key"
            );
    }

    internal SslStreamCertificateContext Context => _context;

    /// <summary>Takes what is in the files now, for new connections.</summary>
    /// <returns>Null, or why the certificate in use stays.</returns>
    public Refusal? Renew()
    {
        if (Load().Is(out var context, out var refusal))
            _context = context;
        return refusal;
    }

    private Outcome<SslStreamCertificateContext> Load()
    {
        try
        {
            var chain = new X509Certificate2Collection();
            chain.ImportFromPemFile(_certificateFile);
            string[] thumbprints = [.. chain.Select(certificate => certificate.GetCertHashString(HashAlgorithmName.SHA256))];
            if (_context is { } held && thumbprints.SequenceEqual(_thumbprints))
                return held;
            var leaf = X509Certificate2.CreateFromPemFile(_certificateFile, _keyFile);
            var context = SslStreamCertificateContext.Create(leaf, chain, offline: true);
            _thumbprints = thumbprints;
            return context;
        }
        catch (Exception fault) when (fault is CryptographicException or ArgumentException or IOException or UnauthorizedAccessException)
        {
            return new Refusal(RefusalCode.InputMalformed, $"can't serve TLS with {_certificateFile} and {_keyFile}: {fault.Message}");
        }
    }
}
