using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Model.Certificates;
using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests;

/// <summary>The relays of some sites, by their clusters from 1. Each silo serves its relay over TLS, except on the loop.</summary>
internal sealed class SiteRelays(int count, TestGrid admins)
{
    private readonly int[] _ports = Loop.IsOn ? [] : [.. Enumerable.Range(0, count).Select(_ => FreePort.Take())];

    private readonly SimulatedRelay[] _simulated = LoopLease.World is { } world
        ? [.. Enumerable.Range(1, count).Select(cluster => new SimulatedRelay(world, NameOf(cluster), new ClusterId((uint)cluster)))]
        : [];

    /// <summary>Null off the loop.</summary>
    public SimulatedRelay? SimulatedAt(int cluster) => _simulated.ElementAtOrDefault(cluster - 1);

    /// <summary>What a silo needs off the loop. The relay's files are written into the directory.</summary>
    public Dictionary<string, string?> SettingsOf(int cluster, string directory) => Loop.IsOn ? [] : TlsSettings(cluster, directory);

    /// <summary>What a silo needs on the loop to call the other sites.</summary>
    public void Attach(IServiceCollection services, int cluster)
    {
        if (SimulatedAt(cluster) is { } own)
            JoinedSites.Attach(services, own, _simulated);
    }

    public VaultGridClient Connect(int cluster, TlsIdentity identity)
    {
        if (SimulatedAt(cluster) is { } relay)
            return relay.Connect(identity.Certificate.Identity, TestClock.Current);
        var options = new VaultGridClientOptions { Address = new Uri(AddressOf(cluster)), Timeout = Wait.UsualPatience };
        return VaultGridClient.Create(options, identity, admins.Known(), TestClock.Current).Value;
    }

    /// <summary>A caller without the SDK. Only off the loop.</summary>
    public HttpClient ConnectPlainly(int cluster, TlsIdentity identity)
    {
        var handler = new SocketsHttpHandler { UseProxy = false };
        handler.SslOptions.ClientCertificateContext = identity.Context;
        handler.SslOptions.CertificateChainPolicy = new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            CustomTrustStore = { X509CertificateLoader.LoadCertificate(admins.Root.Der) },
            RevocationMode = X509RevocationMode.NoCheck,
        };
        return new HttpClient(handler) { BaseAddress = new Uri(AddressOf(cluster)) };
    }

    // Sites are called a, b, c and so on.
    private static string NameOf(int cluster) => ((char)('a' + cluster - 1)).ToString();

    private string AddressOf(int cluster) => $"https://localhost:{_ports[cluster - 1]}";

    private Dictionary<string, string?> TlsSettings(int cluster, string directory)
    {
        var relay = admins.Leaf(admins.RelayCa, CertificateIdentity.Relay(NameOf(cluster)).Value);
        relay.DnsNames = ["localhost"];
        var settings = new Dictionary<string, string?>
        {
            ["VaultGrid:Health:Port"] = null,
            ["VaultGrid:Relay:Port"] = _ports[cluster - 1].ToString(CultureInfo.InvariantCulture),
            ["VaultGrid:Relay:CertificateFile"] = Written("relay.pem", Certificate(relay) + Certificate(admins.RelayCa)),
            ["VaultGrid:Relay:KeyFile"] = Written("relay.key", relay.Key.ExportPkcs8PrivateKeyPem()),
            ["VaultGrid:Relay:RootFile"] = Written("root.pem", Certificate(admins.Root)),
            ["VaultGrid:Relay:AuthoritiesFile"] = Written("authorities.pem", VaultSite.Pem(admins.Bundle()).Pem),
        };
        foreach (var (place, other) in Enumerable.Range(1, count).Except([cluster]).Index())
        {
            var remote = $"VaultGrid:Relay:Remotes:{place}";
            settings[$"{remote}:Name"] = NameOf(other);
            settings[$"{remote}:Clusters:0"] = other.ToString(CultureInfo.InvariantCulture);
            settings[$"{remote}:Address"] = AddressOf(other);
            settings[$"{remote}:Relays:0"] = $"vaultgrid://relay/{NameOf(other)}";
        }

        return settings;

        static string Certificate(ForgedCertificate certificate) => PemEncoding.WriteString("CERTIFICATE", certificate.Der) + "\n";

        string Written(string name, string text)
        {
            var path = Path.Combine(directory, name);
            File.WriteAllText(path, text);
            File.SetUnixFileMode(path, UnixFileMode.UserRead | UnixFileMode.UserWrite);
            return path;
        }
    }
}
