using Microsoft.Extensions.Hosting;
using VaultGrid.Chain;

namespace VaultGrid.Sdk.Tests;

[CollectionDefinition]
public sealed class OnNodes : ICollectionFixture<NodesGrid>;

/// <summary>
/// One silo on PostgreSQL for all <see cref="ConformanceChains"/>, with a shared ECDSA key at (3, 1) for each. It isn't the
/// <see cref="WalletGrid"/>, where their watchers would go on polling beside all other tests.
/// </summary>
public sealed class NodesGrid : ProcessGrid, IAsyncLifetime
{
    public const string EvmBranch = "m/44/60/0/0";

    private IHost? _host;
    private int _accounts;

    public ConformanceChains Chains { get; } = new();

    public IVaultGrid Client => _host!.Services.GetRequiredService<IVaultGrid>();

    public IOwnCallWallet OwnCalls => _host!.Services.GetRequiredService<IOwnCallWallet>();

    public async ValueTask InitializeAsync()
    {
        await Chains.OpenAsync();
        var evmChains = new[] { Chains.Evm, Chains.NextFork }.OfType<DevelopmentChain>().ToList();
        var options = new LocalGridOptions { Postgres = true, StepTimeout = TimeSpan.FromMinutes(3) };
        foreach (var chain in evmChains)
            options = options.WithChain(chain.Name, Timed(chain.Settings()));
        if (Chains.Bitcoin is not null)
            options = options.WithChain(RegtestChain.Name, Timed(Chains.Bitcoin.Settings()));
        Local = await LocalVaultGrid.BringUpAsync(options, null, TimeProvider.System, Cancel);

        foreach (var chain in evmChains)
            await GenerateAsync(EvmPolicy(chain));
        if (Chains.Bitcoin is not null)
            await GenerateAsync(BitcoinPolicy());
        _host = NewHost().Build();
    }

    public Task<WalletAccountStatus> OpenAsync(DevelopmentChain chain) => OpenAsync(chain.Name, $"{EvmBranch}/{++_accounts}");

    public Task<WalletAccountStatus> OpenBitcoinAsync() => OpenAsync(RegtestChain.Name, $"m/84/1/{++_accounts}");

    /// <summary>Waits until the watcher is that far, or fails with what holds it back.</summary>
    public Task UntilWatchedAsync(string account, Func<WatchStatus, bool> isFarEnough) =>
        Wait.WhileFaultyAsync(
            "the watcher follows",
            async () =>
            {
                var watch = await Client.Wallet.GetWatchAsync(account, Cancel).Must();
                return isFarEnough(watch) ? null : $"{watch} {string.Join(' ', watch.Unread ?? [])}";
            },
            pause: TimeSpan.FromMilliseconds(100)
        );

    /// <summary>Requires that the books equal the chain after a final payment, and returns those of the coin.</summary>
    public async Task<AssetReconciliation> BalancedAfterAsync(PaymentStatus payment, Func<Task> settle)
    {
        await UntilWatchedAsync(payment.Account, watch => watch.FinalBlock >= payment.Block!.Number);
        var books = await Client.Wallet.ReconcileAsync(payment.Account, Cancel).Must();
        var waits = new HashSet<string>();
        await Wait.UntilAsync(
            () => $"the reconciliation ends: {books.Detail}",
            async () =>
            {
                // Bitcoin's coins are counted at the newest block, and no other may come during that count.
                if (books.Detail is { } detail && detail.StartsWith("waits until block", StringComparison.Ordinal) && waits.Add(detail))
                    await settle();
                books = (await Client.Wallet.ListReconciliationsAsync(payment.Account, new(), Cancel).Must()).Items[0];
                return books.Finished is not null;
            }
        );
        Assert.True(books.State == ReconciliationStates.Balanced, $"{books} {string.Join(' ', books.Assets)}");
        return books.Assets.Single(asset => asset.Contract is null);
    }

    public async ValueTask DisposeAsync()
    {
        _host?.Dispose();
        if (Local is not null)
            await Local.DisposeAsync();
        await Chains.DisposeAsync();
    }

    private static ChainSettings Timed(ChainSettings settings)
    {
        settings.PollInterval = TimeSpan.FromMilliseconds(250);
        settings.Timeout = TimeSpan.FromSeconds(90);
        settings.ReconcileEvery = TimeSpan.Zero;
        return settings;
    }

    private KeyPolicy EvmPolicy(DevelopmentChain chain) =>
        Policy(
            KeyId.Parse(chain.Name),
            SigningAlgorithm.EthereumTransaction,
            $"{EvmBranch}/*",
            RulesFor(ClientName),
            [$"eip155:{chain.Id}/coin ETH 18", $"eip155:{chain.Id}/{chain.Usdc.Contract} USDC 6"]
        );

    private KeyPolicy BitcoinPolicy() =>
        Policy(
            KeyId.Parse(RegtestChain.Name),
            SigningAlgorithm.BitcoinTransaction,
            "m/84/1/*/*/*",
            ["permit transfer", $"permit transfer each 1 BTC fee 0.1 BTC by {ClientName}"],
            ["bitcoin:regtest/coin BTC 8"]
        );

    private async Task GenerateAsync(KeyPolicy policy) =>
        await Local.SharedKeys.GenerateAsync(policy, KeyKind.Ecdsa, Local.SharedKeys.Holders(3, 1), Cancel);

    private Task<WalletAccountStatus> OpenAsync(string chain, string path)
    {
        var opening = new AccountOpening
        {
            Name = NewName(),
            Chain = chain,
            Cluster = Cluster,
            KeyId = KeyId.Parse(chain),
            Path = path,
        };
        return Client.Wallet.OpenAccountAsync(opening, Cancel).Must();
    }
}
