using System.Collections.Concurrent;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.LocalGrid;
using static VaultGrid.Client.PaymentStates;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Own calls beside orders that wait for people, on the recommended set-up: through relay, silo and enclaves.</summary>
public sealed class PayoutFlowTests(PayoutFlowTests.Fixture fixture) : IClassFixture<PayoutFlowTests.Fixture>, IAsyncLifetime
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    private readonly List<PaymentOrder> _orders = [];
    private WalletAccountStatus _account = null!;
    private OwnCallPayer _payer = null!;

    private static CancellationToken Cancellation => VaultSite.Cancellation;

    private LocalVaultGrid Local => fixture.Grid.Local;

    private IWallet Wallet => Local.Client.Wallet;

    private OrderVerifier Orders => new(Local.Client, fixture.Grid.Verifier);

    public async ValueTask InitializeAsync()
    {
        _account = await fixture.Grid.OpenAsync(hasTotal: true, Cancellation);
        _payer = await fixture.Grid.PayerAsync(Local.Client, _account, Cancellation);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in Local.Nodes.Where(node => !node.Process.IsRunning))
            await Local.RestartAsync(node.Id, Cancellation);
    }

    [Fact]
    public async Task Order_that_waits_for_people_holds_up_no_own_call_and_is_paid_once()
    {
        var large = await OrderAsync("large");
        Assert.Null(large.Nonce);
        await PayAsync("small");
        await UntilAsync("small", Final);

        await ApproveAsync(large);

        Assert.Equal(1, (await UntilAsync("large", Final)).Nonce);
        var again = (await Local.Client.ExecuteAsync(large.RequestId!.Value, Cancellation)).Value;
        Assert.Equal("done", again.State);
        await AssertEachPaidOnceAsync();
    }

    [Fact]
    public async Task Orders_that_wait_are_paid_as_they_are_approved_and_a_cancelled_one_leaves_no_gap()
    {
        var (first, second, third) = (await OrderAsync("first"), await OrderAsync("second"), await OrderAsync("third"));
        Assert.Equal(Dropped, (await Wallet.CancelAsync(_account.Name, second.Id, new(), Cancellation)).Value.State);
        _orders.RemoveAll(order => order.Id == second.Id);

        await ApproveAsync(third);
        Assert.Equal(0, (await UntilAsync("third", Final)).Nonce);
        await ApproveAsync(first);

        Assert.Equal(1, (await UntilAsync("first", Final)).Nonce);
        await AssertEachPaidOnceAsync();
    }

    [Fact]
    public async Task Payment_that_gave_way_is_sped_up_under_its_approvals()
    {
        var large = await OrderAsync("large");
        await PayAsync("small");
        await UntilAsync("small", Final);
        await Local.Chain!.CallAsync("evm_setIntervalMining", 0);
        try
        {
            await ApproveAsync(large);
            await UntilAsync("large", Sent);
            Assert.Null((await Wallet.SpeedUpAsync(_account.Name, "large", new(), Cancellation)).Refusal);
            await UntilAsync("large", payment => payment is { State: Sent, Transactions: [_, { Hash: not null }] });
        }
        finally
        {
            await Local.Chain.CallAsync("evm_setIntervalMining", 1);
        }

        var final = await UntilAsync("large", Final);
        Assert.Equal(final.Transactions[1].Hash, final.Hash);
        await AssertEachPaidOnceAsync();
    }

    [Fact]
    public async Task Payment_that_gives_way_takes_no_signature_from_its_caller()
    {
        await OrderAsync("large");

        var brought = await Wallet.SubmitSignedAsync(_account.Name, "large", new SignedPayment(new byte[] { 2 }), Cancellation);

        Assert.Contains("no nonce until it is approved", brought.Refusal?.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Client_takes_keepers_only_for_an_order_that_gives_way_and_then_no_nonce()
    {
        var large = await OrderAsync("large");

        Assert.Null((await Orders.VerifyAsync(large with { Nonce = 77 }, Cancellation)).Value.Status.Nonce);
        var asSpeedUp = await Orders.VerifyAsync(large with { State = Sent, Nonce = 77 }, Cancellation);
        var asKeeping = await Orders.VerifyAsync(_account.Name, _orders[0] with { GivesWay = false, FillGaps = true }, large, Cancellation);

        Assert.All([asSpeedUp, asKeeping], compared =>
            Assert.Contains("another nonce", compared.Refusal?.Detail, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Approved_payment_waits_for_its_keeper_without_holding_up_own_calls()
    {
        var large = await OrderAsync("large");
        var keeper = ((SignRequest)(await RequestOfAsync(large)).Request).Keepers!.Nodes[0].Node;
        await Local.Node(keeper).Process.KillAsync();
        await PayAsync("before");
        await ApproveAsync(large);
        await PayAsync("after");
        await UntilAsync("after", Final);
        Assert.Contains($"keeper {keeper}", (await GetAsync("large")).Detail, StringComparison.Ordinal);

        await Local.RestartAsync(keeper, Cancellation);

        await UntilAsync("large", Final);
        await AssertEachPaidOnceAsync();
    }

    [Fact]
    public async Task Approved_payment_gives_way_until_its_delay_is_over()
    {
        _account = await fixture.Grid.OpenAsync(hasTotal: true, "permit transfer after 1m", Cancellation);
        _payer = await fixture.Grid.PayerAsync(Local.Client, _account, Cancellation);
        await ApproveAsync(await OrderAsync("large"));
        await UntilAsync("large", payment => payment.Detail?.Contains("wait until", StringComparison.Ordinal) is true);

        Assert.Equal(0, (await PayAsync("small")).Nonce);

        await AssertEachPaidOnceAsync();
    }

    [Fact]
    public async Task Order_that_its_caller_abandons_gives_its_nonce_and_its_id_back()
    {
        var left = Note(PayingGrid.Order("left")) with
        {
            CallerSigns = true,
            FillGaps = true,
            Expires = DateTimeOffset.UtcNow.AddMinutes(10),
        };
        Assert.Equal(0, (await Wallet.SendAsync(_account.Name, left, Cancellation)).Value.Nonce);

        await PayAsync("behind");
        await UntilAsync("behind", Final);

        Assert.Equal(2, (await _payer.PayAsync(_orders[0], Cancellation)).Value.Nonce);
        await AssertEachPaidOnceAsync();
    }

    [Fact]
    public async Task Overload_refuses_orders_and_no_payment_that_was_taken()
    {
        using var client = Local.NewClient(retries: 0);
        var (payer, refused) = (await fixture.Grid.PayerAsync(client, _account, Cancellation), new ConcurrentBag<string>());
        var orders = Enumerable.Range(0, 600).Select(number => Note(PayingGrid.Order($"p{number}"))).ToList();

        await Task.WhenAll(
            orders.Select(
                async (order, number) =>
                {
                    // The first burst has the client told to hold back, and the others meet that.
                    await Task.Delay(Math.Max(0, number - 200) * 5, Cancellation);
                    if ((await payer.PayAsync(order, Cancellation)).Refusal is { } refusal)
                        refused.Add(refusal.Code.IsRetriable() ? order.Id : throw new InvalidOperationException(refusal.ToString()));
                }
            )
        );

        Assert.InRange(refused.Count, 1, orders.Count - 1);
        foreach (var id in refused)
            Assert.Equal(RefusalCode.ResourceUnknown, (await Wallet.GetPaymentAsync(_account.Name, id, Cancellation)).Code());
        _orders.RemoveAll(order => refused.Contains(order.Id));
        await AssertEachPaidOnceAsync();
    }

    [Fact]
    public async Task Whatever_is_killed_or_lost_each_order_is_paid_once()
    {
        var (random, waiting) = (Seeded.New(out var seed, Soak.IsOn ? null : 51), new List<PaymentStatus>());
        TestContext.Current.TestOutputHelper!.WriteLine(seed);
        var mishaps = Enumerable.Range(0, Soak.IsOn ? 120 : 12).Select(step => step % 12).ToArray();
        random.Shuffle(mishaps);
        foreach (var (step, mishap) in mishaps.Index())
        {
            var work = Task.WhenAll(PayAsync($"small-{step}"), ApproveOneAsync(random.Next(2) == 0, random.Next()));
            await Task.Delay(random.Next(60), Cancellation);
            await MishapAsync(mishap, Local.Nodes[random.Next(Local.Nodes.Count)]);
            await work;
            if (random.Next(2) == 0)
                waiting.Add(await OrderAsync($"large-{step}"));
        }

        foreach (var payment in waiting)
            await ApproveAsync(payment);
        await AssertEachPaidOnceAsync();

        async Task ApproveOneAsync(bool isTime, int which)
        {
            if (!isTime || waiting.Count == 0)
                return;
            var payment = waiting[which % waiting.Count];
            waiting.Remove(payment);
            await ApproveAsync(payment);
        }
    }

    private static async Task<T> PersistAsync<T>(Func<Task<Outcome<T>>> call)
        where T : notnull
    {
        Outcome<T> outcome = default;
        await Wait.UntilAsync(
            () => $"{outcome.Refusal}",
            async () => (outcome = await call()).Refusal?.Code.IsRetriable() is not true,
            Patience
        );
        return outcome.Value;
    }

    private async Task MishapAsync(int kind, LocalNode node)
    {
        if (kind == 0)
        {
            await Local.Silo.KillAsync();
            await Local.StartSiloAsync(Cancellation);
        }
        else if (kind <= 2)
        {
            await node.Process.KillAsync();
            await Local.RestartAsync(node.Id, Cancellation);
        }
        else if (kind <= 4)
            await Local.Chain!.CallAsync("anvil_dropAllTransactions");
    }

    private PaymentOrder Note(PaymentOrder order)
    {
        _orders.Add(order);
        return order;
    }

    private Task<PaymentStatus> PayAsync(string id)
    {
        var order = Note(PayingGrid.Order(id));
        return PersistAsync(() => _payer.PayAsync(order, Cancellation));
    }

    private async Task<PaymentStatus> OrderAsync(string id)
    {
        var order = Note(PayingGrid.Order(id, "5")) with { FillGaps = true };
        return (await PersistAsync(() => Orders.SendAsync(_account.Name, order, Cancellation))).Status;
    }

    private async Task<RequestDocument> RequestOfAsync(PaymentStatus payment) =>
        RequestDocument
            .Parse((await PersistAsync(() => Local.Client.GetRequestAsync(payment.RequestId!.Value, Cancellation))).Request!.Value.Span)
            .Value;

    private async Task ApproveAsync(PaymentStatus payment)
    {
        var request = await RequestOfAsync(payment);
        foreach (var approval in Local.Ceremony.Admins.Take(2).Select(admin => admin.Approve(request)))
            await PersistAsync(() =>
                Local.Client.ApproveAsync(request.Request.Id, new(approval.Certificate, approval.Signature), Cancellation)
            );
    }

    private Task<PaymentStatus> GetAsync(string id) => PersistAsync(() => Wallet.GetPaymentAsync(_account.Name, id, Cancellation));

    private Task<PaymentStatus> UntilAsync(string id, string state) => UntilAsync(id, payment => payment.State == state);

    private async Task<PaymentStatus> UntilAsync(string id, Func<PaymentStatus, bool> isSo)
    {
        PaymentStatus payment = null!;
        await Wait.UntilAsync(() => $"{id} is {payment.State}: {payment.Detail}", async () => isSo(payment = await GetAsync(id)), Patience);
        return payment;
    }

    // By the chain's own word: each payee has its amount.
    private async Task AssertEachPaidOnceAsync()
    {
        foreach (var order in _orders)
        {
            var ended = await UntilAsync(order.Id, payment => IsEnd(payment.State));
            var received = (
                await Local.Chain!.Client.BalanceAsync(EthereumAddress.Parse(order.To).Value, cancellationToken: Cancellation)
            ).Value;
            Assert.True(
                (Final, order.Amount) == (ended.State, EtherAmount.ToEther(received)),
                $"{order.Id} is {ended.State} with {received}: {ended.Detail}"
            );
        }
    }

    public sealed class Fixture : IAsyncLifetime
    {
        public PayingGrid Grid { get; private set; } = null!;

        public async ValueTask InitializeAsync() =>
            Grid = await PayingGrid.BringUpAsync(new() { Settings = PatientSilos.Settings }, TestContext.Current.CancellationToken);

        public ValueTask DisposeAsync() => Grid?.DisposeAsync() ?? default;
    }
}
