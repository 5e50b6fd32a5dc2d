using System.Net;
using VaultGrid.Ceremony.Authorities;
using VaultGrid.Cli.Keys;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rights;
using VaultGrid.Model.Rules;

namespace VaultGrid.Cli.Guides;

/// <summary>How a grid's programs are started.</summary>
internal enum Deployment
{
    Systemd,
    Kubernetes,

    /// <summary>As plain processes of the user's, on one machine.</summary>
    Rehearsal,
}

/// <summary>A machine, or a whole Kubernetes.</summary>
/// <param name="Name">Also that of its silo and its relay.</param>
/// <param name="Nodes">The enclaves that it runs.</param>
/// <param name="Address">Where other silos reach it; null for a grid of one host.</param>
/// <param name="HasRelay">Whether callers come to it.</param>
internal sealed record DescribedHost(string Name, IReadOnlyList<NodeId> Nodes, IPAddress? Address, bool HasRelay);

/// <summary>What a first key has that the nodes share.</summary>
/// <param name="Faulty">How many of its holders may be malicious.</param>
/// <param name="Rules">What it may sign.</param>
internal sealed record DescribedSharing(int Faulty, PolicyRules Rules);

/// <summary>Somebody who gets a certificate.</summary>
/// <param name="Who">Their name in the guide.</param>
/// <param name="Identity">Their name in the certificate.</param>
/// <param name="Files">Their key and certificate in their own directory, without the ending.</param>
internal sealed record KeyHolder(Participant Who, CertificateIdentity Identity, string Files);

/// <summary>A grid as its owners describe it (docs/reference/grid-file.md), checked.</summary>
internal sealed record GridDescription
{
    public required string Name { get; init; }

    public required Uri Address { get; init; }

    public required Deployment Deployment { get; init; }

    public required IReadOnlyList<DescribedHost> Hosts { get; init; }

    /// <summary>The connection to PostgreSQL; null for SQLite, and on Kubernetes.</summary>
    public required string? Database { get; init; }

    /// <summary>That of the relays, which need no more than the list of silos.</summary>
    public required string? RelayDatabase { get; init; }

    /// <summary>Their names, from number 1.</summary>
    public required IReadOnlyList<string> Administrators { get; init; }

    public required int Quorum { get; init; }

    public required string Operator { get; init; }

    public required IReadOnlyDictionary<string, RightsLine> Clients { get; init; }

    /// <summary>Those of the <see cref="Clients"/> who use the console.</summary>
    public required IReadOnlyList<string> People { get; init; }

    public required DescribedWallet Wallet { get; init; }

    public required KeyId Key { get; init; }

    /// <summary>Null where every node has a copy of that key.</summary>
    public required DescribedSharing? Sharing { get; init; }

    /// <summary>The file, with its comments.</summary>
    public required byte[] Text { get; init; }

    /// <summary>The same bytes however the file was saved.</summary>
    public required byte[] Canonical { get; init; }

    public IReadOnlyList<NodeId> Nodes =>
        [.. Hosts.SelectMany(host => host.Nodes).OrderBy(node => node.Cluster.Number).ThenBy(node => node.Index)];

    public IReadOnlyList<ClusterId> Clusters => [.. Nodes.Select(node => node.Cluster).Distinct()];

    public KeyHolder OperatorKey => new(Participant.Operator, CertificateIdentity.Client(Operator).Value, Operator);

    public IEnumerable<KeyHolder> AdminKeys =>
        Administrators.Select(
            (_, place) =>
                new KeyHolder(Participant.Admin(place + 1), CertificateIdentity.Admin((uint)place + 1), Participant.Admin(place + 1).Stem)
        );

    public IEnumerable<KeyHolder> ClientKeys =>
        Clients.Keys.Select(name => new KeyHolder(
            People.Contains(name) ? Participant.Person(name) : Participant.Client(name),
            CertificateIdentity.Client(name).Value,
            name
        ));

    public IEnumerable<KeyHolder> RelayKeys =>
        from host in Hosts
        where host.HasRelay
        select new KeyHolder(Participant.Host(host.Name), CertificateIdentity.Relay(host.Name).Value, $"{host.Name}/relay");

    /// <summary>The names in the relays' certificates.</summary>
    public ServerNames ServerNames
    {
        get
        {
            string[] inside = Deployment == Deployment.Kubernetes ? ["relay.vaultgrid-relays.svc", "localhost"] : [];
            return IPAddress.TryParse(Address.IdnHost, out var address)
                ? new([.. inside], [address])
                : new([.. inside.Prepend(Address.IdnHost).Distinct()], []);
        }
    }

    /// <summary>The first rights: the operator may do everything, and each client what is described.</summary>
    public IReadOnlyList<RightsLine> Rights => [.. GridRights.Founding(OperatorKey.Identity, Clusters[0]).Lines, .. Clients.Values];

    /// <summary>The administrators' first policy, for their keys in the order of their numbers.</summary>
    public KeyPolicy FirstAdmins(IReadOnlyList<CertificateKey> keys)
    {
        var admins = AdminKeys.Zip(keys, Administrators).OrderBy(admin => admin.First.Identity.Uri, StringComparer.Ordinal).ToList();
        return PolicyInputs.FirstAdmins(
            Quorum,
            [.. admins.Select(admin => new PolicyAdmin(admin.First.Identity.Uri, admin.Second.Hash))],
            [.. admins.Select(admin => new AdminName(admin.First.Identity.Uri, admin.Third))]
        );
    }
}
