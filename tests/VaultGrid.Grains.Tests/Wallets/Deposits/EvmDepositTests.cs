using System.Security.Cryptography;
using System.Text.Json.Nodes;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;
using static VaultGrid.Client.DepositStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>All the ways in which an address on anvil is paid, and those that only look like it.</summary>
public sealed class EvmDepositTests(WalletSite site) : DepositTests(site)
{
    private const ulong Ether = EtherAmount.WeiPerEther;

    // CALL the address in the call data with the call's value.
    private const string Forward = "6000600060006000346000355af1";

    [Fact]
    public async Task Coin_and_token_are_seen_and_then_final_once()
    {
        var account = await Site.OpenAsync();
        var alice = await AddressAsync(account, "alice");

        var receipt = await PayAsync(Evm(alice), Ether / 2);
        var seen = (await UntilAsync(account, Seen))[0];
        await Site.Chain.MintAsync(Site.Usdc, account.Address, 1_500_000, Cancellation);
        var deposits = await SettleAsync(account);

        Assert.Equal(
            [("alice", "0.5", "ETH", Final), (null, "1.5", "USDC", Final)],
            deposits.Select(deposit => (deposit.Reference, deposit.Amount, deposit.Asset, deposit.State))
        );
        Assert.Equal((seen.Id, receipt.Transaction.ToString(), receipt.BlockHash.ToString()), (deposits[0].Id, seen.Hash, seen.BlockHash));
        Assert.Equal(["deposit.seen", "deposit.final"], await EventsAsync(account, seen));
        Assert.Equal(
            [("500000000000000000", 18), ("1500000", 6)],
            from news in await account.EventsAsync()
            where news.Type == EventTypes.DepositFinal
            select (news.Data.Deposit!.Units, news.Data.Deposit.Decimals)
        );
        Assert.Equal([deposits[0]], await ListAsync(new DepositQuery { State = Final, Reference = "alice" }));
        Assert.Empty(await ListAsync(new DepositQuery { State = Seen }));

        async Task<IReadOnlyList<DepositStatus>> ListAsync(DepositQuery query) =>
            (await Site.Wallet.ListDepositsAsync(account.Name, query, Cancellation)).Value.Items;
    }

    [Fact]
    public async Task Contracts_deposit_exactly_what_the_address_gains()
    {
        var account = await Site.OpenAsync();
        var alice = Evm(await AddressAsync(account, "alice"));
        var reverting = await ContractAsync($"{Forward}60006000fd");
        string[] codes =
        [
            Forward,
            "600035ff", // SELFDESTRUCT
            $"{Forward}60006000600060006000305af1", // Then calls itself, hundreds deep.
            $"366000600037600060003660003473{Digits(reverting)}5af1", // Succeeds, though the contract that it calls pays and reverts.
            "60006000600060006000355af4", // DELEGATECALL
            $"{Forward}60006000fd",
        ];

        foreach (var (at, code) in codes.Index())
            await CallAsync(await ContractAsync(code), alice, (ulong)(at + 1) * Ether);
        var deposits = await SettleAsync(account);

        Assert.Equal(["1", "2", "3"], deposits.Select(deposit => deposit.Amount));
        Assert.Equal((UInt256)(6 * Ether), (await Site.Chain.Client.BalanceAsync(alice, cancellationToken: Cancellation)).Value);
    }

    [Fact]
    public async Task Unknown_tokens_and_transfers_of_nothing_are_no_deposits()
    {
        var account = await Site.OpenAsync();
        var alice = Evm(await AddressAsync(account, "alice"));

        await Site.Chain.MintAsync(await Site.Chain.DeployTokenAsync("USDC", 6, Cancellation), alice, 7, Cancellation);
        await Site.Chain.MintAsync(Site.Usdc, alice, 0, Cancellation);
        await PayAsync(alice, 0);

        Assert.Empty(await SettleAsync(account));
    }

    [Fact]
    public async Task A_token_of_the_keys_rules_is_a_deposit()
    {
        var token = await Site.Chain.DeployTokenAsync("EURC", 2, Cancellation);
        var rules = PolicyRules
            .Create([PolicyRule.Understand("permit transfer").Value], [new("eip155:31337", token.Contract.ToString()!, "EURC", 2)], [], [])
            .Value;
        var policy = Site.Policy("euros", rules: rules);
        await Site.MakeKeyAsync(policy);
        var account = await Site.OpenAsync(opening => opening with { KeyId = policy.KeyId });

        await Site.Chain.MintAsync(token, Evm(await AddressAsync(account, "alice")), 250, Cancellation);

        Assert.Equal([("2.5", "EURC")], (await SettleAsync(account)).Select(deposit => (deposit.Amount, deposit.Asset)));
    }

    [Fact]
    public async Task A_withdrawal_and_a_miners_tips_are_deposits()
    {
        var account = await Site.OpenAsync();
        var (staker, miner) = (await AddressAsync(account, "staker"), await AddressAsync(account, "miner"));
        var next = $"0x{(await Site.Chain.Client.HeightAsync(Cancellation)).Value + 1:x}";
        Site.Node.Lie("eth_getBlockByNumber", block =>
        {
            if ((string?)block?["number"] == next)
                block["withdrawals"] = JsonNode.Parse($$"""[{"index":"0x9","address":"{{staker.Address}}","amount":"0x3b9aca00"}]""");
            return block;
        });

        await Site.Chain.CallAsync("anvil_setCoinbase", miner.Address);
        await CallAsync(await ContractAsync("00"), Evm(miner), 0);
        await Site.Chain.CallAsync("anvil_setCoinbase", default(EthereumAddress).ToString());
        var deposits = await SettleAsync(account);

        var tips = (await Site.Chain.Client.BalanceAsync(Evm(miner), cancellationToken: Cancellation)).Value;
        Assert.Equal([("staker", "1"), ("miner", EtherAmount.Scale(tips, 18))], deposits.Select(one => (one.Reference, one.Amount)));
    }

    [Fact]
    public async Task A_payout_to_a_customer_is_a_deposit_and_the_movements_balance()
    {
        var account = await Site.OpenAsync();
        var alice = await AddressAsync(account, "alice");

        await account.PayAsync(account.Order("to-alice", "2") with { To = alice.Address }, PaymentStates.Included);
        await Site.Chain.CallAsync("anvil_impersonateAccount", alice.Address);
        await Site.Chain.TransactAsync(new EvmCall(account.Address) { From = Evm(alice), Value = Ether }, Cancellation);
        await account.PayAsync(account.Order("away", "3"), PaymentStates.Included);
        var deposits = await SettleAsync(account);

        Assert.Equal([("alice", "2")], deposits.Select(deposit => (deposit.Reference, deposit.Amount)));
        Assert.Equal(await WeiAsync(account.Address) + await WeiAsync(Evm(alice)), (10m * Ether) + await NetAsync(account));

        async Task<decimal> WeiAsync(EthereumAddress address) =>
            Units((await Site.Chain.Client.BalanceAsync(address, cancellationToken: Cancellation)).Value);
    }

    [Fact]
    public async Task A_deposit_in_a_lost_block_is_lost_and_returns_under_its_id()
    {
        var account = await Site.OpenAsync();
        var alice = Evm(await AddressAsync(account, "alice"));
        await SettleAsync(account);
        var raw = await RawAsync(await Site.Chain.MintAsync(Site.Usdc, alice, 1, Cancellation));
        await PayAsync(alice, Ether);
        var seen = await UntilAsync(account, Seen, Seen);

        await Site.Chain.ReorganiseAsync(2, Cancellation);
        await UntilAsync(account, Lost, Lost);
        await SendAsync(raw);
        var deposits = await SettleAsync(account);

        Assert.Equal([(seen[0].Id, Final), (seen[1].Id, Lost)], deposits.Select(deposit => (deposit.Id, deposit.State)));
        Assert.Equal(["deposit.seen", "deposit.lost", "deposit.seen", "deposit.final"], await EventsAsync(account, seen[0]));
    }

    [Fact]
    public async Task A_lost_final_block_stops_crediting_until_it_is_resumed()
    {
        var account = await Site.OpenAsync();
        var alice = Evm(await AddressAsync(account, "alice"));
        await SettleAsync(account);
        var (kept, dropped) = (await RawAsync(await PayAsync(alice, Ether)), await RawAsync(await PayAsync(alice, 2 * Ether)));
        var final = await SettleAsync(account);

        await Site.Chain.ReorganiseAsync(4, Cancellation);
        await UntilWatchAsync(account, "the alarm is raised", watch => watch.Alarm is not null);
        await SendAsync(kept);
        await account.PayAsync(account.Order("goes-on") with { To = alice.ToString(), Amount = "3" }, PaymentStates.Final);
        Assert.Equal(final, await DepositsAsync(account));

        Assert.Null((await Site.Wallet.ResumeWatchAsync(account.Name, Cancellation)).Value.Alarm);
        var deposits = await SettleAsync(account);
        Assert.Equal(
            [("1", Final, null), ("2", Lost, true), ("3", Final, null)],
            deposits.Select(one => (one.Amount, one.State, one.WasFinal))
        );
        Assert.Equal(["deposit.seen", "deposit.final"], await EventsAsync(account, final[0]));

        await SendAsync(dropped);
        var returned = (await SettleAsync(account))[^1];
        Assert.Equal((final[1].Hash, Final), (returned.Hash, returned.State));
        Assert.Equal(["deposit.seen", "deposit.final", "deposit.lost"], await EventsAsync(account, final[1]));
    }

    [Fact]
    public async Task Nodes_without_traces_are_named_and_a_rescan_finds_what_they_hid()
    {
        var account = await Site.OpenAsync();
        var alice = Evm(await AddressAsync(account, "alice"));
        await SettleAsync(account);
        Site.Node.Fail("debug_traceBlockByHash", -32601, "the method does not exist");
        Site.Node.Fail("eth_call", -32000, "missing trie node");
        Site.Node.Fail("eth_getBlockReceipts", -32601, "the method does not exist");

        await CallAsync(await ContractAsync(Forward), alice, Ether);
        await PayAsync(alice, 2 * Ether);
        var direct = Assert.Single(await SettleAsync(account));
        var watch = await WatchOfAsync(account);
        Assert.Equal((direct.Block - 1, direct.Block), (watch.UntracedFrom, watch.UntracedThrough));

        Site.Node.Reset();
        var deposits = await RescanAsync(account, watch.UntracedFrom!.Value);
        Assert.Equal([("2", Final), ("1", Final)], deposits.Select(deposit => (deposit.Amount, deposit.State)));
        Assert.Equal(["deposit.seen", "deposit.final"], await EventsAsync(account, direct));
        Assert.Null((await WatchOfAsync(account)).UntracedFrom);
    }

    [Fact]
    public async Task A_block_that_no_node_can_trace_holds_deposits_up_only_for_a_while()
    {
        var account = await Site.OpenAsync();
        var alice = Evm(await AddressAsync(account, "alice"));
        await SettleAsync(account);
        Site.Node.Fail("debug_traceBlockByHash", -32000, "execution timeout");
        Site.Node.Fail("eth_call", -32000, "missing trie node");

        var heavy = (long)(await PayAsync(alice, Ether)).BlockNumber;
        await UntilWatchAsync(account, "it says what it waits for", watch => watch.Problem is not null);
        Assert.Empty(await DepositsAsync(account));
        await Site.Chain.MineAsync(33, Cancellation);

        await UntilAsync(account, Final);
        Assert.Equal(heavy, (await WatchOfAsync(account)).UntracedFrom);
        Site.Node.Reset();
        Assert.Single(await RescanAsync(account, heavy));
    }

    [Fact]
    public async Task A_later_gap_in_the_traces_raises_the_alarm_again()
    {
        var account = await Site.OpenAsync();
        var alice = Evm(await AddressAsync(account, "alice"));
        await SettleAsync(account);
        var start = (await Site.Site.Grid.Events.ListAsync(new EventQuery { After = EventQuery.Now }, Cancellation)).Value.Next;
        Site.Node.Fail("debug_traceBlockByHash", -32601, "the method does not exist");
        Site.Node.Fail("eth_call", -32000, "missing trie node");

        var first = await PayAsync(alice, Ether);
        await PayAsync(alice, Ether);
        await Site.Chain.MineAsync(33, Cancellation);
        await PayAsync(alice, Ether);
        await SettleAsync(account);
        Site.Node.Reset();
        await RescanAsync(account, (long)first.BlockNumber);

        var alarms = (await Site.Site.Grid.Events.ListAsync(new EventQuery { After = start, Types = ["alarm"] }, Cancellation)).Value.Items;
        Assert.Equal(
            ["alarm.raised", "alarm.raised", "alarm.cleared"],
            alarms.Where(news => news.Data.Alarm!.Kind == "untraced").Select(news => news.Type)
        );
    }

    [Fact]
    public async Task A_block_that_cannot_be_read_keeps_no_earlier_deposit_from_becoming_final()
    {
        var account = await Site.OpenAsync();
        var alice = Evm(await AddressAsync(account, "alice"));
        await PayAsync(alice, Ether);
        await UntilAsync(account, Seen);
        Site.Node.Fail("debug_traceBlockByHash", -32000, "execution timeout");

        await PayAsync(alice, Ether);
        await Site.Chain.MineAsync(2, Cancellation);

        await UntilAsync(account, Final);
        Site.Node.Reset();
        await UntilAsync(account, Final, Final);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_transaction_whose_receipt_is_too_large_stops_no_other_deposit(bool isRefusedByNode)
    {
        var account = await Site.OpenAsync();
        var alice = Evm(await AddressAsync(account, "alice"));
        var forward = await ContractAsync(Forward);
        await SettleAsync(account);
        await Site.Chain.AutomineAsync(false);
        var heavy = (await BeginCallAsync(forward, alice, Ether)).GetString();
        await BeginCallAsync(forward, alice, 2 * Ether);
        Site.Node.Fail("eth_getBlockReceipts", -32003, "response too large");
        Site.Node.On("eth_getTransactionReceipt", call => (string?)call.Parameters[0] == heavy ? OverflowAsync(call) : call.PassAsync());

        // As older nodes answer, so that a trace is found by its place in the block.
        Site.Node.Lie("debug_traceBlockByHash", traces =>
        {
            foreach (var trace in traces!.AsArray())
                trace!.AsObject().Remove("txHash");
            return traces;
        });
        await Site.Chain.MineAsync(1, Cancellation);

        var found = Assert.Single(await SettleAsync(account));
        Assert.Equal(("2", found.Block), (found.Amount, (await WatchOfAsync(account)).UntracedFrom));
        Site.Node.Reset();
        Assert.Equal(["2", "1"], (await RescanAsync(account, found.Block)).Select(deposit => deposit.Amount));

        Task OverflowAsync(ProxiedCall call) =>
            isRefusedByNode ? call.FailAsync(-32008, "Response is too big") : call.AnswerAsync(new string('0', 32 << 20));
    }

    [Fact]
    public async Task Receipts_that_keep_timing_out_together_are_read_one_by_one()
    {
        var account = await Site.OpenAsync();
        var alice = Evm(await AddressAsync(account, "alice"));
        await SettleAsync(account);
        Site.Node.On("eth_getBlockReceipts", call => Task.FromResult(call.Http.Response.StatusCode = 504));

        await PayAsync(alice, Ether);
        await Site.Chain.MineAsync(33, Cancellation);

        await UntilAsync(account, Final);
        Assert.Null((await WatchOfAsync(account)).UntracedFrom);
    }

    [Theory]
    [InlineData("eth_getBlockReceipts")]
    [InlineData("debug_traceBlockByHash")]
    public async Task A_lagging_nodes_empty_answer_holds_the_watcher_up(string method)
    {
        var account = await Site.OpenAsync();
        var alice = Evm(await AddressAsync(account, "alice"));
        await SettleAsync(account);
        Site.Node.Lie(method, _ => new JsonArray());

        await CallAsync(await ContractAsync(Forward), alice, Ether);
        await UntilWatchAsync(account, "it says what it waits for", watch => watch.Problem is not null);
        Site.Node.Reset();

        Assert.Equal("1", Assert.Single(await SettleAsync(account)).Amount);
    }

    [Fact]
    public async Task A_rescan_reaches_back_only_for_the_account_that_asks()
    {
        var (asking, other) = (await Site.OpenAsync(), await Site.OpenAsync());
        await AddressAsync(await Site.OpenAsync(), "keeps-the-watcher-running");
        var first = await PayAsync(asking.Address, Ether);
        await PayAsync(other.Address, Ether);
        Assert.Empty(await SettleAsync(asking));
        Assert.True((await Site.Wallet.WatchAsync(other.Name, new WatchOrder(), Cancellation)).Value.IsWatched);

        var found = await RescanAsync(asking, (long)first.BlockNumber);

        Assert.Equal(Final, Assert.Single(found).State);
        Assert.Equal(found, await RescanAsync(asking, (long)first.BlockNumber));
        Assert.Empty(await DepositsAsync(other));
    }

    [Fact]
    public async Task What_is_paid_while_the_silo_is_down_is_found_unasked()
    {
        var account = await Site.OpenAsync();
        var alice = await AddressAsync(account, "alice");

        await Site.Site.StopSiloAsync();
        await PayAsync(Evm(alice), Ether);
        await Site.Chain.MineAsync(20, Cancellation);
        await Site.Site.StartSiloAsync();

        await UntilAsync(account, Final);
        Assert.Equal(alice, await AddressAsync(account, "alice"));
    }

    private static string Digits(EthereumAddress address) => Convert.ToHexString(address.AsSpan());

    private Task<Receipt> PayAsync(EthereumAddress to, ulong wei) =>
        Site.Chain.TransactAsync(new EvmCall(to) { Value = wei }, Cancellation);

    private async Task<EthereumAddress> ContractAsync(string code)
    {
        var address = new EthereumAddress(RandomNumberGenerator.GetBytes(EthereumAddress.Size));
        await Site.Chain.CallAsync("anvil_setCode", address.ToString(), $"0x{code}");
        return address;
    }

    private async Task CallAsync(EthereumAddress contract, EthereumAddress argument, ulong wei) =>
        await MinedAsync(await BeginCallAsync(contract, argument, wei));

    // With a gas limit of its own: an estimate would fail for a call that reverts, and starve inner calls.
    private async Task<System.Text.Json.JsonElement> BeginCallAsync(EthereumAddress contract, EthereumAddress argument, ulong wei)
    {
        var sender = (await Site.Chain.CallAsync("eth_accounts"))[1].GetString();
        var call = new EvmCall(contract, Abi.Encode(argument)) { Value = wei }.ToJson();
        (call["from"], call["gas"], call["maxPriorityFeePerGas"]) = (sender, "0x40000", "0x3b9aca00");
        return await Site.Chain.CallAsync("eth_sendTransaction", call);
    }

    private async Task<string> RawAsync(Receipt receipt) =>
        (await Site.Chain.CallAsync("eth_getRawTransactionByHash", receipt.Transaction.ToString())).GetString()!;

    private async Task SendAsync(string raw) => await MinedAsync(await Site.Chain.CallAsync("eth_sendRawTransaction", raw));

    private Task MinedAsync(System.Text.Json.JsonElement hash) =>
        VaultSite.UntilAsync("the transaction is in a block", async () =>
            (await Site.Chain.CallAsync("eth_getTransactionReceipt", hash.GetString())).ValueKind != System.Text.Json.JsonValueKind.Null
        );
}
