using System.Security.Cryptography;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Wallets;

namespace VaultGrid.Benchmarks;

/// <summary>A chain's watcher on SQLite without a silo around it, with one account.</summary>
internal sealed class BareWatcher(DepositStore store, ChainWatcher watcher)
{
    private const string Account = "exchange";

    public static EthereumAddress NewAddress() => new(RandomNumberGenerator.GetBytes(EthereumAddress.Size));

    public static async Task<BareWatcher> OpenAsync(
        SqliteWalletTables tables,
        ChainLink chain,
        IEnumerable<EthereumAddress> addresses,
        CancellationToken cancellationToken
    )
    {
        await tables.StartAsync(cancellationToken);
        var serializer = new GridStateSerializer(GrainAssemblies.All);
        var store = new DepositStore(tables, serializer);

        // The account has no key, so no grain is asked for its tokens.
        var accounts = new WalletStore(tables, serializer);
        var tokens = new AccountTokens(chain, accounts, grains: null!);
        var watcher = new ChainWatcher(chain, store, accounts, new ReconciliationStore(tables, serializer), tokens, TimeProvider.System);
        var account = new WalletAccount
        {
            Name = Account,
            Chain = chain.Id,
            Address = NewAddress().ToString(),
            Path = "m",
        };
        if (await watcher.WatchAsync(account, rescanFrom: null, cancellationToken) is { } refusal)
            throw new BenchmarkException(refusal.Detail);
        await store.AddAddressesAsync([
            .. addresses.Select((address, at) => new WatchedAddress(Account, chain.Id, address.ToString(), $"c{at}", $"m/{at}", 0)),
        ]);
        return new BareWatcher(store, watcher);
    }

    public async Task StepAsync(CancellationToken cancellationToken)
    {
        if ((await watcher.StepAsync(cancellationToken)).Refusal is { } refusal)
            throw new BenchmarkException(refusal.Detail);
    }

    /// <summary>Fails unless it has found so many deposits, and left nothing unread.</summary>
    public async Task RequireAsync(int deposits, CancellationToken cancellationToken)
    {
        var found = await store.ListMovementsAsync(Account, 0, ulong.MaxValue, cancellationToken);
        if (found.Count != deposits || watcher.HasBacklog)
            throw new BenchmarkException($"the watcher found {found.Count} of {deposits} deposits, or left a block unread");
    }
}
