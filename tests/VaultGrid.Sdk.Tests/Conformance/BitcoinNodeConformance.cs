using System.Globalization;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Sdk.Tests;

/// <summary>
/// What a backend can rely on with Bitcoin: on two litecoind with different relay settings, which must agree, or on the node that
/// <c>make conformance</c> names. Each account begins with one coin of 0.01 BTC.
/// </summary>
[Collection(typeof(OnNodes))]
public sealed class BitcoinNodeConformance(NodesGrid grid) : IAsyncLifetime
{
    private const string Payee = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    private string _account = "";

    private RegtestChain Chain => grid.Chains.Bitcoin!;

    private IWallet Wallet => grid.Client.Wallet;

    public async ValueTask InitializeAsync()
    {
        Assert.SkipWhen(grid.Chains.Bitcoin is null, "litecoind is not installed (eng/setup test)");
        var account = await grid.OpenBitcoinAsync();
        _account = account.Name;
        await Wallet.WatchAsync(_account, new(), Cancel).Must();
        await Chain.PayAsync(account.Address, 1_000_000);
        await Chain.SettleAsync();
        await UntilAvailableAsync(0.01m);
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task A_payout_spends_the_change_of_one_that_is_in_no_block()
    {
        foreach (var id in new[] { "parent", "child" })
        {
            await grid.OwnCalls.PayAsync(_account, Payout(id), Cancel).Must();
            await UntilPooledAsync(id, Chain.Nodes);
        }

        await Chain.SettleAsync();

        await ExpectBooksAsync(0.002m, await UntilAsync("parent", Final), await UntilAsync("child", Final));
    }

    [Fact]
    public async Task A_batch_is_one_transaction()
    {
        var payout = new Payout
        {
            Id = "one",
            To = Payee,
            Amount = "0.001",
        };
        var order = new BatchOrder { Id = "batch", Payouts = [payout, payout with { Id = "two" }] };
        await grid.ApproveAsync((await Wallet.SendBatchAsync(_account, order, Cancel).Must()).RequestId);
        var hash = await UntilPooledAsync("one", Chain.Nodes);

        await Chain.SettleAsync();

        PaymentStatus[] paid = [await UntilAsync("one", Final), await UntilAsync("two", Final)];
        Assert.All(paid, payment => Assert.Equal(hash, payment.Hash));
        await ExpectBooksAsync(0.002m, paid);
    }

    [Fact]
    public async Task Every_pool_takes_a_speed_up_and_a_cancellation()
    {
        var first = await SendAsync("slow");

        await Wallet.SpeedUpAsync(_account, "slow", new() { Replaces = first }, Cancel).Must();
        Assert.NotEqual(first, await UntilPooledAsync("slow", Chain.Nodes));
        await Wallet.CancelAsync(_account, "slow", new(), Cancel).Must();
        await UntilPooledAsync("slow", Chain.Nodes);
        await Chain.SettleAsync();

        await ExpectBooksAsync(0, await UntilAsync("slow", Cancelled));
    }

    [Fact]
    public async Task A_payout_ends_by_its_first_version_although_one_pool_has_replaced_it()
    {
        var first = await SendAsync("raced");
        var transaction = await Chain.Nodes[0].TextAsync("getrawtransaction", first);

        // The other nodes value it so highly that they refuse its replacement.
        foreach (var node in Chain.Nodes.Skip(1))
            await node.CallAsync("prioritisetransaction", first, 0, 1_000_000);
        await Wallet.SpeedUpAsync(_account, "raced", new() { Replaces = first }, Cancel).Must();
        Assert.NotEqual(first, await UntilPooledAsync("raced", [Chain.Nodes[0]]));
        await Chain.MineOnlyAsync(transaction);
        await Chain.SettleAsync();

        var paid = await UntilAsync("raced", Final);
        Assert.Equal(first, paid.Hash);
        await ExpectBooksAsync(0.001m, paid);
    }

    [Theory]
    [InlineData(DepositStates.Final)]
    [InlineData(DepositStates.Lost)]
    public async Task A_deposit_is_seen_and_then_ends_once(string end)
    {
        var start = (await grid.Client.Events.ListAsync(new() { After = EventQuery.Now }, Cancel).Must()).Next;
        var alice = await Wallet.GetAddressAsync(_account, "alice", null, Cancel).Must();
        await Chain.PayAsync(alice.Address, 250_000);
        await UntilAnnouncedAsync(DepositStates.Seen);

        if (end == DepositStates.Lost)
            await Chain.LoseLastPaymentAsync();
        await Chain.SettleAsync();

        var announced = await UntilAnnouncedAsync(end);
        Assert.Equal([(DepositStates.Seen, "0.0025"), (end, "0.0025")], announced.Select(deposit => (deposit.State, deposit.Amount)));

        Task<List<DepositStatus>> UntilAnnouncedAsync(string state) => Wait.ForAsync($"a deposit that is {state}", async () =>
            {
                var query = new EventQuery
                {
                    After = start,
                    Types = ["deposit"],
                    Account = _account,
                };
                var events = (await grid.Client.Events.ListAsync(query, Cancel).Must()).Items;
                var deposits = events.Select(news => news.Data.Deposit!).Where(deposit => deposit.Address == alice.Address).ToList();
                return deposits.Exists(deposit => deposit.State == state) ? deposits : null;
            });
    }

    private static PaymentOrder Payout(string id) => Order(id, "0.001") with { To = Payee };

    private static decimal Btc(string? amount) => decimal.Parse(amount!, CultureInfo.InvariantCulture);

    private async Task<string> SendAsync(string id)
    {
        await grid.ApproveAsync((await Wallet.SendAsync(_account, Payout(id), Cancel).Must()).RequestId!.Value);
        return await UntilPooledAsync(id, Chain.Nodes);
    }

    /// <summary>Waits until these nodes have a payment's newest version, and returns its hash.</summary>
    private async Task<string> UntilPooledAsync(string id, IEnumerable<NodeRpc> nodes)
    {
        var hash = await Wait.ForAsync($"the signature of {id}", async () => (await UntilAsync(id, Sent)).Transactions[^1].Hash);
        foreach (var node in nodes)
            await Wait.WhileFaultyAsync($"a pool takes {id}", async () => (await node.AskAsync("getmempoolentry", hash)).Error);
        return hash;
    }

    private async Task<PaymentStatus> UntilAsync(string id, string state)
    {
        PaymentStatus payment = null!;
        await Wait.UntilAsync(
            () => $"{id} to be {state}, and not {payment.State}: {payment.Detail}",
            async () => (payment = await Wallet.GetPaymentAsync(_account, id, Cancel).Must()).State == state
        );
        return payment;
    }

    private Task UntilAvailableAsync(decimal amount) => Wait.WhileFaultyAsync($"{amount} BTC are available", async () =>
        {
            if (!(await Wallet.GetBalancesAsync(_account, Cancel)).Is(out var balances, out var refusal))
                return refusal.Detail;
            return Btc(balances.Items[0].Available) == amount ? null : balances.Items[0].ToString();
        });

    private async Task ExpectBooksAsync(decimal paid, params PaymentStatus[] payments)
    {
        var rest = 0.01m - paid - payments.Sum(payment => Btc(payment.Fee));
        await UntilAvailableAsync(rest);
        var books = await grid.BalancedAfterAsync(payments[^1], Chain.SettleAsync);
        Assert.Equal((paid, rest), (Btc(books.Paid), Btc(books.Closing)));
    }
}
