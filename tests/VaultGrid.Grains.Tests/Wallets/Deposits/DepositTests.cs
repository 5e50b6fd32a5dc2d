using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>A site of their own: a watcher's calls would disturb the tests that count those of payments.</summary>
[CollectionDefinition]
public sealed class DepositTurns : ICollectionFixture<WalletSite>;

/// <summary>What all tests of deposits start from.</summary>
[Collection<DepositTurns>]
public abstract class DepositTests(WalletSite site) : IAsyncLifetime
{
    protected static CancellationToken Cancellation => VaultSite.Cancellation;

    protected WalletSite Site => site;

    protected IDepositStore Store => site.Site.Service<IDepositStore>();

    public async ValueTask InitializeAsync() => await site.ResetAsync();

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return site.RenewIfFailedAsync();
    }

    protected static EthereumAddress Evm(DepositAddress address) => EthereumAddress.Parse(address.Address).Value;

    private protected async Task<DepositAddress> AddressAsync(TestAccount account, string reference) =>
        (await site.Wallet.GetAddressAsync(account.Name, reference, verifier: null, Cancellation)).Value;

    private protected async Task<WatchStatus> WatchOfAsync(TestAccount account) =>
        (await site.Wallet.GetWatchAsync(account.Name, Cancellation)).Value;

    /// <summary>The account's deposits, oldest first.</summary>
    private protected async Task<List<DepositStatus>> DepositsAsync(TestAccount account) =>
        [.. (await site.Wallet.ListDepositsAsync(account.Name, new DepositQuery(), Cancellation)).Value.Items.Reverse()];

    private protected static async Task<List<string>> EventsAsync(TestAccount account, DepositStatus deposit) =>
        [.. (await account.EventsAsync()).Where(news => news.Data.Deposit?.Id == deposit.Id).Select(news => news.Type)];

    private protected async Task<List<DepositStatus>> UntilAsync(TestAccount account, params string[] states)
    {
        await VaultSite.UntilAsync($"the deposits are {string.Join(", ", states)}", async () =>
            (await DepositsAsync(account)).Select(deposit => deposit.State).SequenceEqual(states)
        );
        return await DepositsAsync(account);
    }

    private protected Task UntilWatchAsync(TestAccount account, string what, Func<WatchStatus, bool> isSo)
    {
        WatchStatus? watch = null;
        return Wait.UntilAsync(
            () => $"{what}: {watch} {string.Join(", ", watch?.Unread ?? [])}",
            async () => isSo(watch = await WatchOfAsync(account)),
            VaultSite.Patience
        );
    }

    /// <summary>Makes all blocks so far final, and waits until the watcher has settled them.</summary>
    private protected async Task<List<DepositStatus>> SettleAsync(TestAccount account)
    {
        var isBitcoin = account.Status.ExtendedPublicKey is not null;
        var height = isBitcoin
            ? (await site.Bitcoin.CallAsync("getblockcount")).GetInt64()
            : (long)(await site.Chain.Client.HeightAsync(Cancellation)).Value;
        await (isBitcoin ? site.Bitcoin.MineAsync(1) : site.Chain.MineAsync(2, Cancellation));
        await UntilWatchAsync(account, $"block {height} is final", watch => watch is { RescanAt: null } && watch.FinalBlock >= height);
        return await DepositsAsync(account);
    }

    private protected async Task<List<DepositStatus>> RescanAsync(TestAccount account, long from)
    {
        Assert.Null((await site.Wallet.WatchAsync(account.Name, new WatchOrder { RescanFrom = from }, Cancellation)).Refusal);
        await UntilWatchAsync(account, "the rescan has ended", watch => watch.RescanAt is null);
        return await SettleAsync(account);
    }

    /// <summary>Reconciles all blocks so far.</summary>
    private protected async Task<ReconciliationStatus> ReconcileAsync(TestAccount account)
    {
        await SettleAsync(account);
        Assert.Null((await site.Wallet.ReconcileAsync(account.Name, Cancellation)).Refusal);
        return await FinishReconciliationAsync(account);
    }

    private protected async Task<ReconciliationStatus> FinishReconciliationAsync(TestAccount account)
    {
        await VaultSite.UntilAsync("the reconciliation has finished", async () =>
        {
            var last = await LastReconciliationAsync(account);
            if (last is { Finished: null, Block: not null })
                await SettleAsync(account);
            return last.Finished is not null;
        });
        return await LastReconciliationAsync(account);
    }

    private protected async Task<ReconciliationStatus> LastReconciliationAsync(TestAccount account) =>
        (await site.Wallet.ListReconciliationsAsync(account.Name, new PageQuery { Limit = 1 }, Cancellation)).Value.Items[0];

    /// <summary>What the account's movements of the coin add up to.</summary>
    private protected async Task<decimal> NetAsync(TestAccount account) =>
        (await Store.ListMovementsAsync(account.Name, 0, ulong.MaxValue, Cancellation))
            .Where(movement => movement is { State: not MovementState.Lost, Asset.Contract: null })
            .Sum(movement => Units(movement.Amount) * (movement.IsIncoming() ? 1 : -1));

    private protected static decimal Units(UInt256 amount) =>
        decimal.Parse(amount.ToString(), System.Globalization.CultureInfo.InvariantCulture);
}
