using System.Text.Json.Nodes;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;
using static VaultGrid.Client.DepositStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>All the ways in which an EVM address is paid, and those that only look like it.</summary>
public sealed class EvmDepositTests(WalletSite site) : AnvilDepositTests(site)
{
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
        await Site.Chain.AutomineAsync(false);
        Site.Node.Lie("eth_getBlockByNumber", block =>
        {
            if ((string?)block?["number"] == next)
                block["withdrawals"] = JsonNode.Parse($$"""[{"index":"0x9","address":"{{staker.Address}}","amount":"0x3b9aca00"}]""");
            return block;
        });

        await Site.Chain.CallAsync("anvil_setCoinbase", miner.Address);
        await BeginCallAsync(await ContractAsync("00"), Evm(miner), 0);
        await MineWithGainAsync(Evm(staker), Ether);
        await Site.Chain.CallAsync("anvil_setCoinbase", default(EthereumAddress).ToString());
        var deposits = await SettleAsync(account);

        var tips = (await Site.Chain.Client.BalanceAsync(Evm(miner), cancellationToken: Cancellation)).Value;
        Assert.Equal([("staker", "1"), ("miner", EtherAmount.Scale(tips, 18))], deposits.Select(one => (one.Reference, one.Amount)));
    }

    [Fact, OnLoop]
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

    [Fact, OnLoop]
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

    [Fact, OnLoop]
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

    [Fact, OnLoop]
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
}
