using System.Text.Json.Nodes;
using VaultGrid.LocalGrid;

namespace VaultGrid.Chain.Tests;

public sealed class TransactionTests(AnvilFixture anvil) : EvmTest(anvil)
{
    [Fact]
    public async Task A_payment_goes_through_every_stage_and_costs_what_its_receipt_says()
    {
        await Local.AutomineAsync(false);
        var payment = await PaymentAsync(1000);
        Assert.Equal(TransactionStage.Unknown, await StageAsync(payment));
        Assert.Equal(SendVerdict.Accepted, (await Client.SendAsync(payment)).Verdict);
        Assert.Equal(SendVerdict.AlreadyKnown, (await Client.SendAsync(payment)).Verdict);
        Assert.Equal((0UL, 1UL), (await Client.NonceAsync(Payer).Value(), await Client.NonceAsync(Payer, BlockTag.Pending).Value()));
        await Client
            .WaitAsync(payment.Hash, TransactionStage.Included, TimeSpan.Zero)
            .Refused(RefusalCode.ChainUnavailable, "still pending");

        await Local.MineAsync(2);
        Assert.Equal(TransactionStage.Included, await StageAsync(payment));
        await Local.MineAsync();
        var status = await Client.StatusAsync(payment.Hash).Value();
        Assert.Equal((TransactionStage.Final, 3UL, true), (status.Stage, status.Confirmations, status.Receipt!.Succeeded));
        Assert.Equal(SendVerdict.Spent, (await Client.SendAsync(payment)).Verdict);
        Assert.Equal(1UL, await Client.NonceAsync(Payer, BlockTag.Finalized).Value());

        Assert.True(status.Receipt.Fee.TryToUInt64(out var fee));
        Assert.Equal(1000UL, await Client.BalanceAsync(Payee).Value());
        Assert.Equal(Ether - 1000 - fee, await Client.BalanceAsync(Payer).Value());
    }

    [Fact]
    public async Task Confirmations_in_the_settings_take_the_place_of_the_finalised_block()
    {
        var client = await ThroughAsync(1, settings => settings.Confirmations = 5);
        var receipt = await MinedAsync(await PaymentAsync());
        await Local.MineAsync(3);
        Assert.Equal(TransactionStage.Included, (await client.StatusAsync(receipt.Transaction).Value()).Stage);
        await Local.MineAsync();
        Assert.Equal(TransactionStage.Final, (await client.StatusAsync(receipt.Transaction).Value()).Stage);
    }

    [Fact]
    public async Task A_reorganisation_undoes_a_payment_even_where_the_node_keeps_its_receipt()
    {
        var (client, payment) = (await ThroughAsync(1), await PaymentAsync());
        var first = await MinedAsync(payment);
        var stale = (await Local.CallAsync("eth_getTransactionReceipt", payment.Hash.ToString())).GetRawText();
        Nodes[0].Lie("eth_getTransactionReceipt", _ => JsonNode.Parse(stale));
        await Local.ReorganiseAsync(1);
        await Local.MineAsync(3);

        Assert.Equal(new EvmStatus(TransactionStage.Unknown), await client.StatusAsync(payment.Hash).Value());
        Assert.NotEqual(first.BlockHash, (await MinedAsync(payment)).BlockHash);
        Assert.Equal(1000UL, await Client.BalanceAsync(Payee).Value());
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_replacement_raises_both_prices_and_is_mined_alone(bool cancels)
    {
        await Local.AutomineAsync(false);
        var first = await PaymentAsync();
        await Client.SendAsync(first);
        var next = Sign(await (cancels ? Client.CancelAsync(Payer, first.Transaction) : Client.SpeedUpAsync(first.Transaction)).Value());
        var (before, after) = (GasFees.Of(first.Transaction), GasFees.Of(next.Transaction));
        Assert.True(
            after.MaxFee.Times(new(10)) > before.MaxFee.Times(new(11)) && after.Tip!.Value.Times(new(10)) > before.Tip!.Value.Times(new(11))
        );
        Assert.Equal(!cancels, next.Transaction.IsSameButForFee(first.Transaction));

        Assert.Equal(SendVerdict.Accepted, (await Client.SendAsync(next)).Verdict);
        Assert.Equal(SendVerdict.ReplacementUnderpriced, (await Client.SendAsync(first)).Verdict);
        await Local.MineAsync();
        Assert.Equal((TransactionStage.Unknown, TransactionStage.Included), (await StageAsync(first), await StageAsync(next)));
        Assert.Equal(cancels ? 0UL : 1000UL, await Client.BalanceAsync(Payee).Value());
    }

    [Fact]
    public async Task What_the_account_cannot_pay_is_refused_before_it_is_signed()
    {
        await Client
            .PrepareAsync(EvmCall.Transfer(Payer, Payee, Eth, 2 * Ether), 0)
            .Refused(RefusalCode.ChainFunds, "has 1 ETH and needs 2 ETH");
        await Client.PrepareAsync(EvmCall.Transfer(Payer, Payee, Eth, Ether), 0).Refused(RefusalCode.ChainFunds, "with the fee");
        var payment = await PaymentAsync();
        await Local.FundAsync(Payer, 5);
        await Client.PrepareSweepAsync(Payer, Payee, Eth, 0).Refused(RefusalCode.ChainFunds, "for the fee alone");
        Assert.Equal(SendVerdict.InsufficientFunds, (await Client.SendAsync(payment)).Verdict);
    }

    [Fact]
    public async Task A_sweep_on_a_rollup_leaves_room_for_the_data_fee()
    {
        // Code that returns 1,000,000 to any call.
        const string Oracle = "0x420000000000000000000000000000000000000F",
            Code = "0x620f42405f5260205ff3";
        await Local.CallAsync("anvil_setCode", Oracle, Code);
        var client = await ThroughAsync(1);
        var sweep = await client.PrepareSweepAsync(Payer, Payee, Eth, 7).Value();
        await Local.CallAsync("anvil_setCode", Oracle, "0x");

        Assert.True(sweep.Transaction.FeeLimit!.Value.TryToUInt64(out var gas));
        var receipt = await MinedAsync(Sign(sweep.WithNonce(0).Transaction));
        Assert.Equal(Ether - gas - 2_000_000, await Client.BalanceAsync(Payee).Value());

        Nodes[0].Lie("eth_getTransactionReceipt", With("l1Fee", "0x10"));
        Assert.True(receipt.Fee.TryAdd(16, out var fee));
        Assert.Equal(fee, (await client.StatusAsync(receipt.Transaction).Value()).Receipt!.Fee);
    }

    [Fact]
    public async Task A_chain_from_before_the_fee_market_gets_transactions_with_one_price()
    {
        await using var old = await LocalChain.StartAsync(Path.Combine(Folder, "berlin"), new() { ChainId = 1337, Hardfork = "berlin" });
        await old.FundAsync(Payer, Ether);
        var prepared = await old.Client.PrepareAsync(EvmCall.Transfer(Payer, Payee, Eth, 5), 0).Value();
        var faster = Sign(Assert.IsType<Eip155Transaction>(await old.Client.SpeedUpAsync(prepared.Transaction).Value()));
        Assert.Equal(SendVerdict.Rejected, (await Client.SendAsync(faster)).Verdict);
        await MinedAsync(faster, old.Client);
        Assert.Equal(5UL, (await old.Client.ProveAsync(Payee, []).Value()).Balance);
    }

    [Fact]
    public async Task A_local_chain_finalises_by_itself_and_goes_on_after_a_restart()
    {
        var (folder, payment) = (Path.Combine(Folder, "kept"), await PaymentAsync());
        await using (
            var first = await LocalChain.StartAsync(folder, new() { KeepsState = true, BlockTime = TimeSpan.FromMilliseconds(100) })
        )
        {
            await first.FundAsync(Payer, Ether);
            await first.Client.SendAsync(payment);
            await first.Client.WaitAsync(payment.Hash, TransactionStage.Final, Patience).Value();
            Assert.True(await first.Process.StopAsync(Patience));
        }

        await using var second = await LocalChain.StartAsync(folder, new() { KeepsState = true });
        Assert.Equal(TransactionStage.Final, (await second.Client.StatusAsync(payment.Hash).Value()).Stage);
        Assert.Equal(1000UL, await second.Client.BalanceAsync(Payee, at: BlockTag.Finalized).Value());
    }

    [Fact]
    public async Task A_local_chain_mines_what_anvil_has_left_in_its_queue()
    {
        var (stranded, behind) = (await PaymentAsync(nonce: 1), await PaymentAsync(nonce: 2));
        await Client.SendAsync(stranded);
        await Client.SendAsync(behind);

        // As in anvil's race, the nonce moves on and the pool doesn't hear of it.
        await Local.CallAsync("anvil_setNonce", $"{Payer}", "0x1");
        await Local.MineAsync();

        await Client.WaitAsync(behind.Hash, TransactionStage.Included, Patience).Value();
    }

    private async Task<TransactionStage> StageAsync(SignedEthereumTransaction signed) =>
        (await Client.StatusAsync(signed.Hash).Value()).Stage;
}
