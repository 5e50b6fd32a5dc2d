using VaultGrid.Chain;
using VaultGrid.LocalGrid;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>A relay, a silo and two clusters, each in a process of its own, with PostgreSQL, anvil and a Bitcoin node.</summary>
public sealed class SweepSite : IAsyncLifetime
{
    private int _keys;

    public LocalVaultGrid Grid { get; private set; } = null!;

    public BitcoinFaucet Faucet { get; } = new();

    public Asset Gold { get; private set; } = null!;

    public string Database { get; private set; } = "";

    public LocalChain Chain => Grid.Chain!;

    public IWallet Wallet => Grid.Client.Wallet;

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    public async ValueTask InitializeAsync()
    {
        await Faucet.InitializeAsync();
        var bitcoin = Faucet.Settings();
        (bitcoin.Confirmations, bitcoin.FallbackFeeRate, bitcoin.PollInterval) = (2, 20, TimeSpan.FromMilliseconds(100));
        Database = await SharedPostgres.CreateDatabaseAsync();
        var options = new LocalGridOptions
        {
            Clusters = 2,
            Nodes = 2,
            Database = Database,
            OneCallerForMany = true,
            Chain = new(),
            StepTimeout = TimeSpan.FromMinutes(3),
            Settings = PatientSilos.Settings,
        };
        if (Faucet.Node.IsInstalled)
            options = options.WithChain("regtest", bitcoin);
        Grid = await LocalVaultGrid.BringUpAsync(options, null, TimeProvider.System, Cancellation);
        Gold = await Chain.DeployTokenAsync("GOLD", 6, Cancellation);
    }

    /// <summary>
    /// A new key, on which the grid's client may call within these rules. In them <c>'</c> is dropped for keys of several holders.
    /// </summary>
    public Task<KeyId> MakeKeyAsync(KeyCustody custody, params string[] rules) =>
        MakeKeyAsync(custody, PolicyOf(custody, rules.Select(rule => $"{rule} by {Grid.Identity.Certificate.Identity.Name}")));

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
        return Grid.DefaultPolicy(KeyId.Parse($"swept-{++_keys}")) with
        {
            Algorithms = [SigningAlgorithm.EthereumTransaction, SigningAlgorithm.BitcoinTransaction],
            Paths =
            [
                .. paths.Select(path => PathPattern.TryParse(PathsOf(custody, path), out var one) ? one : throw new FormatException(path)),
            ],
            Permissions = [KeyGrant.For(Grid.Identity.Certificate, KeyOperations.Sign)],
            Rules = PolicyRules
                .Create(written, tokens, [], [ApproverGroup.TryParse("desk 1", out var desk) ? desk : throw new FormatException()])
                .Value,
        };
    }

    public async Task<KeyId> MakeKeyAsync(KeyCustody custody, KeyPolicy policy)
    {
        await (
            custody switch
            {
                KeyCustody.Copied => Grid.CreateKeyAsync(VaultSite.Cluster, policy, Cancellation),
                KeyCustody.Dealt => Grid.DealKeyAsync(policy, 2, [.. Grid.Clusters], Cancellation),
                _ => (Task)Grid.SharedKeys.GenerateAsync(policy, KeyKind.Ecdsa, Grid.SharedKeys.Holders(3, 1), Cancellation),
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
        if (Grid is not null)
            await Grid.DisposeAsync();
        await Faucet.DisposeAsync();
    }
}
