using System.Text.Json.Nodes;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;
using static VaultGrid.Client.DepositStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>No coin is credited that an address's balance doesn't show, and what it shows can be credited.</summary>
public sealed class BalanceDepositTests(WalletSite site) : AnvilDepositTests(site)
{
    [Theory, OnLoop, InlineData(true), InlineData(false)]
    public async Task A_trace_that_says_more_than_the_balance_gained_credits_only_the_gain(bool hasStates)
    {
        var (account, alice) = await OpenAsync();
        await PayAsync(alice, 4 * Ether);
        await SettleAsync(account);
        var block = await HeightAsync() + 1;
        Prune(number => !hasStates && number < block);
        DoubleCalls();

        await PayByContractAsync(alice, Ether);
        await SettleAsync(account);

        Assert.Equal(["4", "1"], (await UntilAsync(account, Final, Final)).Select(deposit => deposit.Amount));
        await VaultSite.UntilAsync("the alarm is raised", async () => (await AlarmsAsync(account, "balance")).Count > 0);
        Assert.Contains($"pay 2 ETH to {alice}", Assert.Single(await AlarmsAsync(account, "balance")), StringComparison.Ordinal);
        Site.Node.Reset();
        Assert.Equal(2, (await RescanAsync(account, block)).Count);
    }

    [Fact, OnLoop]
    public async Task A_withdrawal_that_moves_no_coin_credits_nothing_whatever_the_profile_says()
    {
        var (account, alice) = await OpenAsync();
        var next = $"0x{await HeightAsync() + 1:x}";
        Site.Node.Lie("eth_getBlockByNumber", block =>
        {
            if ((string?)block?["number"] == next)
                block["withdrawals"] = JsonNode.Parse($$"""[{"index":"0x9","address":"{{alice}}","amount":"0x3b9aca00"}]""");
            return block;
        });

        var paid = await PayAsync(alice, 2 * Ether);

        Assert.Equal(paid.Transaction.ToString(), Assert.Single(await SettleAsync(account)).Hash);
    }

    [Fact]
    public async Task What_an_address_spends_in_the_same_block_is_counted_in()
    {
        var (account, alice) = await OpenAsync();
        await PayAsync(alice, 3 * Ether);
        await Site.Chain.AutomineAsync(false);
        await SpendAsync(alice, 2 * Ether);
        await BeginCallAsync(await ContractAsync(Forward), alice, Ether);
        await Site.Chain.MineAsync(1, Cancellation);

        Assert.Equal([("3", "value"), ("1", "call 1")], (await SettleAsync(account)).Select(one => (one.Amount, one.Position)));
        Assert.Empty(await AlarmsAsync(account, "balance"));
    }

    [Fact, OnLoop]
    public async Task After_an_outage_a_node_with_only_recent_states_shows_deposits_that_were_spent_since()
    {
        var (account, alice) = await OpenAsync();
        Site.Node.IsDown = true;
        var first = await PayByContractAsync(alice, 3 * Ether);
        await MinedAsync(await SpendAsync(alice, 2 * Ether));
        var second = await PayAsync(alice, Ether);
        await Site.Chain.MineAsync(50, Cancellation);
        var head = await HeightAsync();
        Prune(number => number < head - 4);
        Site.Node.IsDown = false;

        await SettleAsync(account);

        Assert.Equal(
            [$"{first.Transaction}", $"{second.Transaction}"],
            (await UntilAsync(account, Final, Final)).OrderBy(one => one.Block).Select(one => one.Hash)
        );
        Assert.Empty(await AlarmsAsync(account, "balance"));
    }

    [Fact, OnLoop]
    public async Task A_past_that_the_accounts_own_address_had_before_it_was_watched_gives_a_false_trace_no_room()
    {
        var (account, _) = await OpenAsync();
        await ReconcileAsync(account);
        var block = await HeightAsync() + 1;
        Prune(number => number < block);
        DoubleCalls();

        await PayByContractAsync(account.Address, Ether);
        await SettleAsync(account);

        Assert.Equal("1", (await UntilAsync(account, Final))[0].Amount);
    }

    [Theory, OnLoop, InlineData(true), InlineData(false)]
    public async Task Coin_beside_all_calls_is_named_by_a_reconciliation_and_booked_once_by_a_rescan(bool hasStates)
    {
        var (account, alice) = await OpenAsync();
        await AddressAsync(account, "bob");
        await PayAsync(alice, Ether);
        await ReconcileAsync(account);
        await MineWithGainAsync(alice, 5 * Ether);
        Assert.Single(await RescanAsync(account, await HeightAsync() - 2));

        var found = await ReconcileAsync(account);
        var named = Assert.Single(found.Assets[0].Addresses!);
        Assert.Equal(($"{alice}", "alice", "5"), (named.Address, named.Reference, named.Unexplained));

        Prune(_ => !hasStates);
        var deposits = await RescanAsync(account, found.FromBlock!.Value);
        Assert.Equal([("1", Final), ("5", Final)], deposits.Select(one => (one.Amount, one.State)));
        Assert.StartsWith(hasStates ? "balance in block" : "unexplained balance", deposits[1].Position, StringComparison.Ordinal);

        Site.Node.Reset();
        Assert.Equal(deposits, await RescanAsync(account, found.FromBlock!.Value));
        Assert.Equal(ReconciliationStates.Balanced, (await ReconcileAsync(account)).State);
    }

    [Fact, OnLoop]
    public async Task Coin_that_was_booked_as_a_surplus_is_not_credited_again_by_a_late_trace()
    {
        var (account, alice) = await OpenAsync();
        await ReconcileAsync(account);
        ForbidTraces();
        Prune(_ => true);
        await PayByContractAsync(alice, Ether);
        var found = await ReconcileAsync(account);
        var booked = Assert.Single(await RescanAsync(account, found.FromBlock!.Value));

        Site.Node.Reset();
        await UntilWatchAsync(account, "nothing is unread", watch => watch.Unread is null);

        Assert.Equal([booked], await DepositsAsync(account));
    }

    [Fact, OnLoop]
    public async Task A_first_reconciliation_takes_no_uncredited_coin_for_an_opening_balance()
    {
        var (account, alice) = await OpenAsync();
        await MineWithGainAsync(alice, 5 * Ether);

        var coin = (await ReconcileAsync(account)).Assets[0];

        Assert.Equal(("10", "5"), (coin.Opening, coin.Unexplained));
    }

    private void DoubleCalls() => Site.Node.Lie(Traces, traces =>
        {
            if (traces![0]!["result"]!["calls"] is JsonArray calls)
                calls.Add(calls[0]!.DeepClone());
            return traces;
        });

    private async Task<System.Text.Json.JsonElement> SpendAsync(EthereumAddress from, ulong wei)
    {
        await Site.Chain.CallAsync("anvil_impersonateAccount", from.ToString());
        return await Site.Chain.CallAsync(
            "eth_sendTransaction",
            new EvmCall(await ContractAsync("00")) { From = from, Value = wei }.ToJson()
        );
    }
}
