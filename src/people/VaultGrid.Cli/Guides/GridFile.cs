using System.Data.Common;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Policies;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Rights;

namespace VaultGrid.Cli.Guides;

/// <summary>Reads <c>grid.json</c>. Its values end up in certificates, configurations and scripts, so each has a narrow form.</summary>
internal static partial class GridFile
{
    private const int Limit = 64 * 1024;

    private static readonly JsonSerializerOptions Format = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        UnmappedMemberHandling = JsonUnmappedMemberHandling.Disallow,
        AllowDuplicateProperties = false,
        AllowTrailingCommas = true,
        ReadCommentHandling = JsonCommentHandling.Skip,
    };

    public static GridDescription Read(string path)
    {
        if (!File.Exists(path))
            throw CommandEndedException.Usage(
                $"there is no file {path}",
                "describe the grid in it: docs/operate/first-day.md has an example"
            );
        var text = InputFile.Utf8(path, Limit);
        var written = Parse(text);
        var deployment = written.Deployment switch
        {
            "systemd" => Deployment.Systemd,
            "kubernetes" => Deployment.Kubernetes,
            "rehearsal" => Deployment.Rehearsal,
            _ => throw Wrong("deployment", "is systemd, kubernetes or rehearsal"),
        };
        var description = new GridDescription
        {
            Name = OrganisationOf(written.Name),
            Address = AddressOf(written.Address),
            Deployment = deployment,
            Hosts = [.. (written.Hosts ?? []).Select(host => HostOf(host.Key, host.Value))],
            Database = DatabaseOf("database", written.Database),
            RelayDatabase = DatabaseOf("relayDatabase", written.RelayDatabase) ?? written.Database,
            Administrators = [.. (written.Administrators ?? []).Select(AdministratorName)],
            Quorum = written.Quorum,
            Operator = ClientName("operator", written.Operator ?? "ops"),
            Clients = ClientsOf(written),
            People = [.. (written.People ?? []).Keys],
            Wallet = WalletMembers.Read(written),
            Key = KeyId.TryParse(written.Key ?? "treasury", out var key) ? key : throw Wrong("key", "is a name of a-z, 0-9 and '-'"),
            Sharing = SharingOf(written),
            Text = text,
            Canonical = JsonSerializer.SerializeToUtf8Bytes(written, Format),
        };
        CheckPeople(description);
        CheckHosts(description);
        CheckTrial(description);
        return description;
    }

    public static CommandEndedException Wrong(string what) =>
        CommandEndedException.Usage($"grid.json: {what}", "docs/reference/grid-file.md describes the file");

    public static CommandEndedException Wrong(string member, string what) => Wrong($"'{member}' {what}");

    private static Written Parse(byte[] utf8)
    {
        try
        {
            return JsonSerializer.Deserialize<Written>(utf8, Format) ?? throw Wrong("hosts", "is missing");
        }
        catch (JsonException fault)
        {
            throw fault.InnerException is JsonException syntax
                ? Wrong($"it is not JSON: {JsonFault.Describe(utf8, syntax)}")
                : Wrong($"{fault.Path} in line {fault.LineNumber + 1} is unknown, repeated, or not of the expected type");
        }
    }

    private static DescribedSharing? SharingOf(Written written) =>
        written switch
        {
            { Custody: null or "copied", Rules: null, Faulty: null, Accounts: null } => null,
            { Custody: null or "copied" } => throw Wrong("custody", "is shared where the key has 'rules', 'faulty' or 'accounts'"),
            { Custody: not "shared" } => throw Wrong("custody", "is shared or copied"),
            { Rules: null or [] } => throw Wrong("rules", "is missing: [\"permit transfer\"] allows any payment that the quorum approves"),
            { Rules: var lines } when lines.Any(line => line is null || line.Any(char.IsControl)) => throw Wrong(
                "rules",
                "has one line of a file of rules in each text"
            ),
            { Rules: var lines } => new(written.Faulty ?? 1, RuleFile.Parse(string.Join('\n', lines), "grid.json: 'rules'")),
        };

    private static void CheckPeople(GridDescription grid)
    {
        if (grid.Quorum < 2 || grid.Quorum >= grid.Administrators.Count)
            throw Wrong(
                "quorum",
                "is at least 2, or a key can't be backed up; and less than the administrators, or losing one loses the keys"
            );
        if (grid.Clients.ContainsKey(grid.Operator))
            throw Wrong(grid.People.Contains(grid.Operator) ? "people" : "clients", $"has '{grid.Operator}', which is the operator");
        if (grid.Administrators.Distinct(StringComparer.OrdinalIgnoreCase).Count() < grid.Administrators.Count)
            throw Wrong("administrators", "has one name twice");
    }

    private static void CheckTrial(GridDescription grid)
    {
        if (grid.Wallet.Trial is not { } trial)
            return;
        var permits = grid.Sharing!.Rules.Rules.Where(rule => !rule.Forbids).ToList();
        if (!permits.Exists(rule => rule.Callers.Contains(trial.Sweeper) && MayPayItself(rule)))
            throw Wrong("rules", $"has no permit by which '{trial.Sweeper}' sweeps: docs/build/deposits.md shows one");
        if (!permits.Exists(rule => rule.Callers.IsEmpty))
            throw Wrong("rules", "has no permit for the trial's payment, which administrators approve: add \"permit transfer\"");

        // A new key's addresses can be in no list.
        static bool MayPayItself(Model.Rules.PolicyRule rule) =>
            rule.Beneficiaries.IsEmpty || !rule.PayeePaths.IsEmpty || rule.Beneficiaries.Contains("self");
    }

    private static void CheckHosts(GridDescription grid)
    {
        if (grid.Nodes.Count == 0 || grid.Nodes.Distinct().Count() < grid.Nodes.Count)
            throw Wrong("hosts", "lists at least one node, and each node once");
        if (grid.Nodes.CountBy(node => node.Cluster).Any(cluster => cluster.Value > MembershipRecord.NodeLimit))
            throw Wrong("hosts", $"lists at most {MembershipRecord.NodeLimit} nodes of a cluster");
        if (!grid.Hosts.Any(host => host.HasRelay) || grid.Hosts.Any(host => host is { HasRelay: false, Nodes.Count: 0 }))
            throw Wrong("hosts", "has at least one relay, and no host without nodes or a relay");
        if (grid.Deployment != Deployment.Systemd && (grid.Hosts.Count > 1 || grid.Database is not null))
            throw Wrong(
                "deployment",
                "is systemd where there are several hosts, or a database: a rehearsal uses SQLite, "
                    + "and on Kubernetes the chart's values name the database"
            );
        if (grid.Hosts.Count > 1 && (grid.Database is null || grid.Hosts.Any(host => host is { Address: null, Nodes.Count: > 0 })))
            throw Wrong("several hosts need a 'database', and each one with nodes an 'address'");
        if (grid is { Database: null, RelayDatabase: not null })
            throw Wrong("relayDatabase", "needs 'database'");
        if (grid.Deployment == Deployment.Kubernetes && !IsAsTheChartNumbers(grid))
            throw Wrong("hosts", "must suit the chart: clusters with consecutive numbers, each with the nodes 1 to n");
    }

    private static bool IsAsTheChartNumbers(GridDescription grid) =>
        grid.Clusters[^1].Number - grid.Clusters[0].Number + 1 == grid.Clusters.Count
        && grid.Nodes.Max(node => (long)node.Index) * grid.Clusters.Count == grid.Nodes.Count;

    private static DescribedHost HostOf(string name, WrittenHost? host)
    {
        if (CertificateIdentity.Relay(name).Refusal is not null || name[0] == '-' || host is null)
            throw Wrong("hosts", "maps names of a-z, 0-9 and '-' to their nodes");
        var nodes = (host.Nodes ?? []).Select(text =>
            NodeId.TryParse(text, out var node) ? node : throw Wrong($"hosts.{name}.nodes", "lists nodes as cluster/node, such as 1/2")
        );
        IPAddress? address = null;
        return host.Address is null || IPAddress.TryParse(host.Address, out address)
            ? new DescribedHost(name, [.. nodes], address, host.Relay)
            : throw Wrong($"hosts.{name}.address", "is an IP address");
    }

    private static Uri AddressOf(string? text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var address)
        && address is { Scheme: "https", UserInfo: "", PathAndQuery: "/", Fragment: "", Port: > 0, HostNameType: not UriHostNameType.Basic }
            ? address
            : throw Wrong("address", "is where callers reach the grid, such as https://vault.example:8443");

    private static string? DatabaseOf(string member, string? connection) =>
        connection is null ? null
        : Password().IsMatch(connection)
            ? throw Wrong(member, "has a password, and this file is passed around: name a file on the hosts with Passfile=")
        : NamesAHost(connection) ? connection
        : throw Wrong(member, "is a connection string, such as Host=db.internal;Database=vaultgrid;Username=vaultgrid");

    // A URL, or words with spaces as psql takes them, would pass as one long keyword or value. This file takes neither.
    private static bool NamesAHost(string connection)
    {
        try
        {
            var parts = new DbConnectionStringBuilder { ConnectionString = connection };
            return (parts.TryGetValue("Host", out var host) || parts.TryGetValue("Server", out host))
                && host is string name
                && !name.Contains('=', StringComparison.Ordinal)
                && !name.Contains("://", StringComparison.Ordinal);
        }
        catch (ArgumentException)
        {
            return false;
        }
    }

    private static string OrganisationOf(string? name) =>
        string.IsNullOrWhiteSpace(name) ? throw Wrong("name", "is missing or empty")
        : Organisation().IsMatch(name) ? name
        : throw Wrong("name", "has at most 64 letters, digits, spaces and signs, on one line");

    private static Dictionary<string, RightsLine> ClientsOf(Written written)
    {
        var clients = new Dictionary<string, RightsLine>();
        foreach (var (name, rights) in written.Clients ?? [])
            clients.Add(ClientName("clients", name), Grant("clients", name, rights));
        foreach (var (name, rights) in written.People ?? [])
        {
            if (!clients.TryAdd(ClientName("people", name), Grant("people", name, rights)))
                throw Wrong("people", $"has '{name}', which is one of the 'clients'");
        }

        return clients;
    }

    private static RightsLine Grant(string member, string client, string? rights) =>
        rights?.Split(" on ", 2) is [var roles, var scope]
            ? RightsLine.Understand($"grant {roles} to client/{client} on {scope}").OrEnd($"grid.json: '{member}.{client}'")
            : throw Wrong($"{member}.{client}", "says what the client may do, such as 'requester on cluster 1'");

    // A client's certificate is NAME.pem, beside the bundle.
    private static string ClientName(string member, string name) =>
        CertificateIdentity.Client(name).Refusal is null && name != "authorities"
            ? name
            : throw Wrong(member, "takes names of a-z, 0-9 and '-', other than 'authorities'");

    private static string AdministratorName(string? name) =>
        string.IsNullOrEmpty(name) ? throw Wrong("administrators", "is missing or empty")
        : PersonNames.Fault(name) is { } fault ? throw Wrong($"'administrators': {fault}")
        : name;

    // As a keyword, or behind the user's name in a URL.
    [GeneratedRegex(@"(password|\bpwd|\bpsw)\s*=|://[^/@:]*:.*@", RegexOptions.IgnoreCase)]
    private static partial Regex Password();

    // X.509 has 64 characters for it. People compare it on their screens, so nothing in it is invisible.
    [GeneratedRegex(@"^[\p{L}\p{M}\p{N}\p{P}\p{S} ]{1,64}\z")]
    private static partial Regex Organisation();

    internal sealed record Written(
        string? Name,
        string? Address,
        string? Deployment,
        OrderedDictionary<string, WrittenHost?>? Hosts,
        string? Database,
        string? RelayDatabase,
        string?[]? Administrators,
        int Quorum,
        string? Operator,
        OrderedDictionary<string, string?>? Clients,
        string? Key,
        // Left out where they are missing, so that a description without them has one fingerprint for programs of every release.
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Custody,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? Faulty,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string?[]? Rules,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] OrderedDictionary<string, string?>? People,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] OrderedDictionary<string, JsonObject?>? Chains,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
            OrderedDictionary<string, WalletMembers.WrittenAccount?>? Accounts,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] WalletMembers.WrittenTrial? Trial
    );

    internal sealed record WrittenHost(string?[]? Nodes, string? Address, bool Relay = true);
}
