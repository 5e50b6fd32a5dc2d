using static VaultGrid.Sdk.Tests.ShownOrder;

namespace VaultGrid.Sdk.Tests;

/// <summary>A grid falsifies one field at a time of what it shows for an order, and the SDK refuses each.</summary>
public sealed class OrderLieTests
{
    private static readonly PaymentOrder Ordered = Order("WD-1") with { To = Payee, FeeCeiling = "0.01" };

    [Theory, InlineData(Payee), InlineData("acme")]
    public Task Payment_of_coin_is_compared_in_every_field(string to)
    {
        var honest = new ShownOrder();
        var lies = LiesAbout(honest);
        lies["ceiling in answer and request"] = lies["ceiling"] with { Payment = honest.Payment with { FeeCeiling = "1" } };
        lies["call data"] = honest with { Transaction = honest.Transaction with { Data = new byte[1] } };
        lies["payee of a signed payment"] = lies["recipient"] with { Payment = honest.Payment with { State = PaymentStates.Final } };

        return AssertOnlyHonestPassesAsync(honest, lies, orders => orders.SendAsync("hot", Ordered with { To = to }, Cancel).Code());
    }

    [Theory, InlineData("USDC", WalletGrid.Usdc), InlineData(Own, Own)]
    public Task Payment_of_a_named_or_unnamed_token_is_compared_in_every_field(string asset, string contract)
    {
        const string Transfer = "a9059cbb";
        const string Approve = "095ea7b3";
        var honest = Calling(Transfer, Payee, 1_000_000);
        var lies = LiesAbout(honest);
        lies["token's payee"] = Calling(Transfer, Thief, 1_000_000);
        lies["more tokens"] = Calling(Transfer, Payee, 1_000_001);
        lies["fewer tokens"] = Calling(Transfer, Payee, 999_999);
        lies["allowance"] = Calling(Approve, Payee, 1_000_000);
        lies["coin"] = new();

        return AssertOnlyHonestPassesAsync(honest, lies, orders => orders.SendAsync("hot", Ordered with { Asset = asset }, Cancel).Code());

        ShownOrder Calling(string selector, string to, int units)
        {
            var data = Convert.FromHexString($"{selector}{to[2..].PadLeft(64, '0')}{units:x64}");
            return new() { Transaction = HonestTransaction with { To = Address(contract), Value = 0, Data = data } };
        }
    }

    [Theory, InlineData(false), InlineData(true)]
    public Task Replacement_is_compared_with_the_payment_before_it(bool cancels)
    {
        var honest = Replacement(cancels);
        var lies = LiesAbout(honest);
        lies["nonce in answer and request"] = lies["nonce"] with { Payment = honest.Payment with { Nonce = 8 } };
        lies["ceiling in answer and request"] = lies["ceiling"] with { Payment = honest.Payment with { FeeCeiling = "1" } };
        lies["the other kind"] = Replacement(!cancels);

        return AssertOnlyHonestPassesAsync(honest, lies, orders =>
            (cancels ? orders.CancelAsync("hot", "WD-1", new(), Cancel) : orders.SpeedUpAsync("hot", "WD-1", new(), Cancel)).Code()
        );

        static ShownOrder Replacement(bool cancels) =>
            new()
            {
                Transaction = cancels ? HonestTransaction with { To = Address(Own), Value = 0 } : HonestTransaction,
                Payment = HonestPayment with { State = PaymentStates.Sent, Transactions = [new(cancels, "0.01")] },
            };
    }

    [Fact]
    public Task Batch_is_compared_in_every_field_of_every_payout()
    {
        var payout = new Payout
        {
            Id = "WD-1",
            To = Payee,
            Amount = "1",
        };
        var order = new BatchOrder
        {
            Id = "B-1",
            FeeCeiling = "0.01",
            Payouts = [payout, payout with { Id = "WD-2", To = "acme" }],
        };
        var first = Filled.Sparse<PayoutStatus>() with { Id = "WD-1", State = PaymentStates.Unsigned, To = Payee, Amount = "1", Nonce = 6 };
        var last = first with { Id = "WD-2", Nonce = 7 };
        var batch = Filled.Sparse<BatchStatus>() with
        {
            Account = "hot",
            Id = "B-1",
            RequestId = HonestRequest.Id,
            FeeCeiling = "1",
            Payouts = [first, last],
        };
        var firstItem = ItemOf(HonestTransaction with { Nonce = 6 });
        var honest = new ShownOrder { Batch = batch, Items = [firstItem, ItemOf(HonestTransaction)] };

        var lies = LiesAbout(HonestTransaction).ToDictionary(lie => lie.Key, lie => honest with { Items = [firstItem, ItemOf(lie.Value)] });
        lies["ceiling"] = honest with { Items = [firstItem with { FeeCeiling = FeeCeiling + 1 }, honest.Items[1]] };
        lies["one more"] = honest with { Items = [.. honest.Items, ItemOf(HonestTransaction with { Nonce = 8 })] };
        lies["one less"] = honest with { Items = [firstItem] };
        lies["one nonce twice"] = Showing(last with { Nonce = 6 }) with { Items = [firstItem, firstItem] };
        lies["named payee"] = Showing(last with { To = Thief }) with { Items = lies["recipient"].Items };
        lies["shown amount"] = Showing(last with { Amount = "2" });
        lies["shown payout"] = Showing(last with { Id = "WD-3" });
        lies["payout shown twice"] = Showing(first);
        lies["shown account"] = honest with { Batch = batch with { Account = "cold" } };
        lies["shown id"] = honest with { Batch = batch with { Id = "B-2" } };
        lies["key"] = honest with { Request = HonestRequest with { Key = Hash256.Sha256([2]) } };
        lies["gaps"] = honest with { Request = HonestRequest with { Gaps = new([5], 1, HonestRequest.Expires) } };

        return AssertOnlyHonestPassesAsync(honest, lies, orders => orders.SendBatchAsync("hot", order, Cancel).Code());

        static BatchItem ItemOf(ShownTransaction transaction) => new(transaction.EncodeUnsigned(), FeeCeiling);

        ShownOrder Showing(PayoutStatus second) => honest with { Batch = batch with { Payouts = [first, second] } };
    }

    private static Dictionary<string, ShownTransaction> LiesAbout(ShownTransaction honest) =>
        new()
        {
            ["chain"] = honest with { ChainId = 1 },
            ["nonce"] = honest with { Nonce = 8 },
            ["recipient"] = honest with { To = Address(Thief) },
            ["value"] = honest with { Value = Ether + 1 },
            ["fee"] = honest with { GasLimit = honest.GasLimit + 1 },
            ["access list"] = honest with { AccessList = [new(Address(Thief), [])] },
        };

    private static Dictionary<string, ShownOrder> LiesAbout(ShownOrder honest)
    {
        var (request, payment) = (honest.Request, honest.Payment);
        var lies = LiesAbout(honest.Transaction).ToDictionary(lie => lie.Key, lie => honest with { Transaction = lie.Value });
        lies["request"] = honest with { Request = request with { Id = Filled.Of<RequestId>() } };
        lies["key"] = honest with { Request = request with { Key = Hash256.Sha256([2]) } };
        lies["path"] = honest with { Request = request with { Path = DerivationPath.Parse("m/44'/60'/0'/0/1").Value } };
        lies["ceiling"] = honest with { Request = request with { FeeCeiling = FeeCeiling + 1 } };
        lies["gaps"] = honest with { Request = request with { Gaps = new([5], 1, request.Expires) } };
        lies["keepers"] = honest with { Request = request with { Keepers = new([new(NodeId.Parse("1/1"), default)], request.Expires) } };
        lies["shown account"] = honest with { Payment = payment with { Account = "cold" } };
        lies["shown id"] = honest with { Payment = payment with { Id = "WD-2" } };
        lies["shown amount"] = honest with { Payment = payment with { Amount = "2" } };
        lies["shown payee"] = honest with { Payment = payment with { To = Thief } };
        lies["payee in answer and request"] = lies["recipient"] with { Payment = payment with { To = Thief } };
        return lies;
    }

    private static async Task AssertOnlyHonestPassesAsync(
        ShownOrder honest,
        Dictionary<string, ShownOrder> lies,
        Func<OrderVerifier, Task<RefusalCode?>> order
    )
    {
        Assert.Null(await order(honest.NewVerifier()));
        foreach (var (name, lie) in lies)
            Assert.True(await order(lie.NewVerifier()) == RefusalCode.GridUnverified, name);
    }
}
