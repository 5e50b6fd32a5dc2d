using VaultGrid.Cli.Keys;
using VaultGrid.Client;

namespace VaultGrid.Cli.Doctor;

/// <summary>What one site answered to the questions that several checks share. Each answer may be a refusal.</summary>
internal sealed class SiteSurvey
{
    public required Invocation Run { get; init; }

    public required IVaultGrid Grid { get; init; }

    /// <summary>The client's pins as its file has them.</summary>
    public required Outcome<PinSet>? Pins { get; init; }

    /// <summary>Works on a copy of the pins, so that a check changes nothing. Null without usable pins.</summary>
    public required GridVerifier? Verifier { get; init; }

    public required GridStatus Status { get; init; }

    public required Outcome<RightsStatus> Rights { get; init; }

    public required IReadOnlyList<ClusterSurvey> Clusters { get; init; }

    /// <summary>Those that are in use.</summary>
    public required Outcome<List<SharedKeyStatus>> SharedKeys { get; init; }

    /// <summary>The hashes of all that it lists, deleted ones too.</summary>
    public required IReadOnlyList<Hash256> SharedHashes { get; init; }

    /// <summary>What each key can lose, and how it is backed up.</summary>
    public required Outcome<List<KeySafetyStatus>> Safety { get; init; }

    /// <summary>Those that have Domains.</summary>
    public required Outcome<List<ChainStatus>> Lineages { get; init; }

    /// <summary>This machine's time before it asked for <see cref="Hosts"/>.</summary>
    public required DateTimeOffset HostsAsked { get; init; }

    public required Outcome<GridHosts> Hosts { get; init; }

    public required DateTimeOffset HostsAnswered { get; init; }

    /// <summary>What the grid's own checks found.</summary>
    public required Outcome<GridChecks> Checks { get; init; }

    /// <summary>The administrators who can't approve any more.</summary>
    public required Outcome<Page<RevokedAdmin>> RevokedAdmins { get; init; }

    /// <summary>All sites that answered, this one too: a key's holders may be at any of them.</summary>
    public IReadOnlyList<SiteSurvey> All { get; set; } = [];

    /// <summary>Why the listings may be incomplete; null if the caller sees everything.</summary>
    public Finding? Blindness =>
        Rights.Is(out var rights, out var refusal) ? (rights is { Document: null, State: not "open" } ? Finding.Hidden : null)
        : refusal.Code == RefusalCode.ResourceUnknown ? null
        : Finding.Unchecked("the rights", refusal);

    private HashSet<Hash256> Missing =>
        field ??= Safety.Is(out var keys, out _) ? [.. keys.Where(key => key.State == KeySafetyStates.Missing).Select(key => key.Key)] : [];

    public static string NameOf(SharedKeyStatus key) => $"key {key.KeyId}";

    public static async Task<Outcome<SiteSurvey>> TakeAsync(Invocation run, IVaultGrid grid, Outcome<PinSet>? pins)
    {
        if (!(await grid.GetGridAsync(run.Cancellation)).Is(out var status, out var refusal))
            return refusal;
        var verifier = pins is { Refusal: null } usable
            ? new GridVerifier(grid, new GridPins(usable.Value), run.GridAuthorities, run.Time)
            : null;
        var clusters = new List<ClusterSurvey>();
        foreach (var line in status.Clusters)
            clusters.Add(await ClusterSurvey.TakeAsync(grid, verifier, line.Cluster, run.Cancellation));
        var shared = await Listing.AllAsync(page => grid.SharedKeys.ListAsync(page, run.Cancellation), new SharedKeyQuery());
        return new SiteSurvey
        {
            Run = run,
            Grid = grid,
            Pins = pins,
            Verifier = verifier,
            Status = status,
            Clusters = clusters,
            Rights = await grid.GetRightsAsync(run.Cancellation),
            SharedKeys = shared.Then<List<SharedKeyStatus>>(keys => keys.FindAll(key => key.State == "in-use")),
            SharedHashes = shared.Is(out var all, out _) ? all.ConvertAll(key => key.Key) : [],
            Safety = await KeySafetyText.AskAsync(grid, run.Cancellation),
            Lineages = await LineagesAsync(grid.Trusts, run.Cancellation),
            HostsAsked = run.Time.GetUtcNow(),
            Hosts = await grid.GetHostsAsync(run.Cancellation),
            HostsAnswered = run.Time.GetUtcNow(),
            RevokedAdmins = await grid.ListRevokedAdminsAsync(run.Cancellation),
            Checks = await grid.GetChecksAsync(run.Cancellation),
        };
    }

    public bool Has(ClusterId cluster) => Clusters.Any(own => own.Id == cluster);

    public IEnumerable<Finding> FindingsOf(string check) =>
        Finding.Of("the grid", Checks, checks => checks.Findings.Where(found => found.Check == check).Select(Finding.Of));

    public IEnumerable<Finding> EachSharedKey(Func<SharedKeyStatus, IEnumerable<Finding>> judge) =>
        Finding.Of("shared keys", SharedKeys, keys => keys.SelectMany(judge));

    /// <summary>Judges the policy of each key, of every custody.</summary>
    public IEnumerable<Finding> EachKeyPolicy(Func<string, KeyPolicy, IEnumerable<Finding>> judge)
    {
        return
        [
            .. Clusters.SelectMany(cluster => cluster.EachKey(key => Judge(ClusterSurvey.NameOf(key), key.PolicyDocument))),
            .. EachSharedKey(key => Judge(NameOf(key), key.PolicyDocument)),
        ];

        IEnumerable<Finding> Judge(string subject, ReadOnlyMemory<byte> document) =>
            Finding.Of(subject, KeyPolicy.Parse(document.Span), policy => judge(subject, policy));
    }

    /// <summary>Judges the safety of each key, of every custody.</summary>
    public IEnumerable<Finding> EachKeySafety(Func<string, KeySafetyStatus, Finding?> judge) =>
        Finding.Of("the keys", Safety, keys => keys.Select(key => judge($"key {key.Name}", key)).OfType<Finding>());

    /// <summary>True for a key that too few nodes hold.</summary>
    public bool IsMissing(Hash256 key) => Missing.Contains(key);

    public IEnumerable<Finding> EachLineage(Func<string, ChainStatus, Finding> judge) =>
        Finding.Of("lineages", Lineages, lineages => lineages.Select(lineage => judge($"lineage {lineage.Chain}", lineage)));

    /// <summary>Judges each silo that told of its machine, and reports the others.</summary>
    public IEnumerable<Finding> EachSilo(Func<string, HostStatus, Finding> judge) => EachHost("silo", hosts => hosts.Silos, judge);

    /// <summary>The same for each node.</summary>
    public IEnumerable<Finding> EachNode(Func<string, HostStatus, Finding> judge) => EachHost("node", hosts => hosts.Nodes, judge);

    private IEnumerable<Finding> EachHost(
        string kind,
        Func<GridHosts, IEnumerable<HostStatus>> pick,
        Func<string, HostStatus, Finding> judge
    ) =>
        Finding.Of("the grid", Hosts, hosts =>
            from host in pick(hosts)
            let subject = $"{kind} {host.Name}"
            select host.Problem is { } problem ? Finding.Unchecked(subject, problem) : judge(subject, host)
        );

    private static async Task<Outcome<List<ChainStatus>>> LineagesAsync(ITrustGrid grid, CancellationToken cancellation)
    {
        var listed = await Listing.AllAsync(page => grid.ListTrustsAsync(page, cancellation), new TrustQuery { State = "signed" });
        if (!listed.Is(out var trusts, out var refusal))
            return refusal;
        var lineages = new List<ChainStatus>();
        foreach (var id in trusts.Select(trust => trust.Chain).Distinct())
        {
            if (!(await grid.GetChainAsync(id, cancellation)).Is(out var lineage, out refusal))
                return refusal;
            lineages.Add(lineage);
        }

        return lineages.FindAll(lineage => lineage.Domains > 0);
    }
}
