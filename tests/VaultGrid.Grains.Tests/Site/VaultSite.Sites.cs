using System.Globalization;
using System.Security.Cryptography;
using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Tests;

/// <content>One of several sites under a Root: a cluster of one node, and a silo that serves its relay.</content>
internal sealed partial class VaultSite
{
    /// <summary>Null for a grid that is alone.</summary>
    private SiteAdmins? Offices { get; init; }

    /// <summary>The name of the site that has a cluster: a, b, c and so on.</summary>
    public static string NameOf(int cluster) => ((char)('a' + cluster - 1)).ToString();

    /// <summary>Starts the site of one cluster, up to its membership record.</summary>
    /// <param name="cluster">The site's number, from 1.</param>
    /// <param name="ports">The port of every site's relay.</param>
    /// <param name="admins">The CAs.</param>
    /// <param name="offices">Every site's administrators.</param>
    /// <param name="configure">Adds to the silo's services.</param>
    /// <param name="more">More settings.</param>
    public static async Task<VaultSite> StartAmongAsync(
        int cluster,
        IReadOnlyList<int> ports,
        TestGrid admins,
        SiteAdmins offices,
        Action<IServiceCollection> configure,
        IEnumerable<(string Key, string Value)> more
    )
    {
        var directory = Directory.CreateTempSubdirectory("vgs-");
        var settings = RelaySettings(cluster, ports, admins, directory.FullName);
        foreach (var (key, value) in more)
            settings[key] = value;
        var node = new NodeId(new ClusterId((uint)cluster), 1);
        var site = new VaultSite(directory, [new EnclaveProcess(directory.FullName, node)], settings)
        {
            Admins = admins,
            Offices = offices,
            Configure = configure,
        };
        await OrDisposeAsync(site, async () =>
        {
            await site.StartAllAsync();
            await site.CertifyAllAsync();
            var members = TestGrid.Membership([1], cluster: node.Cluster.Number);
            var request = admins.ChangeMembership(members, cluster: node.Cluster.Number) with { Policy = offices.PolicyOf(cluster).Hash() };
            (await site.ExecuteAsync(request, members.ToUtf8())).EnsureDone();
        });
        return site;
    }

    private KeyPolicy AdminPolicyOf(ClusterId cluster) => Offices?.PolicyOf((int)cluster.Number) ?? Admins.AdminPolicy;

    private static Dictionary<string, string?> RelaySettings(int cluster, IReadOnlyList<int> ports, TestGrid admins, string directory)
    {
        var relay = admins.Leaf(admins.RelayCa, CertificateIdentity.Relay(NameOf(cluster)).Value);
        relay.DnsNames = ["localhost"];
        var settings = new Dictionary<string, string?>
        {
            ["VaultGrid:Health:Port"] = null,
            ["VaultGrid:Relay:Port"] = ports[cluster - 1].ToString(CultureInfo.InvariantCulture),
            ["VaultGrid:Relay:CertificateFile"] = Written("relay.pem", Certificate(relay) + Certificate(admins.RelayCa)),
            ["VaultGrid:Relay:KeyFile"] = Written("relay.key", relay.Key.ExportPkcs8PrivateKeyPem()),
            ["VaultGrid:Relay:RootFile"] = Written("root.pem", Certificate(admins.Root)),
            ["VaultGrid:Relay:AuthoritiesFile"] = Written("authorities.pem", Pem(admins.Bundle()).Pem),
        };
        foreach (var (place, other) in Enumerable.Range(1, ports.Count).Except([cluster]).Index())
        {
            var remote = $"VaultGrid:Relay:Remotes:{place}";
            settings[$"{remote}:Name"] = NameOf(other);
            settings[$"{remote}:Clusters:0"] = other.ToString(CultureInfo.InvariantCulture);
            settings[$"{remote}:Address"] = $"https://localhost:{ports[other - 1]}";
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
