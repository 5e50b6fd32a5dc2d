using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using VaultGrid.Chain;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Tests.SharedKeys;
using VaultGrid.Grains.Wallets;
using VaultGrid.LocalGrid;
using VaultGrid.Model.Rules;
using VaultGrid.Silo.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>
/// One silo with anvil and a Bitcoin node, each behind a proxy that can fail and lie. Its tests take turns, each with accounts of its own.
/// </summary>
[CollectionDefinition]
public sealed class WalletTurns : ICollectionFixture<WalletSite>;

/// <inheritdoc cref="WalletTurns"/>
public sealed class WalletSite : IAsyncLifetime
{
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("vg-wallet-");
    private int _accounts;

    public LocalChain Chain { get; private set; } = null!;

    public NodeProxy Node { get; private set; } = null!;

    public BitcoinFaucet Faucet { get; } = new();

    public RegtestNode Bitcoin => Faucet.Node;

    public NodeProxy BitcoinNode { get; private set; } = null!;

    public Asset Usdc { get; private set; } = null!;

    public IWallet Wallet => Site.Grid.Wallet;

    /// <summary>Of each of its two clusters.</summary>
    internal int Nodes { get; init; } = 2;

    internal VaultSite Site { get; private set; } = null!;

    internal LostMessages Way { get; } = new();

    internal UnlistedMoves UnlistedMoves { get; } = new();

    internal FailingTables Tables => Site.Service<FailingTables>();

    public async ValueTask InitializeAsync()
    {
        await Bitcoin.InitializeAsync();
        Chain = await LocalChain.StartAsync(_folder.FullName);
        (Node, BitcoinNode, Usdc) = (
            await NodeProxy.StartAsync(Chain.Url),
            await NodeProxy.StartAsync(Bitcoin.Url),
            await Chain.DeployTokenAsync("USDC", 6)
        );
        var evm = new ChainSettings
        {
            ChainId = Chain.ChainId,
            Nodes = [new() { Url = Node.Url }],
            Retries = 0,
            PollInterval = Poll,
            ReconcileEvery = TimeSpan.Zero,
            Timeout = TestAccount.Patience,
        };
        evm.Tokens["USDC"] = new TokenSettings { Address = Usdc.Contract!.Value.ToString(), Decimals = 6 };
        var bitcoin = new ChainSettings
        {
            Network = BitcoinNetwork.Regtest,
            Nodes = [new() { Url = BitcoinNode.Url, CredentialsFile = Bitcoin.CookieFile }],
            Addresses = 8,
            Confirmations = 2,
            FallbackFeeRate = 20,
            Retries = 0,
            PollInterval = Poll,
            ReconcileEvery = TimeSpan.Zero,
            Timeout = TestAccount.Patience,
        };
        Site = await VaultSite.StartClustersAsync(
            2,
            Nodes,
            services =>
            {
                Way.Attach(services);
                AccountTimers.Attach(services);
                services
                    .AddSingleton<ILoggerProvider>(UnlistedMoves)
                    .AddSingleton(provider => new FailingTables(provider.GetRequiredService<SqliteWalletTables>()))
                    .AddSingleton<IWalletStore>(provider =>
                        ActivatorUtilities.CreateInstance<WalletStore>(provider, provider.GetRequiredService<FailingTables>())
                    );
            },
            [
                .. ChainConfiguration
                    .Of("local", evm)
                    .Concat(ChainConfiguration.Of("regtest", bitcoin))
                    .Select(setting => (setting.Key, setting.Value)),
            ]
        );
        await MakeKeyAsync(Policy("treasury"));
    }

    /// <summary>Honest nodes, and a block for each transaction.</summary>
    public Task ResetAsync()
    {
        Way.Holds = null;
        Node.Reset();
        BitcoinNode.Reset();
        Node.IsDown = BitcoinNode.IsDown = false;
        return Chain.AutomineAsync(true);
    }

    public Task RestartSiloAsync() => Site.RestartSiloAsync();

    public KeyPolicy Policy(string name, string mark = "'", PolicyRules? rules = null, KeyPolicy? after = null) =>
        TestGrid.Policy(
            KeyId.Parse(name),
            2,
            Site.Admins.Admins,
            after,
            $"m/44{mark}/60{mark}/0{mark}/0/*",
            $"m/84{mark}/1{mark}/*{mark}/*/*",
            $"m/86{mark}/1{mark}/*{mark}/*/*"
        ) with
        {
            Algorithms = [SigningAlgorithm.EthereumTransaction, SigningAlgorithm.BitcoinTransaction],
            Rules = rules,
        };

    public async Task<Hash256> MakeKeyAsync(KeyPolicy policy) =>
        (await Site.DoAsync(Site.Admins.CreateKey(policy), policy.ToUtf8())).Key!.Value;

    /// <summary>A new account of the key 'treasury' on the EVM chain, or another opening; there it has 10 ETH.</summary>
    internal async Task<TestAccount> OpenAsync(Func<AccountOpening, AccountOpening>? change = null)
    {
        var opening = new AccountOpening
        {
            Name = $"account-{++_accounts}",
            Chain = "local",
            Cluster = VaultSite.Cluster,
            KeyId = VaultSite.Treasury,
            Path = $"m/44'/60'/0'/0/{_accounts}",
        };
        var account = new TestAccount(
            this,
            (await Wallet.OpenAccountAsync(change?.Invoke(opening) ?? opening, VaultSite.Cancellation)).Value
        );
        if (account.Status.ExtendedPublicKey is null)
            await Chain.FundAsync(account.Address, 10 * EtherAmount.WeiPerEther);
        return account;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var part in new IAsyncDisposable?[] { Node, BitcoinNode, Faucet, Chain, Site }.OfType<IAsyncDisposable>())
            await part.DisposeAsync();
        _folder.Delete(recursive: true);
        Assert.Equal("", UnlistedMoves.Take());
    }
}
