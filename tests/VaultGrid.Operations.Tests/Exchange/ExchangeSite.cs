using VaultGrid.Model.Rules;

namespace VaultGrid.Operations.Tests.Exchange;

/// <summary>
/// Three silos on PostgreSQL, a shared key, anvil, litecoind, a screener and the sample backend, set up as in its README.md.
/// </summary>
internal sealed class ExchangeSite : IAsyncDisposable
{
    public const string Gas = "gas";
    public const string Webhook = "exchange";
    public const int Confirmations = 4;

    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);
    public static readonly ClusterId Cluster = new(1);

    private static readonly KeyId Key = KeyId.Parse("exchange");

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("vg-exchange-");
    private readonly List<IAsyncDisposable> _parts = [];

    private TlsIdentity? _screening;

    public DayOnAnvil Anvil { get; private set; } = null!;

    public IReadOnlyList<IDayChain> Chains { get; private set; } = [];

    public LocalVaultGrid Grid { get; private set; } = null!;

    public DayDatabase Database { get; private set; } = null!;

    public DayRelay Relay { get; private set; } = null!;

    public Staff Staff { get; private set; } = null!;

    /// <summary>The key's policy in force.</summary>
    public KeyPolicy Policy { get; set; } = null!;

    public ListScreener Screener { get; private set; } = null!;

    public SampleExchange Sample { get; private set; } = null!;

    public IWallet Wallet => Grid.Client.Wallet;

    public Dictionary<string, WalletAccountStatus> Accounts { get; } = [];

    /// <summary>Each chain's height at the last restore.</summary>
    public Dictionary<IDayChain, long> RestoredAt { get; } = [];

    public string WebhookSecret { get; private set; } = "";

    public string Folder => _folder.FullName;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>Repeats a call while a silo is away. It must succeed then.</summary>
    public static async Task<T> AskAsync<T>(Func<Task<Outcome<T>>> call)
        where T : notnull => (await TryAsync(call)).Value;

    /// <summary>Repeats a call while a silo is away.</summary>
    public static async Task<Outcome<T>> TryAsync<T>(Func<Task<Outcome<T>>> call)
        where T : notnull
    {
        Outcome<T> answer = default;
        await Wait.UntilAsync(
            () => $"a silo answers: {answer.Refusal}",
            async () => (answer = await call()).Refusal?.Code.IsRetriable() is not true,
            Patience,
            TimeSpan.FromMilliseconds(200)
        );
        return answer;
    }

    public async Task StartAsync(Random random, int admins)
    {
        var regtest = Own(await DayOnRegtest.StartAsync(random));
        Anvil = Own(await DayOnAnvil.StartAsync(Folder, random));
        Chains = [Anvil, regtest];
        Sample = new SampleExchange(Folder);
        Database = Own(await DayDatabase.StartAsync(Folder));
        Grid = Own(await LocalVaultGrid.BringUpAsync(Options() with { Admins = admins }, null, TimeProvider.System, Token));
        _screening = await ListScreener.AdmitAsync(Grid, ListScreener.Name, Token);
        Screener = Own(new ListScreener(Grid, _screening));
        (Relay, Staff, Policy) = (Own(new DayRelay(Grid, random.Next())), new Staff(this), FirstPolicy());
        await Relay.StartAsync();
        Own(Sample);

        await Grid.SharedKeys.GenerateAsync(Policy, KeyKind.Ecdsa, Grid.SharedKeys.Holders(nodes: 3, faulty: 1), Token);
        await Grid.SynchroniseAsync(Cluster, Token);
        await OpenAsync(Anvil.Name, Anvil, "m/44/60/0/0/0");
        await OpenAsync(Gas, Anvil, "m/44/60/1/0/0");
        await OpenAsync(regtest.Name, regtest, "m/84/1/0");
        foreach (var chain in Chains)
            Screener.List(chain.ListedSender);
        Screener.Start(Accounts[Gas]);

        var webhook = new NewWebhook
        {
            Name = Webhook,
            Url = Sample.Webhook.ToString(),
            Types = ["deposit", "alarm"],
        };
        WebhookSecret = (await Grid.Client.Webhooks.AddAsync(webhook, Token)).Value.Secret!;

        Sample.Configure(
            Grid,
            Relay.Address,
            new
            {
                ethereum = new
                {
                    GasAccount = Gas,
                    Thresholds = new { USDC = "10" },
                    Chain = Anvil.Settings,
                },
                bitcoin = new { Thresholds = new { BTC = "0.001" }, Chain = regtest.Settings },
            }
        );
        await Sample.RestartAsync();
    }

    /// <summary>Mines a block on each chain, and waits until the watchers have read it.</summary>
    public async Task MineAsync()
    {
        var heights = await Task.WhenAll(Chains.Select(chain => chain.MineAsync()));
        foreach (var (chain, height) in Chains.Zip(heights))
        {
            await Wait.WhileFaultyAsync(
                $"{chain.Name} is read up to block {height}",
                async () =>
                {
                    var watch = await AskAsync(() => Wallet.GetWatchAsync(chain.Name, Token));
                    Assert.True(watch.Alarm is null, watch.ToString());
                    return watch.Block >= height ? null : watch;
                },
                Patience,
                TimeSpan.FromMilliseconds(100)
            );
        }
    }

    /// <summary>Lets blocks come until <paramref name="lacking"/> answers null. It says what is waited for.</summary>
    public Task UntilAsync(Func<Task<string?>> lacking)
    {
        var (what, looks) = (default(string), 0);
        return Wait.UntilAsync(() => $"{what}\n{Sample.Log}", LookAsync, Patience, TimeSpan.FromMilliseconds(500));

        async Task<bool> LookAsync()
        {
            if ((what = await lacking()) is not null)
                await MineAsync();
            if (++looks % 25 == 0)
                TestContext.Current.TestOutputHelper!.WriteLine($"        waits: {what}");
            return what is null;
        }
    }

    /// <summary>All that the feed has of some types.</summary>
    public async Task<List<GridEvent>> EventsAsync(params string[] types)
    {
        var events = new List<GridEvent>();
        await foreach (var page in Grid.Client.Events.FollowPagesAsync(new EventQuery { Types = types }, Token))
        {
            events.AddRange(page.Items);
            if (!page.More)
                break;
        }

        return events;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var part in Enumerable.Reverse(_parts))
            await part.DisposeAsync();
        _screening?.Dispose();
        _folder.Delete(recursive: true);
    }

    private T Own<T>(T part)
        where T : IAsyncDisposable
    {
        _parts.Add(part);
        return part;
    }

    private LocalGridOptions Options()
    {
        var settings = new Dictionary<string, string>
        {
            ["VaultGrid:Webhooks:PrivateNetworks:0"] = "127.0.0.1/32",
            ["VaultGrid:Webhooks:Authorities"] = Sample.CertificateFile,
            ["VaultGrid:Webhooks:RetryDelays:0"] = "00:00:02",
            ["VaultGrid:Webhooks:RetryDelays:1"] = "00:00:10",
        };
        var options = new LocalGridOptions
        {
            Silos = 3,
            Database = Database.Connection,
            OneCallerForMany = true,
            StepTimeout = Patience,
            Settings = settings,
        };
        foreach (var chain in Chains)
        {
            // The books are reconciled all through the day's faults.
            chain.Settings.ReconcileEvery = TimeSpan.FromSeconds(20);
            chain.Settings.PollInterval = TimeSpan.FromMilliseconds(400);
            chain.Settings.Confirmations = Confirmations;
            options = options.WithChain(chain.Name, chain.Settings);
        }

        return options;
    }

    private KeyPolicy FirstPolicy()
    {
        string[] tokens =
        [
            "eip155:31337/coin ETH 18",
            $"eip155:31337/{Anvil.Settings.Tokens["USDC"].Address} USDC 6",
            "bitcoin:regtest/coin BTC 8",
        ];

        // Small withdrawals of USDC aren't screened, so that the day has both kinds of own calls.
        const string Permits = """
            permit transfer to m/44/60/0/0/0 from m/44/60/0/0/* fee-total 30 ETH in 1d by local
            permit transfer of ETH to m/44/60/0/0/* from m/44/60/1/0/0 each 0.01 ETH total 30 ETH in 1d fee 0.01 ETH by local
            permit transfer to self on bitcoin:regtest fee-total 3 BTC in 1d by local
            permit transfer of USDC from m/44/60/0/0/0 each 500 USDC total 3000000 USDC in 1d fee 0.01 ETH by local
            permit transfer from m/44/60/0/0/0 each 1 ETH total 3000 ETH in 1d fee 0.01 ETH by local screened by screen
            permit transfer on bitcoin:regtest each 0.1 BTC total 300 BTC in 1d fee 0.01 BTC by local screened by screen
            permit transfer screened by screen
            """;
        static PolicyToken Named(string text) => PolicyToken.TryParse(text, out var token) ? token : throw new FormatException(text);
        static PathPattern Pattern(string text) => PathPattern.TryParse(text, out var pattern) ? pattern : throw new FormatException(text);
        SigningAlgorithm[] algorithms = [SigningAlgorithm.EthereumTransaction, SigningAlgorithm.BitcoinTransaction];
        return Grid.Ceremony.Policy(Key, 2, algorithms, [Pattern("m/44/60/*/0/*"), Pattern("m/84/1/0/*/*")]) with
        {
            Permissions =
            [
                KeyGrant.For(Grid.Identity.Certificate, KeyOperations.Sign),
                KeyGrant.For(_screening!.Certificate, KeyOperations.Sign),
            ],
            Rules = PolicyRules
                .Create(Permits.Split('\n').Select(rule => PolicyRule.Understand(rule).Value), tokens.Select(Named), [], [])
                .Then(rules => rules.WithDepositScreener(ListScreener.Name))
                .Value,
        };
    }

    private async Task OpenAsync(string name, IDayChain chain, string path)
    {
        var opening = new AccountOpening
        {
            Name = name,
            Chain = chain.Name,
            Cluster = Cluster,
            KeyId = Key,
            Path = path,
        };
        Accounts[name] = await AskAsync(() => Wallet.OpenAccountAsync(opening, Token));
        await AskAsync(() => Wallet.WatchAsync(name, new WatchOrder(), Token));
        await chain.FundAsync(Accounts[name].Address);
    }
}
