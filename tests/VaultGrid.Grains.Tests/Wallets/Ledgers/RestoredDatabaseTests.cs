using Orleans.Storage;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Wallets;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The database goes back while enclaves and chains go on. That befalls all accounts, so this site is not shared.</summary>
[OnLoop]
public sealed class RestoredDatabaseTests(WalletSite site) : IClassFixture<WalletSite>, IAsyncLifetime
{
    private static CancellationToken Cancellation => VaultSite.Cancellation;

    public async ValueTask InitializeAsync() => await site.ResetAsync();

    public async ValueTask DisposeAsync()
    {
        await site.RenewIfFailedAsync();
        await RepairAsync();
    }

    [Fact]
    public async Task An_id_that_the_database_has_forgotten_is_not_paid_again()
    {
        var account = await site.OpenAsync();
        var backup = await site.Site.BackUpDatabaseAsync();
        var paid = await account.PayAsync(account.Order("WD-1"), Final);
        var version = (await account.EventsAsync())[^1].Version;
        await site.Site.RestoreDatabaseAsync(backup);

        Assert.Equal(paid.Hash, (await account.SendAsync("WD-1")).Hash);

        var repair = await RepairAsync();
        Assert.False(repair.IsHeld);
        Assert.Contains(new RecoveredAccount(account.Name, Sent: 1, Dropped: 0, Addresses: 0), repair.Accounts);
        var found = await account.UntilAsync("WD-1", Final);
        Assert.Equal(
            (paid.Hash, paid.To, paid.Amount, paid.Fee, paid.Purpose),
            (found.Hash, found.To, found.Amount, found.Fee, found.Purpose)
        );
        Assert.Equal(Final, (await account.SendAsync("WD-1")).State);
        Assert.Equal(RefusalCode.WalletConflict, (await account.TryAsync(account.Order("WD-1", "2"))).Code());
        Assert.True((await account.EventsAsync())[^1].Version > version);

        await account.PayAsync(account.Order("WD-2", "0.5"), Final);
        Assert.Equal("1.5", await account.ReceivedAsync());
        var alarms = await site.Site.Grid.Events.ListAsync(
            new EventQuery
            {
                Account = account.Name,
                Types = ["alarm"],
                Limit = PageQuery.LimitMax,
            },
            Cancellation
        );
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

        // Twice, since the second time the ledger also has what was noted after the first.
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

        Assert.Null((await account.SpeedUpAsync("slow")).Refusal);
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

        Assert.Contains(new RecoveredAccount(account.Name, Sent: 0, Dropped: 0, Addresses: 1), (await RepairAsync()).Accounts);
        var found = await FinalDepositAsync(account);
        Assert.Equal((credited.Id, "alice", address), (found.Id, found.Reference, found.Address));
    }

    [Fact]
    public async Task The_payouts_of_a_Bitcoin_batch_come_back_whether_the_backup_has_it_or_not()
    {
        site.Bitcoin.Need();
        var account = await site.OpenAsync(opening => opening with { Chain = "bitcoin:regtest", Path = "m/84'/1'/7'" });
        await site.Bitcoin.FundAsync(BitcoinAddress.Parse(account.Status.Address).Value.Script, [BitcoinAmount.SatoshiPerBitcoin]);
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
            Assert.Equal(2, (await site.Wallet.GetBatchAsync(account.Name, "b", Cancellation)).Value.Payouts.Count);
        }

        async Task<List<string>> PaidAsync() =>
            [.. (await account.StatementAsync()).Select(line => $"{line["id"]} {line["paid"]} {line["fee"]} {line["hash"]}").Order()];
    }

    [Fact]
    public async Task A_Bitcoin_payment_is_not_replaced_under_a_forgotten_one_that_spends_its_change()
    {
        site.Bitcoin.Need();
        var account = await site.OpenAsync(opening => opening with { Chain = "bitcoin:regtest", Path = "m/84'/1'/8'" });
        await site.Bitcoin.FundAsync(BitcoinAddress.Parse(account.Status.Address).Value.Script, [BitcoinAmount.SatoshiPerBitcoin]);
        await account.PayAsync(account.Order("parent", "0.1"), Sent);
        var backup = await site.Site.BackUpDatabaseAsync();
        var child = await account.PayAsync(account.Order("child", "0.2"), Sent);
        await site.Site.RestoreDatabaseAsync(backup);
        Assert.False((await RepairAsync()).IsHeld);

        Assert.Contains("up to child", (await account.CancelAsync("parent")).Refusal?.Detail, StringComparison.Ordinal);
        Assert.Equal(child.Hash, (await account.SendAsync("child", "0.2")).Hash);
        await account.UntilAsync("parent", Final);
        Assert.Equal(child.Hash, (await account.UntilAsync("child", Final)).Hash);
        await account.PayAsync(account.Order("next", "0.1"), Final);
    }

    [Fact]
    public async Task A_forgotten_account_opens_again_by_itself_and_no_other_takes_its_name_or_address()
    {
        var backup = await site.Site.BackUpDatabaseAsync();
        var account = await site.OpenAsync();
        await account.PayAsync(account.Order("WD-1"), Final);
        await site.Site.RestoreDatabaseAsync(backup);

        var wrong = new AccountOpening
        {
            Name = account.Name,
            Chain = "local",
            Cluster = VaultSite.Cluster,
            KeyId = VaultSite.Treasury,
            Path = "m/44'/60'/0'/0/901",
        };
        foreach (var opening in new[] { wrong, wrong with { Name = "renamed", Path = account.Status.Path } })
            Assert.Equal(RefusalCode.WalletConflict, (await site.Wallet.OpenAccountAsync(opening, Cancellation)).Code());
        await account.UntilAsync("WD-1", Final);
    }

    [Fact]
    public async Task Nothing_is_sent_or_told_as_dropped_before_a_majority_has_noted_it()
    {
        using var key = PrivateKey.Generate();
        var account = await site.OpenAsync(opening => opening with { KeyId = null, OwnKey = EthereumAddress.Of(key.PublicKey).ToString() });
        var transaction = EthereumTransaction.DecodeUnsigned((await account.SendAsync("paid")).Unsigned!.Value.Span).Value;
        await account.SendAsync("refunded");
        var ofGrid = await site.OpenAsync();
        var request = (await ofGrid.SendAsync("withdrawn")).RequestId!.Value;
        await site.Site.Enclaves[1].KillAsync();

        Assert.Equal(RefusalCode.GridUnavailable, (await ofGrid.CancelAsync("withdrawn")).Code());
        Assert.Equal(RefusalCode.GridUnavailable, (await site.Wallet.FindPaymentAsync(request, Cancellation)).Refusal?.Code);

        await account.SubmitAsync("paid", transaction.EncodeSigned(key.Sign(transaction.SigningHash.ToArray())));
        await account.UntilItSaysAsync("paid", "waits for a majority");
        Assert.Equal(RefusalCode.GridUnavailable, (await account.CancelAsync("refunded")).Code());
        Assert.Equal("0", await account.ReceivedAsync());
        Assert.Empty(await EndsAsync(account));
        Assert.Equal(RefusalCode.GridUnavailable, (await site.Wallet.GetPaymentAsync(account.Name, "refunded", Cancellation)).Code());
        Assert.Equal(RefusalCode.GridUnavailable, (await site.Wallet.GetPaymentAsync(account.Name, "never", Cancellation)).Code());
        Assert.Equal(RefusalCode.GridUnavailable, (await account.TryAsync(account.Order("too-much", "1000"))).Code());
        Assert.True((await RepairAsync()).IsHeld);
        await VaultSite.UntilAsync("monitoring hears", () => Task.FromResult(site.Site.Gauge("vaultgrid.wallet.held").Values.Sum() == 1));

        await site.Site.Enclaves[1].StartAsync();
        await account.UntilAsync("paid", Final);
        Assert.Equal(["paid payment.final", "refunded payment.dropped"], await EndsAsync(account));
        Assert.Equal(Dropped, (await site.Wallet.FindPaymentAsync(request, Cancellation)).Value.State);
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
        await account.PayAsync(account.Order("rival", "2"), Final);

        await site.Site.RestoreDatabaseAsync(newer);
        await RepairAsync();
        Assert.Equal(Dropped, (await account.SendAsync("WD-1")).State);
        Assert.Contains("has taken its place", (await account.GetAsync("first")).Detail, StringComparison.Ordinal);
        Assert.Equal(1, (await account.SendAsync("first")).Nonce);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_failover_under_a_running_silo_needs_nobody(bool hasRestarted)
    {
        var account = await site.OpenAsync();
        var backup = await site.Site.BackUpDatabaseAsync();
        await account.PayAsync(account.Order("WD-1"), Final);
        if (hasRestarted)
            await site.Site.RestartSiloAsync();
        await account.SendAsync("WD-1");
        site.Site.RewindDatabase(backup);

        Assert.NotNull((await account.GetAsync("WD-1")).Hash);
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

        // It may be a forgotten one, and an order's rights are checked by its account.
        Assert.Equal(RefusalCode.GridUnavailable, (await site.Wallet.GetAccountAsync("unheard", Cancellation)).Code());
        Assert.Equal(RefusalCode.GridUnavailable, (await site.Wallet.ListAddressesAsync("unheard", new(), Cancellation)).Code());
        await account.SubmitAsync("WD-1", signed);
        await site.Chain.Client.SendAsync(EthereumTransaction.DecodeSigned(signed).Value, Cancellation);
        await VaultSite.UntilAsync("it is mined", async () => await account.ReceivedAsync() == "1");
        await Task.WhenAll(site.Site.Enclaves.Select(enclave => enclave.StartAsync()));
        await account.UntilAsync("WD-1", Final);

        await site.Site.RestoreDatabaseAsync(backup);
        await RepairAsync();
        await account.UntilAsync("WD-1", Final);
    }

    [Fact]
    public async Task Ends_come_back_from_notes_where_the_chain_finds_no_transaction()
    {
        var account = await site.OpenAsync();
        var backup = await site.Site.BackUpDatabaseAsync();
        var ids = Enumerable.Range(0, LedgerBacklog.FinalStatesPerEntry).Select(number => $"WD-{number}").ToList();
        await site.SendAsync(account, TestBatches.Order("many", [.. ids.Select(id => account.Payout(id, "0.1"))]));
        await account.ApproveAsync(await account.GetAsync(ids[0]));
        foreach (var id in ids)
            await account.UntilAsync(id, Final);
        await account.SendAsync("next");
        await account.CancelAsync("next");
        var statement = await account.StatementAsync();
        site.Node.Lie("eth_getTransactionReceipt", _ => null);
        await site.Site.RestoreDatabaseAsync(backup);

        Assert.Contains(new RecoveredAccount(account.Name, ids.Count, Dropped: 1, Addresses: 0), (await RepairAsync()).Accounts);
        Assert.Empty(await site.Site.Service<IWalletStore>().ListUnderWayAsync(account.Name, Cancellation));
        Assert.Equal(statement.Where(IsPaid), (await account.StatementAsync()).Where(IsPaid));

        bool IsPaid(Dictionary<string, string> line) => ids.Contains(line["id"]);
    }

    [Fact]
    public async Task A_line_of_the_journal_that_comes_after_the_seeding_is_taken_in_and_noted()
    {
        var account = await site.OpenAsync();
        await account.PayAsync(account.Order("paid"), Final);
        var backup = await site.Site.BackUpDatabaseAsync();
        var store = site.Site.Service<IWalletStore>();
        var paid = (await store.FindPaymentAsync(account.Name, "paid", Cancellation))!.ToJournalLine();
        var refunded = paid with { Id = "late", Number = 2, Fate = PaymentFate.Dropped, Hash = null };
        StoredNote[] lines = [Indexed(refunded, 1), Indexed(paid with { Hash = "0xa" }, 2)];
        Assert.True(await store.AddJournalAsync(VaultSite.Cluster, JournalIndex.Closed, JournalIndex.Closed, lines));
        await VaultSite.UntilAsync("the row awaits lines", async () =>
            await store.FindAccountAsync(account.Name, Cancellation) is { Ledger: { } state } row
            && await store.CommitAsync(new(row with { Ledger = state with { AwaitsLines = true } }, [])) is not null
        );
        await RepairAsync();
        Assert.Equal(Final, (await account.GetAsync("paid")).State);

        await site.Site.RestoreDatabaseAsync(backup);
        Assert.Equal(Dropped, (await account.GetAsync("late")).State);

        StoredNote Indexed(PaymentNote line, long number)
        {
            var record = LedgerRecord.Create(new(VaultSite.Cluster.Number, number), line, site.Site.Service<IGrainStorageSerializer>());
            return new(JournalIndex.NameOf(account.Name), record.Place, record.Bytes);
        }
    }

    [Fact]
    public async Task A_payment_that_is_stored_as_final_takes_the_replacement_that_followed_the_loss_of_its_block()
    {
        var account = await site.OpenAsync();
        await account.PayAsync(account.Order("WD-1"), Final);
        var final = (await site.Site.Service<IWalletStore>().FindPaymentAsync(account.Name, "WD-1", Cancellation))!;
        var reopened = final with
        {
            State = PaymentState.Sent,
            Receipt = null,
            LostEnds = [new(final.State, final.Receipt!, [], final.Ordered, final.Ordered)],
        };
        var hash = Hash256.Sha256("replacement"u8).ToString();
        var replaced = reopened with { Versions = [final.Versions[0] with { Hash = hash }] };
        var loss = new EndsNote { Account = account.Name, Payments = [reopened] };
        var replacement = new PayoutNote { Account = account.Name, Payments = [replaced.WithOnlySentTransaction(hash)] };

        await site.Site.Grains.Account(account.Name).TakeBackAsync([loss, replacement], Cancellation);

        Assert.Contains(hash, (await account.UntilAsync("WD-1", Final)).Transactions.Select(sent => sent.Hash));
    }

    [Fact]
    public async Task The_key_of_the_seals_stays_in_the_silos()
    {
        var account = await site.OpenAsync();
        var bridge = site.Site.Grains.GetGrain<IWalletBridgeGrain>(IGridGrain.Key);

        Assert.NotEmpty((await site.Site.Service<IWalletStore>().FindAccountAsync(account.Name, Cancellation))!.Ledger!.SealKeys);
        Assert.Null((await bridge.GetAccountAsync(account.Name, Cancellation)).Value!.Ledger);
        Assert.Null((await bridge.RepairAsync(account.Name, Cancellation)).Value!.Ledger);
        Assert.All((await bridge.ListAccountsAsync(null, 10, Cancellation)).Value!.Items, listed => Assert.Null(listed.Ledger));
    }

    private static async Task<List<string>> EndsAsync(TestAccount account) =>
        [
            .. (await account.EventsAsync())
                .Where(news => news.Data.Payment is { } payment && IsEnd(payment.State))
                .Select(news => $"{news.Data.Payment!.Id} {news.Type}")
                .Order(StringComparer.Ordinal),
        ];

    private async Task<WalletRepairStatus> RepairAsync() => (await site.Wallet.RepairAsync(new WalletRepairOrder(), Cancellation)).Value;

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
