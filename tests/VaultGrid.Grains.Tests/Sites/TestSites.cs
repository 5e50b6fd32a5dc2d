using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using VaultGrid.Client.Secrets;
using VaultGrid.Grains.Sites;

namespace VaultGrid.Grains.Tests.Sites;

/// <summary>
/// Sites under one Root that call each other's relays. Site i has cluster i with the node i/1, and its silo is in this process.
/// </summary>
public sealed class TestSites : IAsyncLifetime
{
    private const int Count = 4;

    private readonly List<VaultSite> _sites = [];
    private readonly List<IncomingCalls> _incoming = [];
    private TlsIdentity? _identity;

    /// <summary>The CAs, and the people in the keys' own policies.</summary>
    internal TestGrid Admins { get; private set; } = null!;

    /// <summary>Each site's administrators.</summary>
    internal SiteAdmins Offices { get; private set; } = null!;

    /// <summary>The chain <c>local</c> of the shared sites' wallets.</summary>
    internal SiteEvm Chain { get; } = new();

    internal TlsIdentity Identity => _identity ??= Client.ToIdentity();

    /// <summary>The client that may use every key without approvals.</summary>
    internal ForgedCertificate Client { get; private set; } = null!;

    internal NodeId[] Nodes => [.. _sites.Select(site => site.Enclaves[0].Node)];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>A site by its number, from 1.</summary>
    internal VaultSite this[int site] => _sites[site - 1];

    public async ValueTask InitializeAsync()
    {
        using var loop = new LoopLease();
        await Chain.InitializeAsync();
        var settings = Chain.Settings();

        // Accounts go on polling beside all later tests.
        settings.PollInterval = TimeSpan.FromMilliseconds(250);
        await BeginAsync([.. SiteDefaults.Patient, .. settings.Named("local")]);
    }

    /// <summary>A running site's settings, for a test to change and put back.</summary>
    internal GridGrainOptions OptionsOf(int site) => this[site].Service<IOptions<GridGrainOptions>>().Value;

    /// <summary>The use of keys at a site by <see cref="Client"/>, who verifies everything.</summary>
    internal SharedKeyCaller CallerAt(int site) => new(this[site].Grid.SharedKeys, Identity, Admins.Known(), TestClock.Current);

    /// <summary>What the other sites ask of one.</summary>
    internal IncomingCalls Incoming(int site) => _incoming[site - 1];

    /// <summary>An enclave, as a site's coordinator reaches it.</summary>
    internal IEnclavePort Enclave(int from, NodeId node) => this[from].Service<OtherSites>().Enclave(this[from].Grains, node);

    /// <summary>A request that these holders, or all, generate a key with f = 1; and its first policy.</summary>
    internal async Task<(GenerateKeyRequest Request, KeyPolicy Policy)> GenerateAsync(string name, KeyKind kind, params NodeId[] holders)
    {
        holders = holders.Length > 0 ? holders : Nodes;
        var (request, policy) = this[1].GenerateShared(name, kind is KeyKind.Dise ? KeyKind.Ed25519 : kind, holders);
        policy = policy with { Permissions = [KeyGrant.For(Client.Parsed, kind.Operations())] };
        if (kind is KeyKind.Dise)
            policy = policy with { Algorithms = [], Paths = [] };
        else if (kind is KeyKind.EcdsaP256 or KeyKind.Bls)
            policy = policy with { Paths = [policy.Paths[0]] };
        return (Across(request, holders) with { Kind = kind, FirstPolicy = policy.Hash(), Devices = await DevicesAsync(holders) }, policy);
    }

    /// <summary>An administrators' request, for the clusters of these nodes or of all, with each one's policy.</summary>
    internal T Across<T>(T request, params NodeId[] nodes)
        where T : Request
    {
        var clusters = ClustersOf(nodes.Length > 0 ? nodes : Nodes);
        Hash256[] policies = [.. clusters.All.Select(cluster => Offices.PolicyOf((int)cluster.Number).Hash())];
        return request with
        {
            Cluster = clusters.All[0],
            Clusters = clusters,
            Policy = policies[0],
            Policies = ClusterPolicies.Of(policies),
        };
    }

    /// <summary>Executes a request at one site, with the approvals of the quorums of some.</summary>
    internal Task<Outcome<RequestStatus>> ExecuteAsync(int at, Request request, byte[]? document, params int[] approving)
    {
        var call = Offices.Approved(request, document, approving);
        RequestApproval[] approvals = [.. call.Approvals.Select(approval => new RequestApproval(approval.Certificate, approval.Signature))];
        return this[at].Grid.ExecuteApprovedAsync(new RequestSubmission(call.Request, document), approvals, Cancellation);
    }

    /// <summary>Has one site coordinate the making of a key.</summary>
    internal async Task<(Hash256 Key, KeyPolicy Policy)> MakeKeyAsync(string name, KeyKind kind, int at = 1, params NodeId[] holders)
    {
        var (request, policy) = await GenerateAsync(name, kind, holders);
        return ((await this[at].DoAsync(request, policy.ToUtf8())).Key!.Value, policy);
    }

    /// <summary>A request for a signature of these holders, or of all.</summary>
    internal SignRequest SignRequest(Hash256 key, KeyPolicy policy, params NodeId[] holders)
    {
        holders = holders.Length > 0 ? holders : Nodes;
        var request =
            policy.Algorithms[0] == SigningAlgorithm.EcdsaSecp256k1
                ? Admins.Sign(key, policy, null, "m/0/1")
                : this[1].SignShared(key, policy);
        return request with { Cluster = holders[0].Cluster, Clusters = ClustersOf(holders) };
    }

    internal static ClusterSet ClustersOf(IEnumerable<NodeId> nodes) =>
        ClusterSet.Of(nodes.Select(node => node.Cluster.Number).Distinct().Order());

    internal async Task<NamedDevices> DevicesAsync(IEnumerable<NodeId> nodes)
    {
        var told = await Task.WhenAll(nodes.Select(node => this[(int)node.Cluster.Number].Grid.GetNodeAsync(node, Cancellation)));
        return NamedDevices.Of(told.Select(node => node.Value.DeviceKey!.Value));
    }

    /// <summary>Leaves the sites running and honest for the next test, whose requests are dated from now.</summary>
    internal async Task CleanUpAsync()
    {
        await this.RenewIfFailedAsync();
        await HealAsync();
        Admins.Now = TestClock.Now;
    }

    /// <summary>Ends every pause and lie, and waits until all sites use each other again.</summary>
    internal async Task HealAsync()
    {
        foreach (var incoming in _incoming)
        {
            (incoming.Answer, incoming.ToEnclave.Holds) = (null, null);
            incoming.Resume();
        }

        foreach (var from in Enumerable.Range(1, _sites.Count))
        {
            foreach (var node in Nodes)
                await VaultSite.UntilAsync($"site {from} reaches {node}", async () =>
                    (await Enclave(from, node).AskAsync(new PingCall(), Cancellation)).Refusal is null
                );
        }
    }

    public async ValueTask DisposeAsync()
    {
        _incoming.ForEach(incoming => incoming.Resume());
        _incoming.Clear();
        _identity?.Dispose();
        _identity = null;
        var stops = _sites.ConvertAll(site => site.DisposeAsync().AsTask());
        _sites.Clear();
        await Task.WhenAll(stops);
        await Chain.DisposeAsync();
    }

    private async Task BeginAsync((string Key, string Value)[] settings)
    {
        Admins = new TestGrid(TestClock.Now.AddDays(-1), clusters: Count);
        Offices = new SiteAdmins(Admins, areOwn: true);
        Client = Admins.NewClient("desk");
        var relays = new SiteRelays(Count, Admins);
        _incoming.AddRange(Enumerable.Range(0, Count).Select(_ => new IncomingCalls()));
        var starts = Enumerable
            .Range(1, Count)
            .Select(site =>
                VaultSite.StartAmongAsync(site, relays, Admins, Offices, services => Attach(services, Incoming(site)), settings)
            )
            .ToList();
        try
        {
            _sites.AddRange(await Task.WhenAll(starts));
        }
        catch
        {
            foreach (var started in starts.Where(start => start.IsCompletedSuccessfully))
                await (await started).DisposeAsync();
            throw;
        }
    }

    private void Attach(IServiceCollection services, IncomingCalls incoming)
    {
        incoming.ToEnclave.Attach(services.AddSingleton<IIncomingGrainCallFilter>(incoming));
        ProxyHandler.Attach(services, Chain.Proxy);
    }
}

/// <summary>The classes that share four sites. Each test leaves them running and honest.</summary>
[CollectionDefinition(nameof(TestSites))]
public sealed class SharedSites : ICollectionFixture<TestSites>;
