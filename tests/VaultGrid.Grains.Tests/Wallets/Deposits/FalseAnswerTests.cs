using System.Text.Json.Nodes;
using VaultGrid.Chain.Evm;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Answers that are wrong in a way which only two steps together would turn into a credit.</summary>
public sealed class FalseAnswerTests(WalletSite site) : AnvilDepositTests(site)
{
    private const string Stranger = "0x00000000000000000000000000000000000000aa";

    [Theory, OnLoop, InlineData(true), InlineData(false)]
    public async Task What_a_trace_has_an_address_without_code_pay_is_no_room_for_a_deposit(bool isAlsoPaid)
    {
        var (account, alice) = await OpenAsync();
        await ReconcileAsync(account);
        AddCalls(transaction: null, isAlsoPaid ? [(Stranger, $"{alice}"), ($"{alice}", Stranger)] : [($"{alice}", Stranger)]);

        await PayAsync(await ContractAsync("00"), 1);
        Assert.Empty(await SettleAsync(account));
        await Wait.UntilAsync("the alarm is raised", async () => (await AlarmsAsync(account, "balance")).Count > 0);

        Site.Node.Reset();
        Assert.Empty(await RescanAsync(account, (await ReconcileAsync(account)).FromBlock!.Value));
    }

    [Fact, OnLoop]
    public async Task A_false_trace_in_a_gap_does_not_take_the_place_of_an_older_deposit()
    {
        var (account, alice) = await OpenAsync();
        Site.Node.IsDown = true;
        await PayAsync(alice, Ether);
        AddCalls($"{(await PayAsync(await ContractAsync("00"), 1)).Transaction}", [(Stranger, $"{alice}")]);

        Assert.Equal([("1", "value")], await EndOutageAsync(account));
    }

    [Fact, OnLoop]
    public async Task A_false_trace_at_the_head_does_not_use_the_room_of_a_gap()
    {
        var (account, alice) = await OpenAsync();
        var sink = await ContractAsync("00");
        Site.Node.IsDown = true;
        var paid = (long)(await PayAsync(alice, Ether)).BlockNumber;
        await Site.Chain.MineAsync(40, Cancellation);
        var (head, opening) = (await HeightAsync(), HoldBlocks(number => number == paid));
        Prune(number => number <= head);
        AddCalls($"{(await PayAsync(sink, 1)).Transaction}", [(Stranger, $"{alice}")]);
        Site.Node.IsDown = false;
        await UntilWatchAsync(account, "the head is in doubt", watch => watch.Unread?.Any(entry => entry.Lacks == "balances") is true);

        opening.SetResult();

        Assert.Equal([("1", "value")], await ReadAllAsync(account));
    }

    [Fact, OnLoop]
    public async Task Coin_that_an_address_once_lost_costs_no_later_deposit_its_transaction()
    {
        var (account, alice) = await OpenAsync();
        await PayAsync(alice, Ether);
        await ReconcileAsync(account);
        await Site.Chain.FundAsync(alice, Ether - 1, Cancellation);
        await ReconcileAsync(account);
        Site.Node.IsDown = true;
        await PayAsync(alice, 2 * Ether);

        Assert.Equal([("1", "value"), ("2", "value")], await EndOutageAsync(account));
    }

    [Fact, OnLoop]
    public async Task Balances_that_are_wrong_for_a_while_lose_no_deposit()
    {
        var (account, alice) = await OpenAsync();
        Site.Node.Lie("eth_getBalance", _ => "0x0");
        await PayAsync(alice, Ether);
        await PayByContractAsync(alice, 2 * Ether);
        Assert.Empty(await SettleAsync(account));

        Site.Node.Reset();

        Assert.Equal([("1", "value"), ("2", "call 1")], (await ReadAllAsync(account)).Order());
    }

    [Fact, OnLoop]
    public async Task A_sweep_whose_receipt_is_overdue_is_not_credited_as_a_surplus()
    {
        var (account, alice) = await OpenAsync();
        await PayAsync(alice, 3 * Ether);
        await ReconcileAsync(account);
        Site.Node.Lie("eth_getBlockReceipts", _ => new JsonArray());
        Site.Node.Lie("eth_getTransactionReceipt", _ => null);
        await Site.Chain.CallAsync("anvil_impersonateAccount", $"{alice}");
        await Site.Chain.TransactAsync(new EvmCall(account.Address) { From = alice, Value = 2 * Ether }, Cancellation);

        await RescanAsync(account, (await ReconcileAsync(account)).FromBlock!.Value);
        Site.Node.Reset();

        Assert.Equal([("3", "value")], await ReadAllAsync(account));
        Assert.Contains("a rescan has not credited", Assert.Single(await AlarmsAsync(account, "balance")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_receipt_that_lost_one_of_two_like_logs_credits_no_token_twice()
    {
        var (account, alice) = await OpenAsync();

        // transfer(alice, 5), then transfer(alice, 7).
        var call = $"6000600060446000600073{Digits(Site.Usdc.Contract!.Value)}5af150";
        var payer = await ContractAsync($"63a9059cbb60e01b60005273{Digits(alice)}6004526005602452{call}6007602452{call}00");
        var block = (long)(await Site.Chain.MintAsync(Site.Usdc, payer, 100, Cancellation)).BlockNumber;
        Site.Node.Lie("eth_getBlockReceipts", receipts =>
        {
            if (receipts![0]!["logs"] is JsonArray { Count: 2 } logs)
                logs.RemoveAt(0);
            return receipts;
        });
        await CallAsync(payer, alice, 0);
        await SettleAsync(account);

        Site.Node.Reset();
        Assert.Equal(["5", "7"], (await RescanAsync(account, block)).Select(deposit => deposit.Units));
    }

    [Fact, OnLoop]
    public async Task An_address_that_is_paid_in_a_replaced_height_is_found_by_the_next_try()
    {
        var (account, _) = await OpenAsync();
        var snapshot = (await Site.Chain.CallAsync("evm_snapshot")).GetString();
        await Site.Chain.MineAsync(1, Cancellation);
        var (tip, calls) = (await HeightAsync(), 0);
        await UntilWatchAsync(account, "it has the tip", watch => watch.Block == tip);
        var bob = Evm(await AddressAsync(account, "bob"));
        Site.Node.On("eth_getBalance", call =>
            Interlocked.Increment(ref calls) == 1 ? Task.FromResult(call.Http.Response.StatusCode = 504) : call.PassAsync()
        );

        await Site.Chain.CallAsync("evm_revert", snapshot);
        await PayAsync(bob, Ether);

        Assert.Equal([("1", "value")], await ReadAllAsync(account));
    }

    // Calls of one ether each, in the trace of one transaction or of any.
    private void AddCalls(string? transaction, (string From, string To)[] calls) => Site.Node.Lie(Traces, traces =>
        {
            var frames = calls.Select(call => $$"""{"type":"CALL","from":"{{call.From}}","to":"{{call.To}}","value":"0x{{Ether:x}}"}""");
            if (transaction is null || (string?)traces![0]!["txHash"] == transaction)
                traces![0]!["result"]!["calls"] = JsonNode.Parse($"[{string.Join(',', frames)}]");
            return traces;
        });

    // The node comes back many blocks later, with the states of the newest only.
    private async Task<IEnumerable<(string, string)>> EndOutageAsync(TestAccount account)
    {
        await Site.Chain.MineAsync(50, Cancellation);
        var head = await HeightAsync();
        Prune(number => number < head - 4);
        Site.Node.IsDown = false;
        return await ReadAllAsync(account);
    }

    private async Task<IEnumerable<(string, string)>> ReadAllAsync(TestAccount account)
    {
        await SettleAsync(account);
        Site.Node.On(Traces, call => call.PassAsync());
        await UntilWatchAsync(account, "nothing is unread", watch => watch.Unread is null);
        return (await DepositsAsync(account)).Select(deposit => (deposit.Amount, deposit.Position));
    }
}
