using VaultGrid.Chain.Evm;
using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage;
using VaultGrid.Silo.Storage.Postgres;
using VaultGrid.Silo.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Several activations of one chain's watcher, on one database in PostgreSQL.</summary>
public sealed class RivalWatcherTests(WalletSite site) : DepositTests(site)
{
    [Fact]
    public async Task Rivals_record_each_deposit_and_each_event_once()
    {
        await using var source = await SharedPostgres.OpenDatabaseAsync();
        var tables = new PostgresTables(source, prepares: () => true);
        var store = new DepositStore(tables, new GridStateSerializer(GrainAssemblies.All));
        var chain = Site.Site.Service<WalletChains>().Find("local").Value;
        var accounts = Site.Site.Service<IWalletStore>();
        var tokens = new AccountTokens(chain, accounts, Site.Site.Grains);
        List<ChainWatcher> rivals =
        [
            .. Enumerable
                .Range(0, 3)
                .Select(_ => new ChainWatcher(
                    chain,
                    store,
                    accounts,
                    Site.Site.Service<IReconciliationStore>(),
                    tokens,
                    TimeProvider.System
                )),
        ];
        var (opened, gas) = (await Site.OpenAsync(), await Site.OpenAsync());
        var account = (await accounts.FindAccountAsync(opened.Name, Cancellation))!;
        Assert.Null(await rivals[0].WatchAsync(account, rescanFrom: null, Cancellation));
        var stale = new WatchChange((await store.FindWatchAsync(chain.Id, Cancellation))!, DateTimeOffset.UnixEpoch);

        var hashes = new List<string>();
        for (var wei = 1ul; wei <= 3; wei++)
            hashes.Add((await Site.Chain.TransactAsync(new EvmCall(opened.Address) { Value = wei }, Cancellation)).Transaction.ToString());
        await Site.Chain.CallAsync("anvil_impersonateAccount", gas.Status.Address);
        var topUp = await Site.Chain.TransactAsync(new EvmCall(opened.Address) { From = gas.Address, Value = 4 }, Cancellation);
        await Site.Chain.MineAsync(2, Cancellation);
        var sent = new SqlStatement(
            "INSERT INTO wallet_transaction (chain, hash, account, internal) VALUES (@chain, @hash, @account, true)",
            ("@chain", chain.Id),
            ("@hash", topUp.Transaction.ToString()),
            ("@account", gas.Name)
        );
        await tables.WriteAsync([sent], Cancellation);
        await VaultSite.UntilAsync("all four are final", async () =>
        {
            await Task.WhenAll(rivals.Select(rival => rival.StepAsync(Cancellation)));
            return (await store.ListChangesAsync(account.Name, 0, 10, Cancellation)).Count(one => one.State == MovementState.Final) == 4;
        });

        var deposits = await store.ListDepositsAsync(account.Name, MovementState.Final, null, long.MaxValue, 10, Cancellation);
        Assert.Equal(hashes.Take(3).Reverse(), deposits.Select(deposit => deposit.Transaction));
        Assert.Equal([6], await tables.ListAsync(new("SELECT count(*) FROM event_outbox"), row => row.GetInt64(0), Cancellation));
        Assert.False(await store.CommitAsync(stale));
    }

    [Fact]
    public async Task An_address_has_one_customer_and_a_customer_one_address()
    {
        await using var source = await SharedPostgres.OpenDatabaseAsync();
        var store = new DepositStore(new PostgresTables(source, prepares: () => true), new GridStateSerializer(GrainAssemblies.All));
        var first = new WatchedAddress("one", "chain", "0xa", "alice", "m/1", 7);

        await store.AddAddressesAsync([first]);
        await store.AddAddressesAsync([first with { Address = "0xb" }, first with { Account = "other", Reference = "bob" }]);

        Assert.Equal([first], await store.FindAddressesAsync(["0xa", "0xb"], Cancellation));
        Assert.Equal([first], await store.FindIssuedAsync("one", ["alice", "bob"], Cancellation));
        Assert.Equal([first], await store.ListAddressesAsync("one", "", 10, Cancellation));
    }

    [Fact]
    public async Task A_chain_without_a_profile_is_not_begun_and_one_that_is_watched_goes_on()
    {
        await using var source = await SharedPostgres.OpenDatabaseAsync();
        var store = new DepositStore(new PostgresTables(source, prepares: () => true), new GridStateSerializer(GrainAssemblies.All));
        await using var node = await NodeProxy.StartAsync(Site.Chain.Url);
        node.Lie("eth_chainId", _ => "0xa411");
        var settings = Chain.ChainSettings.Evm(42001, node.Url);
        using var chain = new EvmLink("odd", settings, TimeProvider.System);
        var accounts = Site.Site.Service<IWalletStore>();
        var account = (await accounts.FindAccountAsync((await Site.OpenAsync()).Name, Cancellation))! with { Chain = chain.Id };
        var tokens = new AccountTokens(chain, accounts, Site.Site.Grains);
        var watcher = new ChainWatcher(chain, store, accounts, Site.Site.Service<IReconciliationStore>(), tokens, TimeProvider.System);

        var refusal = await watcher.WatchAsync(account, rescanFrom: null, Cancellation);
        Assert.Contains("set VaultGrid:Chains:odd:Profile to one of ethereum", refusal?.Detail, StringComparison.Ordinal);
        settings.Profile = "ethereum";
        Assert.Null(await watcher.WatchAsync(account, rescanFrom: null, Cancellation));

        settings.Profile = null;
        Assert.Null(await watcher.WatchAsync(account, rescanFrom: 0, Cancellation));
        Assert.Null((await watcher.StepAsync(Cancellation)).Refusal);
        Assert.NotNull(chain.Unprofiled);
    }

    [Fact]
    public async Task A_rescan_that_was_stored_without_an_end_ends_though_each_step_finds_a_new_block()
    {
        await using var source = await SharedPostgres.OpenDatabaseAsync();
        var store = new DepositStore(new PostgresTables(source, prepares: () => true), new GridStateSerializer(GrainAssemblies.All));
        var (chain, accounts) = (Site.Site.Service<WalletChains>().Find("local").Value, Site.Site.Service<IWalletStore>());
        var tokens = new AccountTokens(chain, accounts, Site.Site.Grains);
        var watcher = new ChainWatcher(chain, store, accounts, Site.Site.Service<IReconciliationStore>(), tokens, TimeProvider.System);
        var account = (await accounts.FindAccountAsync((await Site.OpenAsync()).Name, Cancellation))!;
        Assert.Null(await watcher.WatchAsync(account, rescanFrom: null, Cancellation));
        var state = (await store.FindWatchAsync(chain.Id, Cancellation))!;
        var released = state with { Rescan = new(account.Name, state.Tip.Number + 1, state.Tip.Number) };
        Assert.True(await store.CommitAsync(new WatchChange(released, DateTimeOffset.UnixEpoch)));

        for (var step = 0; step < 4; step++)
        {
            await Site.Chain.MineAsync(1, Cancellation);
            await Task.Delay(2 * chain.PollInterval, Cancellation);
            await watcher.StepAsync(Cancellation);
            await watcher.CatchUpAsync(Cancellation);
        }

        Assert.Empty((await store.FindWatchAsync(chain.Id, Cancellation))!.Rescans);
    }
}
