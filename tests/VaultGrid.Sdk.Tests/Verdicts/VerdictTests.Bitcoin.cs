using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Sdk.Tests;

// Deposits and payments on litecoind.
public sealed partial class VerdictTests
{
    private const string Payee = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080",
        OtherPayee = "bcrt1qrp33g0q5c5txsp9arysrx4k6zdkfs4nce4xj0gdcccefvpysxf3qzf4jry";

    [Fact]
    public async Task Bitcoin_deposit_is_confirmed_once_and_a_reward_when_it_is_mature()
    {
        var account = await grid.OpenBitcoinAsync(KeyKind.Bip32);
        var expected = await AddressAsync(account);
        var script = BitcoinAddress.Parse(expected.Address).Value.Script;
        await grid.Bitcoin.FundAsync(script, 12_345_678);
        var deposit = (await DepositsAsync(account.Name, 1, grid.Bitcoin.MineAsync))[0];
        using var both = new BothVerifiers(package, grid.Bitcoin.Settings());

        var transfer = Assert.Single((await both.ExpectAsync(Confirmed, deposit, expected)).Transfers);
        await both.ExpectAsync(Contradicted, deposit with { Address = Payee }, new(Payee));
        DepositStatus[] forged =
        [
            deposit with
            {
                Chain = "bitcoin:mainnet",
            },
            deposit with
            {
                Amount = "0.12345679",
                Units = null,
            },
            deposit with
            {
                Position = deposit.Position == "output 0" ? "output 1" : "output 0",
            },
            deposit with
            {
                Hash = NoHash[2..],
            },
            deposit with
            {
                Hash = null,
            },
            deposit with
            {
                BlockHash = NoHash[2..],
            },
            deposit with
            {
                Block = deposit.Block - 1,
            },
        ];
        foreach (var forgery in forged)
            await both.ExpectAsync(Contradicted, forgery, expected);
        await both.ExpectLossAsync(Contradicted, new(deposit.Block, deposit.BlockHash));
        both.Booked.Add(transfer);
        await both.ExpectAsync(Contradicted, deposit with { Id = "another" }, expected);

        await grid.Bitcoin.Node.MineAsync(1, script.Bytes);
        var reward = await Wait.ForAsync("the reward", async () =>
            (await Wallet.ListDepositsAsync(account.Name, new() { Reference = "customer" }, Cancel).Must()).Items.FirstOrDefault(one =>
                one.Id != deposit.Id
            )
        );
        reward = reward with { State = DepositStates.Final };
        await both.ExpectAsync(Pending, reward, expected);
        await grid.Bitcoin.MineAsync(104);
        await both.ExpectAsync(Pending, reward, expected);
        await grid.Bitcoin.MineAsync();
        await both.ExpectAsync(Confirmed, reward, expected);
    }

    [Fact]
    public async Task Bitcoin_payment_ends_by_the_transaction_that_spends_its_coins()
    {
        var account = await grid.OpenBitcoinAsync(KeyKind.Bip32);
        using var both = new BothVerifiers(package, grid.Bitcoin.Settings());
        var order = Order("paid", "0.1") with { To = Payee };
        var (first, paidOrder) = await OrderAsync(both, account, order);
        var (second, cancelledOrder) = await OrderAsync(both, account, order with { Id = "cancelled" });
        await SignAsync(first);
        await SignAsync(second);
        await CancelAsync(second);
        var hash = (await UntilAsync(second, _ => true)).Transactions[^1].Hash!;
        await Wait.UntilAsync("its cancellation is sent", async () =>
            $"{await grid.Bitcoin.Node.CallAsync("", "getrawmempool")}".Contains(hash, StringComparison.Ordinal)
        );
        var (paid, cancelled) = (await EndAsync(first, grid.Bitcoin.MineAsync), await EndAsync(second, grid.Bitcoin.MineAsync));

        await both.ExpectAsync(Confirmed, paid, paidOrder);
        await both.ExpectAsync(Contradicted, paid, cancelledOrder);
        await both.ExpectAsync(Contradicted, paid with { To = OtherPayee }, paidOrder with { To = OtherPayee });
        await both.ExpectAsync(Contradicted, paid with { Amount = "0.2" }, paidOrder with { Amount = "0.2" });
        await both.ExpectAsync(Contradicted, paid with { Hash = NoHash[2..] }, paidOrder);
        await both.ExpectAsync(Contradicted, paid with { State = PaymentStates.Cancelled }, paidOrder);
        await both.ExpectAsync(Unprovable, Dropped(paid), paidOrder);

        await both.ExpectAsync(Confirmed, cancelled, cancelledOrder);
        await both.ExpectAsync(Contradicted, cancelled, paidOrder);
        await both.ExpectAsync(Unprovable, cancelled, paidOrder with { Coins = null });
        await both.ExpectAsync(Contradicted, cancelled with { State = PaymentStates.Final }, cancelledOrder);
    }

    [Fact]
    public async Task Two_equal_payouts_of_a_Bitcoin_batch_get_an_output_each_and_a_third_gets_none()
    {
        var account = await grid.OpenBitcoinAsync(KeyKind.Bip32);
        using var both = new BothVerifiers(package, grid.Bitcoin.Settings());
        var payout = new Payout
        {
            Id = "one",
            To = Payee,
            Amount = "0.1",
        };
        var order = new BatchOrder { Id = "batch", Payouts = [payout, payout with { Id = "two" }] };
        await Wallet.SendBatchAsync(account.Name, order, Cancel).Must();
        var payment = await Wallet.GetPaymentAsync(account.Name, payout.Id, Cancel).Must();
        await SignAsync(payment);
        var (paid, ordered) = (await EndAsync(payment, grid.Bitcoin.MineAsync), new OrderedPayment(account.Address, Payee, "0.1"));

        both.Booked.UnionWith((await both.ExpectAsync(Confirmed, paid, ordered)).Transfers);
        both.Booked.UnionWith(
            (await both.ExpectAsync(Confirmed, await EndAsync(payment with { Id = "two" }, grid.Bitcoin.MineAsync), ordered)).Transfers
        );
        await both.ExpectAsync(Contradicted, paid with { Id = "three" }, ordered);
    }
}
