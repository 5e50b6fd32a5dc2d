using VaultGrid.Chain;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Wallets;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>An EVM chain in memory and a deposit store without a watcher. The test records what a watcher would have.</summary>
internal sealed class HandKeptBooks : IAsyncLifetime
{
    private static readonly GridStateSerializer Serializer = new(GrainAssemblies.All);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("vg-books-");
    private readonly MemoryNodeHandler _handler;
    private readonly SqliteWalletTables _tables;

    public HandKeptBooks()
    {
        var settings = ChainSettings.Evm(Chain.ChainId, Chain.AddNode().Url);
        _handler = new(Chain);
        _tables = new(Path.Combine(_folder.FullName, "wallet.db"));
        Links = new(new Dictionary<string, ChainSettings> { ["memory"] = settings }, TimeProvider.System, _handler);
        Store = new(_tables, Serializer);
        Addresses = new(Store, new ReconciliationStore(_tables, Serializer));
    }

    /// <summary>The chain of <see cref="SampleDeposits"/>.</summary>
    public MemoryEvm Chain { get; } = new(TimeProvider.System, chainId: 1);

    public WalletChains Links { get; }

    public ChainLink Link => Links.All[0];

    public DepositStore Store { get; }

    public AddressBooks Addresses { get; }

    public async ValueTask InitializeAsync() => await _tables.StartAsync(TestContext.Current.CancellationToken);

    /// <summary>Records movements, and the chain as read up to its tip. Only block 0 is final.</summary>
    public async Task RecordAsync(IEnumerable<Movement> movements, Func<ChainWatchState, ChainWatchState>? changeWatch = null)
    {
        var stored = await Store.FindWatchAsync(Link.Id, TestContext.Current.CancellationToken);
        var watch = new ChainWatchState
        {
            Chain = Link.Id,
            Tip = new(Chain.Height, (await Link.BlockHashAsync(Chain.Height)).Value),
            Final = 0,
            Version = stored?.Version ?? 0,
            Sequence = stored?.Sequence ?? 0,
        };
        var change = new WatchChange(changeWatch?.Invoke(watch) ?? watch, default);
        foreach (var movement in movements)
            change.Amend(movement);
        Assert.True(await Store.CommitAsync(change));
    }

    public async ValueTask DisposeAsync()
    {
        Links.Dispose();
        _handler.Dispose();
        await _tables.DisposeAsync();
        _folder.Delete(recursive: true);
    }
}
