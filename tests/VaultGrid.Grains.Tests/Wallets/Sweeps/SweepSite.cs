using VaultGrid.Model.Rules;
using VaultGrid.Simulation;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>A silo with its relay, two clusters and both chains. Off the loop it has PostgreSQL, and its client calls over TLS.</summary>
public sealed class SweepSite : IAsyncLifetime
{
    public const string ChainName = "local";

    // One client calls for all tests.
    private static readonly (string, string)[] OffLoop =
    [
        VaultSite.OnPostgres,
        ("VaultGrid:Relay:Limits:RequestsPerSecondPerCaller", "1000000"),
        ("VaultGrid:Relay:Limits:BurstPerCaller", "1000000"),
    ];

    private readonly List<string> _rights = [];
    private SiteRelays _relays = null!;
    private int _keys;

    public SiteEvm Chain { get; } = new();

    public SiteBitcoin Bitcoin { get; } = new();

    /// <summary>The chain's token, which only the keys' rules name.</summary>
    public VaultGrid.Chain.Asset Gold => Chain.Usdc with { Symbol = "GOLD" };

    /// <summary>The client <c>local</c>, which has all rights.</summary>
    public TlsIdentity Identity { get; private set; } = null!;

    public VaultGridClient Client { get; private set; } = null!;

    public IWallet Wallet => Client.Wallet;

    internal VaultSite Grid { get; private set; } = null!;

    internal static ClusterSet Clusters { get; } = ClusterSet.Of(1, 2);

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    public async ValueTask InitializeAsync()
    {
        using var loop = new LoopLease();
        await Bitcoin.InitializeAsync();
        await Chain.InitializeAsync();
        var (evm, bitcoin) = (Chain.Settings(), Bitcoin.Settings());
        evm.PollInterval = bitcoin.PollInterval = TimeSpan.FromMilliseconds(250);
        (Grid, _relays) = await VaultSite.StartWithRelayAsync(
            clusters: 2,
            nodes: 2,
            services => ProxyHandler.Attach(services, Chain.Proxy, Bitcoin.Proxy),
            [.. Loop.IsOn ? [] : OffLoop, .. SiteDefaults.Patient, .. evm.Named(ChainName), .. bitcoin.Named("regtest")]
        );
        Identity = Grid.Admins.NewClient("local").ToIdentity();
        Client = Connect(Identity);
        _rights.Clear();
        await GrantAsync("all to client/local on grid");
    }

    public VaultGridClient Connect(TlsIdentity identity) => _relays.Connect(1, identity);

    public HttpClient ConnectPlainly() => _relays.ConnectPlainly(1, Identity);

    /// <summary>Adds a right to those in force.</summary>
    public Task GrantAsync(string right)
    {
        _rights.Add($"grant {right}");
        return Grid.ChangeRightsAsync([.. _rights]);
    }

    public GridPins NewPins() => new(PinSet.Of(Grid.Admins.AdminPolicy.Hash()));

    public GridVerifier NewVerifier(GridPins? pins = null) => new(Client, pins ?? NewPins(), Grid.Admins.Known(), TestClock.Current);

    /// <summary>Has pins on the loop, since a sweeper takes its clock from their verifier.</summary>
    public Task<Outcome<Sweeper>> OpenSweeperAsync(string account) =>
        Loop.IsOn
            ? Sweeper.OpenAsync(Client, Identity, account, NewVerifier(), Cancellation)
            : Sweeper.OpenAsync(Client, Identity, account, Cancellation);

    public async Task SynchroniseAsync(ClusterId cluster) =>
        Assert.All((await Client.SynchroniseAsync(cluster, Cancellation)).Value.Nodes, node => Assert.Null(node.Refusal));

    /// <summary>
    /// A new key, on which the grid's client may call within these rules. In them <c>'</c> is dropped for keys of several holders.
    /// </summary>
    public Task<KeyId> MakeKeyAsync(KeyCustody custody, params string[] rules) =>
        MakeKeyAsync(custody, PolicyOf(custody, rules.Select(rule => $"{rule} by {Identity.Certificate.Identity.Name}")));

    /// <summary>The first policy of a key for both chains, which lists the grid's client.</summary>
    public KeyPolicy PolicyOf(KeyCustody custody, IEnumerable<string> rules)
    {
        string[] paths = ["m/44'/60'/*'/0/*", "m/84'/1'/0'/*/*"];
        PolicyToken[] tokens =
        [
            new("eip155:31337", "coin", "ETH", 18),
            new("eip155:31337", Gold.Contract!.Value.ToString(), "GOLD", 6),
            new("bitcoin:regtest", "coin", "BTC", 8),
        ];
        var written = rules.Select(rule => PolicyRule.Understand(PathsOf(custody, rule)).Value);
        return Grid.Admins.KeyPolicy($"swept-{++_keys}") with
        {
            Algorithms = [SigningAlgorithm.EthereumTransaction, SigningAlgorithm.BitcoinTransaction],
            Paths =
            [
                .. paths.Select(path => PathPattern.TryParse(PathsOf(custody, path), out var one) ? one : throw new FormatException(path)),
            ],
            Permissions = [KeyGrant.For(Identity.Certificate, KeyOperations.Sign)],
            Rules = PolicyRules
                .Create(written, tokens, [], [ApproverGroup.TryParse("desk 1", out var desk) ? desk : throw new FormatException()])
                .Value,
        };
    }

    public async Task<KeyId> MakeKeyAsync(KeyCustody custody, KeyPolicy policy)
    {
        // A request lives an hour from this time, and the loop's clock may be further.
        Grid.Admins.Now = TestClock.Now;
        await (
            custody switch
            {
                KeyCustody.Copied => Grid.DoAsync(Grid.Admins.CreateKey(policy), policy.ToUtf8()),
                KeyCustody.Dealt => Grid.DealAsync(2, policy.KeyId.ToString(), policy),
                _ => GenerateSharedAsync(policy),
            }
        );
        return policy.KeyId;
    }

    public async Task<WalletAccountStatus> OpenAsync(KeyId key, string role, string chain, string path)
    {
        var opening = new AccountOpening
        {
            Name = $"{key}-{role}",
            Chain = chain,
            Cluster = VaultSite.Cluster,
            KeyId = key,
            Path = path,
        };
        return (await Wallet.OpenAccountAsync(opening, Cancellation)).Value;
    }

    public static string PathsOf(KeyCustody custody, string text) =>
        custody == KeyCustody.Copied ? text : text.Replace("'", "", StringComparison.Ordinal);

    public async ValueTask DisposeAsync()
    {
        Client?.Dispose();
        Identity?.Dispose();
        foreach (var part in new IAsyncDisposable?[] { Bitcoin, Chain, Grid }.OfType<IAsyncDisposable>())
            await part.DisposeAsync();
    }

    private async Task GenerateSharedAsync(KeyPolicy policy)
    {
        NodeId[] holders = [.. Grid.Enclaves.Take(3).Select(enclave => enclave.Node)];
        var request = Grid.Admins.Generate(policy, KeyKind.Ecdsa, holders);
        await Grid.DoAsync(request with { Clusters = Clusters, Devices = await Grid.DevicesAsync(holders) }, policy.ToUtf8());
    }
}
