using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Tests.SharedKeys;
using VaultGrid.Grains.Wallets;
using VaultGrid.Model.Rules;
using VaultGrid.Silo.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>
/// One silo with an EVM and a Bitcoin node, each behind a proxy that can fail and lie. Its tests take turns, each with accounts of its own.
/// </summary>
[CollectionDefinition]
public sealed class WalletTurns : ICollectionFixture<WalletSite>;

/// <inheritdoc cref="WalletTurns"/>
public sealed class WalletSite : IAsyncLifetime
{
    private int _accounts;

    public SiteEvm Chain { get; } = new();

    public NodeProxy Node => Chain.Proxy;

    public SiteBitcoin Bitcoin { get; } = new();

    public NodeProxy BitcoinNode => Bitcoin.Proxy;

    public Asset Usdc => Chain.Usdc;

    public IWallet Wallet => Site.Grid.Wallet;

    /// <summary>Of each of its two clusters.</summary>
    internal int Nodes { get; init; } = 2;

    internal VaultSite Site { get; private set; } = null!;

    internal LostMessages Way { get; private set; } = null!;

    internal UnlistedMoves UnlistedMoves { get; } = new();

    internal FailingTables Tables => Site.Service<FailingTables>();

    public async ValueTask InitializeAsync()
    {
        using var loop = new LoopLease();
        await Bitcoin.InitializeAsync();
        await Chain.InitializeAsync();
        var evm = Chain.Settings();
        evm.Tokens["USDC"] = new TokenSettings { Address = Usdc.Contract!.Value.ToString(), Decimals = 6 };
        Way = new();
        Site = await VaultSite.StartClustersAsync(
            2,
            Nodes,
            services =>
            {
                Way.Attach(services);
                ProxyHandler.Attach(services, Node, BitcoinNode);
                AccountTimers.Attach(services);
                services
                    .AddSingleton<ILoggerProvider>(UnlistedMoves)
                    .AddSingleton(provider => new FailingTables(provider.GetRequiredService<SqliteWalletTables>()))
                    .AddSingleton<IWalletStore>(provider =>
                        ActivatorUtilities.CreateInstance<WalletStore>(provider, provider.GetRequiredService<FailingTables>())
                    );
            },
            [.. SiteDefaults.Patient, .. evm.Named("local"), .. Bitcoin.Settings().Named("regtest")]
        );
        await MakeKeyAsync(Policy("treasury"));
    }

    /// <summary>Honest nodes, a block for each transaction, and requests that are dated from now.</summary>
    public Task ResetAsync()
    {
        Site.Admins.Now = TestClock.Now;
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
        foreach (var part in new IAsyncDisposable?[] { Bitcoin, Chain, Site }.OfType<IAsyncDisposable>())
            await part.DisposeAsync();
        Assert.Equal("", UnlistedMoves.Take());
    }
}
