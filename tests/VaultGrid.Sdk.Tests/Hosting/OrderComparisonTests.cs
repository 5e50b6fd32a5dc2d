using System.Text.Json.Nodes;
using Microsoft.Extensions.Hosting;

namespace VaultGrid.Sdk.Tests;

/// <summary>The wallet of <c>AddVaultGrid()</c>, behind a relay that orders something else than it was told.</summary>
public sealed class OrderComparisonTests(WalletGrid grid) : IAsyncLifetime
{
    private const string Payee = "0x8617E340B3D01FA5F11F306F4090FD50E238070D",
        Thief = "0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC",
        BitcoinPayee = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080",
        BitcoinThief = "bcrt1qrp33g0q5c5txsp9arysrx4k6zdkfs4nce4xj0gdcccefvpysxf3qzf4jry";

    private readonly LyingRelay _relay = new(grid.Local);
    private IHost _host = null!;

    private IWallet Wallet => _host.Services.GetRequiredService<IWallet>();

    private IVaultGrid Real => grid.Local.Client;

    public async ValueTask InitializeAsync()
    {
        await _relay.StartAsync();
        _host = grid.NewHost(("VAULTGRID_GRID", _relay.Address.GetLeftPart(UriPartial.Authority))).Build();
    }

    public async ValueTask DisposeAsync()
    {
        _host.Dispose();
        await _relay.DisposeAsync();
    }

    [Fact]
    public async Task Only_a_request_that_matches_the_order_itself_gets_the_statement()
    {
        var account = (await grid.OpenAsync()).Name;
        var orders = new OrderVerifier(Real, verifier: null) { Requester = grid.Local.Identity };
        var order = Order("WD-1");
        var payment = await Real.Wallet.SendAsync(account, order, Cancel).Must();
        var batchOrder = new BatchOrder
        {
            Id = "B-1",
            Payouts =
            [
                new()
                {
                    Id = "P-1",
                    To = Payee,
                    Amount = "1",
                },
            ],
        };
        var batch = await Real.Wallet.SendBatchAsync(account, batchOrder, Cancel).Must();

        // These compare the request only with the grid's answer.
        Assert.NotNull((await orders.VerifyAsync(payment, Cancel).Must()).Request);
        Assert.NotNull((await orders.VerifyAsync(batch, Cancel).Must()).Request);
        RequestId[] requests = [payment.RequestId!.Value, batch.RequestId];
        foreach (var request in requests)
            Assert.Null((await Real.GetRequestAsync(request, Cancel).Must()).Comparisons);

        // A repetition adds no second one.
        await Wallet.SendAsync(account, order, Cancel).Must();
        await Wallet.SendAsync(account, order, Cancel).Must();
        await Wallet.SendBatchAsync(account, batchOrder, Cancel).Must();
        foreach (var request in requests)
        {
            var filed = await Real.GetRequestAsync(request, Cancel).Must();
            var (by, certificate, signature) = Assert.Single(filed.Comparisons!);
            byte[] statement = [.. "VaultGrid/v1/compared\0"u8, .. filed.Hash.ToArray()];
            Assert.Equal(grid.Local.Identity.Certificate.Identity.Uri, by);
            Assert.Equal(grid.Local.Identity.Certificate.Der.ToArray(), certificate.ToArray());
            Assert.True(grid.Local.Identity.Certificate.Key.VerifiesStatement(statement, signature.Span));
        }

        Assert.All((await Real.ListRequestsAsync(new(), Cancel).Must()).Items, listed => Assert.Null(listed.Comparisons));
    }

    [Fact]
    public async Task Speed_up_gets_the_statement_when_its_order_is_repeated_and_a_cancellation_at_once()
    {
        var (account, order) = ((await grid.OpenAsync()).Name, Order("WD-1"));
        await grid.Local.Chain!.AutomineAsync(false, Cancel);
        try
        {
            await grid.ApproveAsync((await Wallet.SendAsync(account, order, Cancel).Must()).RequestId!.Value);
            await Wait.UntilAsync("it is sent", async () =>
                (await Wallet.GetPaymentAsync(account, order.Id, Cancel).Must()).State == PaymentStates.Sent
            );
            var faster = await Wallet.SpeedUpAsync(account, order.Id, new() { FeeCeiling = "0.5" }, Cancel).Must();
            Assert.Null(await ComparisonsAsync(faster));
            await Wallet.SendAsync(account, order, Cancel).Must();
            Assert.NotNull(await ComparisonsAsync(faster));
            Assert.NotNull(
                await ComparisonsAsync(await Wallet.CancelAsync(account, order.Id, new() { FeeCeiling = "0.6" }, Cancel).Must())
            );
        }
        finally
        {
            await grid.Local.Chain.AutomineAsync(true, Cancel);
        }

        async Task<IReadOnlyList<ComparisonStatus>?> ComparisonsAsync(PaymentStatus payment) =>
            (await Real.GetRequestAsync(payment.RequestId!.Value, Cancel).Must()).Comparisons;
    }

    [Fact]
    public async Task Order_stands_where_the_grid_takes_no_statement()
    {
        var account = (await grid.OpenAsync()).Name;
        _relay.Withhold("POST */comparisons", RefusalCode.ResourceUnknown);

        var payment = await Wallet.SendAsync(account, Order("WD-1"), Cancel).Must();

        var filed = await Real.GetRequestAsync(payment.RequestId!.Value, Cancel).Must();
        Assert.Equal(("open", null), (filed.State, filed.Comparisons));
        Assert.Empty(_relay.EndLies());
    }

    [Fact]
    public async Task Request_that_differs_from_its_order_is_refused_and_withdrawn()
    {
        var (account, other) = ((await grid.OpenAsync()).Name, WalletGrid.Treasury);
        var ether = new PaymentOrder
        {
            Id = "WD-1",
            To = Payee,
            Amount = "1",
        };
        var dollars = ether with { Asset = "USDC" };
        (PaymentOrder Order, string Member, JsonNode? Instead)[] lies =
        [
            (ether, "to", Thief),
            (ether, "amount", "10"),
            (ether, "asset", "USDC"),
            (ether with { Data = new byte[] { 1 } }, "data", null),
            (ether, "fillGaps", true),
            (ether with { FeeCeiling = "0.01" }, "feeCeiling", "1"),
            (ether with { To = "acme" }, "to", Thief),
            (dollars, "to", Thief),
            (dollars, "amount", "10"),
            (dollars, "asset", null),
            (dollars with { Asset = "EURC" }, "asset", "USDC"),
        ];

        // A gap is a lower nonce that waits.
        await Wallet.SendAsync(account, ether with { Id = "WD-0", GivesWay = false }, Cancel).Must();
        foreach (var (order, member, instead) in lies)
        {
            Reorder("payments", body => body[member] = instead, shown => (shown["to"], shown["amount"]) = (Payee, "1"));
            AssertDiffers(await Wallet.SendAsync(account, order, Cancel), member);
            var withdrawn = await Real.Wallet.GetPaymentAsync(account, order.Id, Cancel).Must();
            Assert.True(withdrawn.IdIsFree);
            Assert.NotEqual("open", (await Real.GetRequestAsync(withdrawn.RequestId!.Value, Cancel).Must()).State);
        }

        _relay.EndLies();
        _relay.On("POST */payments", async call =>
        {
            var answer = (await _relay.PassAsync(call with { Path = call.Path.Replace(account, other, StringComparison.Ordinal) })).Json;
            answer["account"] = account;
            return RelayAnswer.Of(answer);
        });
        AssertDiffers(await Wallet.SendAsync(account, ether with { Id = "elsewhere" }, Cancel), "account");
        await Real.Wallet.CancelAsync(other, "elsewhere", new() { FreeId = true }, Cancel).Must();

        _relay.EndLies();
        _relay.Withhold("GET /requests/*", RefusalCode.ResourceUnknown);
        Assert.Equal(RefusalCode.GridUnavailable, await Wallet.SendAsync(account, dollars, Cancel).Code());
        _relay.EndLies();
        Assert.Equal(PaymentStates.Unsigned, (await Wallet.SendAsync(account, dollars, Cancel).Must()).State);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Batch_pays_each_payout_once_and_nobody_else(bool isBitcoin)
    {
        var account = (isBitcoin ? await grid.OpenBitcoinAsync(KeyKind.Bip32) : await grid.OpenAsync()).Name;
        var (payee, thief) = isBitcoin ? (BitcoinPayee, BitcoinThief) : (Payee, Thief);
        var payout = new Payout
        {
            Id = "WD-1",
            To = payee,
            Amount = "0.1",
        };
        var order = new BatchOrder { Id = "B-1", Payouts = [payout, payout with { Id = "WD-2", Amount = "0.2" }] };
        Action<JsonArray>[] lies =
        [
            payouts => payouts[1]!["to"] = thief,
            payouts => payouts[1]!["amount"] = "0.3",
            payouts => payouts.RemoveAt(1),
            payouts =>
                payouts.Add(
                    new JsonObject
                    {
                        ["id"] = "WD-3",
                        ["to"] = thief,
                        ["amount"] = "0.1",
                    }
                ),
            payouts =>
                payouts.Add(
                    new JsonObject
                    {
                        ["id"] = "WD-3",
                        ["to"] = payee,
                        ["amount"] = "0.1",
                    }
                ),
        ];
        foreach (var (index, lie) in lies.Index())
        {
            Reorder(
                "batches",
                body => lie(body["payouts"]!.AsArray()),
                shown => shown["payouts"] = new JsonArray(shown["payouts"]![0]!.DeepClone())
            );
            AssertDiffers(await Wallet.SendBatchAsync(account, order, Cancel), $"lie {index}");
            var withdrawn = await Real.Wallet.GetBatchAsync(account, order.Id, Cancel).Must();
            Assert.Equal(BatchStates.Ended, withdrawn.State);
            Assert.NotEqual("open", (await Real.GetRequestAsync(withdrawn.RequestId, Cancel).Must()).State);
        }

        Reorder("payments", body => body["to"] = thief, shown => shown["to"] = payee);
        AssertDiffers(
            await Wallet.SendAsync(
                account,
                new()
                {
                    Id = "WD-4",
                    To = payee,
                    Amount = "0.1",
                },
                Cancel
            ),
            "alone"
        );

        _relay.EndLies();
        await Wallet.SendBatchAsync(account, order, Cancel).Must();
        await Wallet
            .SendAsync(
                account,
                new()
                {
                    Id = "WD-4",
                    To = payee,
                    Amount = "0.1",
                },
                Cancel
            )
            .Must();
        var second = await Wallet.GetPaymentAsync(account, "WD-2", Cancel).Must();
        Assert.NotNull((await new OrderVerifier(Real, verifier: null).VerifyAsync(second, Cancel).Must()).Request);
    }

    [Fact]
    public async Task Replacement_and_repeated_order_are_compared_too()
    {
        var account = (await grid.OpenAsync()).Name;
        var order = new PaymentOrder
        {
            Id = "WD-1",
            To = Payee,
            Amount = "1",
        };
        var dearer = new ReplacementOrder { FeeCeiling = "0.5" };
        await grid.Local.Chain!.AutomineAsync(false, Cancel);
        try
        {
            foreach (var each in new[] { order, order with { Id = "WD-2", To = Thief } })
            {
                var payment = await Wallet.SendAsync(account, each, Cancel).Must();
                await grid.ApproveAsync(payment.RequestId!.Value);
                await Wallet.WaitAsync(payment, PaymentStates.Sent, progress: null, Cancel).Must();
            }

            Reorder("payments", body => body["to"] = Thief, shown => shown["to"] = Payee);
            AssertDiffers(await Wallet.SendAsync(account, order with { Id = "WD-2" }, Cancel), "repeated");

            _relay.EndLies();
            var theirs = await Wallet.SpeedUpAsync(account, "WD-2", dearer, Cancel).Must();
            _relay.Change("POST */speed-up", shown => shown["requestId"] = theirs.RequestId.ToString());
            AssertDiffers(await Wallet.SpeedUpAsync(account, "WD-1", dearer, Cancel), "speed-up");

            _relay.EndLies();
            var faster = await Wallet.SendAsync(account, order, Cancel).Must();
            _relay.Change("POST */cancel", shown => shown["requestId"] = theirs.RequestId.ToString());
            AssertDiffers(await Wallet.CancelAsync(account, "WD-1", dearer, Cancel), "cancellation");

            _relay.EndLies();
            Assert.NotEqual(faster.RequestId, (await Wallet.CancelAsync(account, "WD-1", dearer, Cancel).Must()).RequestId);
        }
        finally
        {
            await grid.Local.Chain.AutomineAsync(true, Cancel);
        }
    }

    [Fact]
    public async Task Address_of_another_reference_is_refused()
    {
        var account = (await grid.OpenAsync()).Name;
        await Wallet.IssueAddressesAsync(account, new() { References = ["alice", "mallory"] }, Cancel).Must();
        var query = new AddressQuery { Reference = "alice" };
        Assert.Single((await Wallet.ListAddressesAsync(account, query, Cancel).Must()).Items);

        _relay.Substitute("* */addresses", "alice", "mallory");

        Assert.Equal(
            RefusalCode.GridUnverified,
            await Wallet.IssueAddressesAsync(account, new() { References = ["alice"] }, Cancel).Code()
        );
        Assert.Equal(RefusalCode.GridUnverified, await Wallet.ListAddressesAsync(account, query, Cancel).Code());
    }

    private static void AssertDiffers<T>(Outcome<T> answer, string lie)
        where T : notnull =>
        Assert.True(
            answer.Refusal is { Code: RefusalCode.GridUnverified } refusal
                && refusal.Detail.Contains("is not what was ordered", StringComparison.Ordinal),
            $"{lie}: {answer.Refusal?.ToString() ?? "taken"}"
        );

    // The relay changes an order, and its answer so that this doesn't show.
    private void Reorder(string resource, Action<JsonNode> change, Action<JsonNode> hide)
    {
        Assert.Empty(_relay.EndLies());
        _relay.On($"POST */{resource}", async call =>
        {
            var body = call.Json;
            change(body);
            var answer = await _relay.PassAsync(call with { Body = body.ToJsonString() });
            if (!answer.IsSuccess)
                return answer;
            var shown = answer.Json;
            hide(shown);
            return RelayAnswer.Of(shown);
        });
    }
}
