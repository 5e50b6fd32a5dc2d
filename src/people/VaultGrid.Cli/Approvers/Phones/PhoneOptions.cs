using System.Net;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using VaultGrid.Cli.Files;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Approvers;

/// <summary>The options that make the approver a host for phones.</summary>
internal sealed class PhoneOptions : OptionGroup
{
    private readonly Option<string?> _origin = Inputs.Optional(
        "--origin URL",
        "Serve phones at this address and port, such as https://approve.example.org:8450"
    );
    private readonly Option<string[]> _people = Inputs.Repeated(
        "--for FILE",
        "Certificate of an administrator whose phones the console serves; may be given again"
    );
    private readonly Option<string?> _certificate = Inputs.Optional(
        "--tls-cert FILE",
        "A certificate for --origin that phones trust, with its CAs, in PEM"
    );
    private readonly Option<string?> _key = Inputs.Optional("--tls-key FILE", "That certificate's unencrypted key");
    private readonly Option<string?> _interface = Inputs.Optional(
        "--listen IP",
        "Where the console listens for phones [default: on all addresses]"
    );

    /// <summary>The origin of an address. People paste that of a whole page.</summary>
    public static string ReadOrigin(string address) =>
        Uri.TryCreate(address, UriKind.Absolute, out var uri)
        && uri.Scheme == Uri.UriSchemeHttps
        && $"https://{uri.Authority}" is var origin
        && Passkey.IsOrigin(origin)
            ? origin
            : throw CommandEndedException.Usage(
                "the address for phones is https://NAME or https://NAME:PORT",
                "browsers offer no passkeys at an IP address"
            );

    public bool AreGiven(Invocation run) => Symbols.OfType<Option>().Any(run.IsGiven);

    public PhoneDoor Open(Invocation run, int? port)
    {
        var origin = ReadOrigin(run.Need(_origin, "passkeys count at one address"));
        var uri = new Uri(origin);
        return new PhoneDoor(run, origin, ReadPeople(run))
        {
            Certificate = ReadCertificate(run, uri.Host),
            Interface = ReadInterface(run),
            Port = port ?? uri.Port,
        };
    }

    private List<RoleCertificate> ReadPeople(Invocation run)
    {
        var people = run.Get(_people).Select(CertificateFile.Read).ToList();
        return people.Count > 0 && people.TrueForAll(person => person.Role == CertificateRole.Admin)
            ? people
            : throw CommandEndedException.Usage("give --for with the certificate of each administrator whose phones this host serves");
    }

    private IPAddress? ReadInterface(Invocation run)
    {
        if (run.Get(_interface) is not { } text)
            return null;
        return IPAddress.TryParse(text, out var address)
            ? address
            : throw CommandEndedException.Usage("--listen is an IP address; --port has the port");
    }

    private SslStreamCertificateContext ReadCertificate(Invocation run, string host)
    {
        var path = run.Need(_certificate, "phones offer passkeys only over TLS");
        try
        {
            var leaf = X509Certificate2.CreateFromPemFile(path, run.Need(_key, "it belongs to --tls-cert"));
            if (!leaf.MatchesHostname(host))
                throw CommandEndedException.Usage(
                    $"{path} is no certificate for {host}",
                    "phones would refuse it: correct --origin or --tls-cert"
                );
            var chain = new X509Certificate2Collection();
            chain.ImportFromPemFile(path);
            return SslStreamCertificateContext.Create(leaf, chain, offline: true);
        }
        catch (Exception fault) when (fault is CryptographicException or ArgumentException)
        {
            throw CommandEndedException.Usage(
                $"can't serve TLS with {path}: {fault.Message}",
                "--tls-cert and --tls-key are PEM, and the key is unencrypted"
            );
        }
    }
}
