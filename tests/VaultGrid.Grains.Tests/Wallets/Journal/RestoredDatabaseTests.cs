using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The database goes back while enclaves and chains go on. A hold stops all accounts, so this site is not shared.</summary>
public sealed class RestoredDatabaseTests(WalletSite site) : IClassFixture<WalletSite>, IAsyncLifetime
{
    private static CancellationToken Cancellation => VaultSite.Cancellation;

    public async ValueTask InitializeAsync() => await site.ResetAsync();

    public async ValueTask DisposeAsync() => await RepairAsync(acceptsLacks: true);

    [Fact]
    public async Task An_id_that_the_database_has_forgotten_is_not_paid_again()
    {
        var account = await site.OpenAsync();
        var backup = await site.Site.BackUpDatabaseAsync();
        var paid = await account.PayAsync(account.Order("WD-1"), Final);
        var version = (await account.EventsAsync())[^1].Version;
        await site.Site.RestoreDatabaseAsync(backup);

        var held = (await account.TryAsync(account.Order("WD-1"))).Refusal!;
        Assert.Equal(RefusalCode.GridUnavailable, held.Code);
        Assert.Contains("vaultgrid wallet repair", held.Detail, StringComparison.Ordinal);
        await site.Site.RestartSiloAsync();
        Assert.Equal(RefusalCode.GridUnavailable, (await account.TryAsync(account.Order("WD-2"))).Code());
        await VaultSite.UntilAsync("monitoring hears", () => Task.FromResult(site.Site.Gauge("vaultgrid.wallet.held").Values.Sum() == 1));

        var repair = await RepairAsync();
        Assert.False(repair.IsHeld);
        Assert.Contains(new RecoveredAccount(account.Name, Sent: 1, Dropped: 0, Addresses: 0), repair.Accounts);
        var found = await account.UntilAsync("WD-1", Final);
        Assert.Equal((paid.Hash, paid.To, paid.Amount, paid.Fee), (found.Hash, found.To, found.Amount, found.Fee));
        Assert.Equal(Final, (await account.SendAsync("WD-1")).State);
        Assert.Equal(RefusalCode.WalletConflict, (await account.TryAsync(account.Order("WD-1", "2"))).Code());
        Assert.True((await account.EventsAsync())[^1].Version > version);

        await account.PayAsync(account.Order("WD-2", "0.5"), Final);
        Assert.Equal("1.5", await account.ReceivedAsync());
        var alarms = await site.Site.Grid.Events.ListAsync(new EventQuery { Types = ["alarm"], Limit = PageQuery.LimitMax }, Cancellation);
        Assert.Equal(
            [(EventTypes.AlarmRaised, "database"), (EventTypes.AlarmCleared, "database")],
            alarms.Value.Items.TakeLast(2).Select(news => (news.Type, news.Data.Alarm!.Kind))
        );
    }

    [Fact]
    public async Task Payments_that_wait_in_the_backup_end_as_they_had_ended()
    {
        var account = await site.OpenAsync();
        var paid = await account.SendAsync("paid");
        var refunded = await account.SendAsync("refunded");
        await account.SendAsync("freed");
        await account.SendAsync("moved");
        var backup = await site.Site.BackUpDatabaseAsync();
        await account.CancelAsync("refunded");
        await account.CancelAsync("freed", new() { FreeId = true });
        await account.CancelAsync("moved", new() { FreeId = true });
        await account.ApproveAsync(paid);
        await account.PayAsync(account.Order("moved", "2"), Final);

        // Twice, since the second time the logs also have the notes of the first repair.
        for (var restores = 0; restores < 2; restores++)
        {
            await site.Site.RestoreDatabaseAsync(backup);
            await account.ApproveAsync(refunded);
            Assert.False((await RepairAsync()).IsHeld);
            await account.UntilAsync("paid", Final);
            Assert.Equal("2", (await account.UntilAsync("moved", Final)).Amount);
            await VaultSite.UntilAsync("all ends are told", async () => (await EndsAsync(account)).Count == 4);
            Assert.Equal(
                ["freed payment.freed", "moved payment.final", "paid payment.final", "refunded payment.dropped"],
                await EndsAsync(account)
            );
            Assert.Equal("3", await account.ReceivedAsync());
        }

        await site.Site.RestartSiloAsync();
        Assert.Equal(Dropped, (await account.SendAsync("refunded")).State);
        Assert.Equal(Unsigned, (await account.SendAsync("freed")).State);
    }

    [Fact]
    public async Task A_forgotten_payment_in_the_pool_keeps_its_nonce_and_its_cancellation_counts()
    {
        var account = await site.OpenAsync();
        var backup = await site.Site.BackUpDatabaseAsync();
        await site.Chain.AutomineAsync(false);
        await account.PayAsync(account.Order("slow"), Sent);
        await account.CancelAsync("slow");
        await account.UntilAsync("slow", payment => payment is { State: Sent, Transactions.Count: 2 });
        await site.Site.RestoreDatabaseAsync(backup);
        await RepairAsync();

        await account.UntilItSaysAsync("slow", "only its hash");
        Assert.Equal(RefusalCode.WalletConflict, (await account.SpeedUpAsync("slow")).Code());
        Assert.Equal(1, (await account.SendAsync("next")).Nonce);
        await account.UntilAsync("slow", Cancelled);
        Assert.Equal("0", await account.ReceivedAsync());
    }

    [Fact]
    public async Task A_deposit_to_a_forgotten_address_is_credited_to_its_customer()
    {
        var account = await site.OpenAsync(opening => opening with { Path = "m/44'/60'/0'/0/900" });
        var backup = await site.Site.BackUpDatabaseAsync();
        var address = (await site.Wallet.GetAddressAsync(account.Name, "alice", null, Cancellation)).Value.Address;
        await site.Chain.TransactAsync(new EvmCall(EthereumAddress.Parse(address).Value) { Value = EtherAmount.WeiPerEther }, Cancellation);
        var credited = await FinalDepositAsync(account);
        await site.Chain.MineAsync(8);
        await site.Site.RestoreDatabaseAsync(backup);

        Assert.Equal(RefusalCode.GridUnavailable, (await site.Wallet.GetAddressAsync(account.Name, "bob", null, Cancellation)).Code());
        Assert.Contains(new RecoveredAccount(account.Name, Sent: 0, Dropped: 0, Addresses: 1), (await RepairAsync()).Accounts);
        var found = await FinalDepositAsync(account);
        Assert.Equal((credited.Id, "alice", address), (found.Id, found.Reference, found.Address));
    }

    [Fact]
    public async Task The_payouts_of_a_Bitcoin_batch_come_back_whether_the_backup_has_it_or_not()
    {
        site.Bitcoin.Need();
        var account = await site.OpenAsync(opening => opening with { Chain = "bitcoin:regtest", Path = "m/84'/1'/7'" });
        await site.Faucet.FundAsync(BitcoinAddress.Parse(account.Status.Address).Value.Script, [BitcoinAmount.SatoshiPerBitcoin]);
        var without = await site.Site.BackUpDatabaseAsync();
        await site.SendAsync(account, TestBatches.Order("b", account.Payout("one", "0.1"), account.Payout("two", "0.2")));
        var with = await site.Site.BackUpDatabaseAsync();
        await account.ApproveAsync(await account.GetAsync("one"));
        await account.UntilAsync("two", Final);
        var statement = await PaidAsync();

        foreach (var backup in new[] { with, without })
        {
            await site.Site.RestoreDatabaseAsync(backup);
            Assert.False((await RepairAsync()).IsHeld);
            await account.UntilAsync("one", Final);
            await account.UntilAsync("two", Final);
            Assert.Equal(statement, await PaidAsync());
        }

        async Task<List<string>> PaidAsync() =>
            [.. (await account.StatementAsync()).Select(line => $"{line["id"]} {line["paid"]} {line["fee"]} {line["hash"]}").Order()];
    }

    [Fact]
    public async Task A_Bitcoin_payment_is_not_replaced_under_a_forgotten_one_that_spends_its_change()
    {
        site.Bitcoin.Need();
        var account = await site.OpenAsync(opening => opening with { Chain = "bitcoin:regtest", Path = "m/84'/1'/8'" });
        await site.Faucet.FundAsync(BitcoinAddress.Parse(account.Status.Address).Value.Script, [BitcoinAmount.SatoshiPerBitcoin]);
        await account.PayAsync(account.Order("parent", "0.1"), Sent);
        var backup = await site.Site.BackUpDatabaseAsync();
        var child = await account.PayAsync(account.Order("child", "0.2"), Sent);
        await site.Site.RestoreDatabaseAsync(backup);
        Assert.False((await RepairAsync()).IsHeld);

        Assert.Contains("child may spend its change", (await account.CancelAsync("parent")).Refusal?.Detail, StringComparison.Ordinal);
        Assert.Equal(RefusalCode.ChainFunds, (await account.TryAsync(account.Order("next", "0.1"))).Code());
        Assert.Equal(child.Hash, (await account.SendAsync("child", "0.2")).Hash);
        await account.UntilAsync("parent", Final);
        Assert.Equal(child.Hash, (await account.UntilAsync("child", Final)).Hash);
        await account.PayAsync(account.Order("next", "0.1"), Final);
    }

    [Fact]
    public async Task The_hold_lasts_until_a_forgotten_account_is_open_again_and_every_node_was_read()
    {
        var backup = await site.Site.BackUpDatabaseAsync();
        var account = await site.OpenAsync();
        await account.PayAsync(account.Order("WD-1"), Final);
        await site.Site.Enclaves[^1].KillAsync();
        await site.Site.RestoreDatabaseAsync(backup);

        var repair = await RepairAsync();
        Assert.True(repair.IsHeld);
        Assert.Collection(
            repair.Lacks,
            lack => Assert.StartsWith($"node {site.Site.Enclaves[^1].Node} doesn't answer", lack, StringComparison.Ordinal),
            lack => Assert.StartsWith($"account '{account.Name}'", lack, StringComparison.Ordinal)
        );

        await site.Site.Enclaves[^1].StartAsync();
        var wrong = new AccountOpening
        {
            Name = account.Name,
            Chain = "local",
            Cluster = VaultSite.Cluster,
            KeyId = VaultSite.Treasury,
            Path = "m/44'/60'/0'/0/901",
        };
        foreach (var opening in new[] { wrong, wrong with { Name = "renamed", Path = account.Status.Path } })
        {
            var refusal = (await site.Wallet.OpenAccountAsync(opening, Cancellation)).Refusal!;
            Assert.Contains($"of the key 1/treasury {account.Status.Path}", refusal.Detail, StringComparison.Ordinal);
        }

        await site.OpenAsync(opening => opening with { Name = account.Name, Path = account.Status.Path });
        Assert.Equal(RefusalCode.GridUnavailable, (await account.TryAsync(account.Order("WD-1"))).Code());
        await VaultSite.UntilAsync("the node is read", async () => !(await RepairAsync()).IsHeld);
        await account.UntilAsync("WD-1", Final);
    }

    [Fact]
    public async Task Nothing_is_sent_or_told_as_dropped_before_an_enclave_has_noted_it()
    {
        using var key = PrivateKey.Generate();
        var account = await site.OpenAsync(opening => opening with { KeyId = null, OwnKey = EthereumAddress.Of(key.PublicKey).ToString() });
        var transaction = EthereumTransaction.DecodeUnsigned((await account.SendAsync("paid")).Unsigned!.Value.Span).Value;
        await account.SendAsync("refunded");
        await Task.WhenAll(site.Site.Enclaves.Select(enclave => enclave.KillAsync()));

        await account.SubmitAsync("paid", transaction.EncodeSigned(key.Sign(transaction.SigningHash.ToArray())));
        await account.UntilItSaysAsync("paid", "no enclave takes the wallet's note");
        Assert.Equal(RefusalCode.GridUnavailable, (await account.CancelAsync("refunded")).Code());
        Assert.Equal("0", await account.ReceivedAsync());
        Assert.Empty(await EndsAsync(account));

        await Task.WhenAll(site.Site.Enclaves.Select(enclave => enclave.StartAsync()));
        await account.UntilAsync("paid", Final);
        Assert.Equal(["paid payment.final", "refunded payment.dropped"], await EndsAsync(account));
    }

    [Fact]
    public async Task A_restore_that_loses_no_note_holds_nothing()
    {
        var account = await site.OpenAsync();
        await account.PayAsync(account.Order("before"), Final);
        var backup = await site.Site.BackUpDatabaseAsync();
        await account.SendAsync("never-sent");
        await site.Site.RestoreDatabaseAsync(backup);

        await account.PayAsync(account.Order("never-sent"), Final);
        Assert.Null((await RepairAsync()).Noticed);
    }

    [Fact]
    public async Task A_batch_that_was_rejected_since_the_backup_asks_for_no_approval()
    {
        var account = await site.OpenAsync();
        var batch = (await site.SendAsync(account, TestBatches.Order("march", account.Payout("a"), account.Payout("b")))).Value;
        var backup = await site.Site.BackUpDatabaseAsync();
        await site.Site.RejectAsync(batch.RequestId, 0);
        await VaultSite.UntilAsync("both are told", async () => (await EndsAsync(account)).Count == 2);

        await site.Site.RestoreDatabaseAsync(backup);
        await RepairAsync();
        await VaultSite.UntilAsync("its request is closed", async () =>
            (await site.Site.Grid.GetRequestAsync(batch.RequestId, Cancellation)).Value.State != RequestState.Open.Name()
        );
    }

    [Fact]
    public async Task A_drop_stands_when_a_newer_backup_is_restored_after_an_older_one()
    {
        var account = await site.OpenAsync();
        var older = await site.Site.BackUpDatabaseAsync();
        await account.SendAsync("first");
        await account.SendAsync("WD-1");
        var newer = await site.Site.BackUpDatabaseAsync();
        await site.Site.RestoreDatabaseAsync(older);
        await account.SendAsync("WD-1");
        await account.CancelAsync("WD-1");

        await site.Site.RestoreDatabaseAsync(newer);
        await RepairAsync();
        Assert.Equal(Dropped, (await account.SendAsync("WD-1")).State);
    }

    [Fact]
    public async Task A_node_that_missed_a_note_cannot_vouch_alone_and_another_cluster_not_at_all()
    {
        var account = await site.OpenAsync();
        var backup = await site.Site.BackUpDatabaseAsync();
        Assert.False((await RepairAsync()).IsHeld);
        await site.Site.Enclaves[1].KillAsync();
        await account.PayAsync(account.Order("WD-1"), Final);
        await site.Site.Enclaves[0].KillAsync();
        await site.Site.RestoreDatabaseAsync(backup);
        Assert.Contains("nodes 1/1, 1/2:", (await account.TryAsync(account.Order("WD-1"))).Refusal!.Detail, StringComparison.Ordinal);

        await site.Site.Enclaves[1].StartAsync();
        await VaultSite.UntilAsync("only the other is lacking", async () => (await RepairAsync()) is { IsHeld: true, Lacks: [_] });
        Assert.Contains("nodes 1/1:", (await account.TryAsync(account.Order("WD-1"))).Refusal!.Detail, StringComparison.Ordinal);

        await site.Site.Enclaves[0].StartAsync();
        await VaultSite.UntilAsync("the note is found", async () => !(await RepairAsync()).IsHeld);
        await account.UntilAsync("WD-1", Final);
    }

    [Fact]
    public async Task A_node_that_an_operator_does_without_holds_no_later_start_until_it_is_back()
    {
        var account = await site.OpenAsync();
        await site.Site.Enclaves[1].KillAsync();
        await site.Site.RestartSiloAsync();
        Assert.Equal(RefusalCode.GridUnavailable, (await account.TryAsync(account.Order("WD-1"))).Code());

        Assert.False((await RepairAsync(acceptsLacks: true)).IsHeld);
        await site.Site.RestartSiloAsync();
        await account.PayAsync(account.Order("WD-1"), Final);
        await site.Site.Enclaves[1].StartAsync();
        var nodes = site.Site.Enclaves;
        await VaultSite.UntilAsync("a start waits for it again", async () =>
        {
            // The journal looks for it in the background, once a second.
            await Task.Delay(TimeSpan.FromSeconds(2), Cancellation);
            await site.Site.Grains.GetGrain<IWalletJournalGrain>(IGridGrain.Key).CheckAllAsync(Cancellation);
            await Task.Delay(TimeSpan.FromSeconds(1), Cancellation);
            await nodes[1].KillAsync();
            await site.Site.RestartSiloAsync();
            var refusal = (await account.TryAsync(account.Order("WD-1"))).Refusal;
            await nodes[1].StartAsync();
            return refusal is not null;
        });
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_failover_under_a_running_silo_is_noticed(bool hasRestarted)
    {
        var account = await site.OpenAsync();
        var backup = await site.Site.BackUpDatabaseAsync();
        await account.PayAsync(account.Order("WD-1"), Final);
        if (hasRestarted)
            await site.Site.RestartSiloAsync();
        await account.SendAsync("WD-1");
        site.Site.RewindDatabase(backup);

        Assert.Equal(RefusalCode.GridUnavailable, (await account.TryAsync(account.Order("WD-1"))).Code());
        await VaultSite.UntilAsync("it is repaired", async () =>
            await site.Wallet.RepairAsync(new WalletRepairOrder(), Cancellation) is { Refusal: null, Value.IsHeld: false }
        );
        await account.UntilAsync("WD-1", Final);
        await site.Site.RestartSiloAsync();
    }

    [Fact]
    public async Task A_submitted_transaction_that_its_signer_sent_is_noted_too()
    {
        using var key = PrivateKey.Generate();
        var account = await site.OpenAsync(opening => opening with { KeyId = null, OwnKey = EthereumAddress.Of(key.PublicKey).ToString() });
        var backup = await site.Site.BackUpDatabaseAsync();
        var transaction = EthereumTransaction.DecodeUnsigned((await account.SendAsync("WD-1")).Unsigned!.Value.Span).Value;
        var signed = transaction.EncodeSigned(key.Sign(transaction.SigningHash.ToArray()));
        await Task.WhenAll(site.Site.Enclaves.Select(enclave => enclave.KillAsync()));
        await account.SubmitAsync("WD-1", signed);
        await site.Chain.Client.SendAsync(EthereumTransaction.DecodeSigned(signed).Value, Cancellation);
        await VaultSite.UntilAsync("it is mined", async () => await account.ReceivedAsync() == "1");
        await Task.WhenAll(site.Site.Enclaves.Select(enclave => enclave.StartAsync()));
        await account.UntilAsync("WD-1", Final);

        await site.Site.RestoreDatabaseAsync(backup);
        await RepairAsync();
        await account.UntilAsync("WD-1", Final);
    }

    private static async Task<List<string>> EndsAsync(TestAccount account) =>
        [
            .. (await account.EventsAsync())
                .Where(news => news.Data.Payment is { } payment && IsEnd(payment.State))
                .Select(news => $"{news.Data.Payment!.Id} {news.Type}")
                .Order(StringComparer.Ordinal),
        ];

    private async Task<WalletRepairStatus> RepairAsync(bool acceptsLacks = false) =>
        (await site.Wallet.RepairAsync(new WalletRepairOrder { AcceptLacks = acceptsLacks }, Cancellation)).Value;

    private async Task<DepositStatus> FinalDepositAsync(TestAccount account)
    {
        IReadOnlyList<DepositStatus> final = [];
        await VaultSite.UntilAsync("the deposit is final", async () =>
        {
            await site.Chain.MineAsync(1);
            final = (await site.Wallet.ListDepositsAsync(account.Name, new() { State = DepositStates.Final }, Cancellation)).Value.Items;
            return final.Any(deposit => deposit.Reference is not null);
        });
        return Assert.Single(final, deposit => deposit.Reference is not null);
    }
}
