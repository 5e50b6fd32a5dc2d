using System.Text.Json.Nodes;

namespace VaultGrid.Chain.Tests;

public sealed class QuorumTests(AnvilFixture anvil) : EvmTest(anvil)
{
    [Theory, InlineData("0x0"), InlineData("0xffffffffffff")]
    public async Task One_node_of_three_that_lies_about_nonce_gas_and_fees_changes_nothing(string lie)
    {
        await MinedAsync(await PaymentAsync());
        var client = await ThroughAsync(3);
        foreach (var method in new[] { "eth_getTransactionCount", "eth_getBalance", "eth_estimateGas", "eth_gasPrice" })
            Nodes[0].On(method, call => call.AnswerAsync(lie));
        Nodes[0].Lie("eth_feeHistory", With("baseFeePerGas", new JsonArray(lie)));

        var nonce = await client.NonceAsync(Payer, BlockTag.Pending).Value();
        var prepared = await client.PrepareAsync(EvmCall.Transfer(Payer, Payee, Eth, 1000), nonce).Value();
        Assert.Equal((await PaymentAsync(1000, nonce: 1)).Transaction.SigningHash, prepared.Transaction.SigningHash);
    }

    [Fact]
    public async Task A_liar_beside_a_node_that_is_down_stops_answers_and_cannot_shape_them()
    {
        var (client, alone) = (await ThroughAsync(3), await ThroughAsync(1));
        Nodes[2].IsDown = true;
        Assert.Equal(0UL, await client.NonceAsync(Payer).Value());
        Nodes[0].Lie("eth_getTransactionCount", _ => "0x9");
        Nodes[0].Lie("eth_estimateGas", _ => "0x9");
        Nodes[0].Lie("eth_feeHistory", With("baseFeePerGas", new JsonArray("0xffffffffffff")));

        await client.NonceAsync(Payer).Refused(RefusalCode.ChainDisputed, "node 3: the connection broke");
        Assert.Equal(await Client.FeesAsync().Value(), await client.FeesAsync().Value());
        Assert.Equal(new Gas(21_000), await client.EstimateAsync(EvmCall.Transfer(Payer, Payee, Eth, 1)).Value());
        await alone.FeesAsync().Refused(RefusalCode.ChainFee, "MaxFeeRate of 500 gwei");
        Nodes[1].IsDown = true;
        await client.HeightAsync().Refused(RefusalCode.ChainUnavailable, "2 blockchain nodes must agree");
    }

    [Fact]
    public async Task One_node_can_neither_hide_a_receipt_nor_change_it_nor_make_it_final()
    {
        var (two, three, receipt) = (await ThroughAsync(2), await ThroughAsync(3), await MinedAsync(await PaymentAsync()));
        Nodes[0].Lie("eth_getBlockByNumber", With("number", "0xffffff"));
        Assert.Equal(TransactionStage.Included, (await two.StatusAsync(receipt.Transaction).Value()).Stage);
        foreach (var lie in new[] { With("status", "0x0"), _ => null })
        {
            Nodes[0].Lie("eth_getTransactionReceipt", lie);
            await two.StatusAsync(receipt.Transaction).Refused(RefusalCode.ChainDisputed);
            Assert.Equal(receipt, (await three.StatusAsync(receipt.Transaction).Value()).Receipt);
        }
    }

    [Fact]
    public async Task Nodes_that_are_a_little_apart_agree_on_the_block_that_both_have()
    {
        var (client, behind) = (
            await ThroughAsync(2, settings => settings.MaxLag = 2),
            BlockTag.At(await Client.HeightAsync().Value()).ToString()
        );
        Nodes[0].Lie("eth_blockNumber", _ => behind);
        Nodes[0]
            .On("eth_getBalance", call =>
            {
                call.Parameters[1] = behind;
                return call.PassAsync();
            });

        await MinedAsync(await PaymentAsync());
        Assert.Equal(Ether, await client.BalanceAsync(Payer).Value());
        await Local.MineAsync(2);
        await client.BalanceAsync(Payer).Refused(RefusalCode.ChainDisputed, "MaxLag");
    }

    [Fact]
    public async Task A_node_that_answers_from_the_state_of_a_block_it_is_adding_is_asked_again()
    {
        var client = await ThroughAsync(2);

        // The node is a payment ahead twice: when asked about "latest", and about the newest block by its number.
        Nodes[0].Lie("eth_getTransactionCount", nonce => Nodes[0].CountOf("eth_getTransactionCount") <= 2 ? "0x1" : nonce);
        Assert.Equal(0UL, await client.NonceAsync(Payer).Value());
    }

    [Fact]
    public async Task A_node_that_hangs_holds_nobody_up()
    {
        var client = await ThroughAsync(3, settings => settings.Timeout = TimeSpan.FromHours(1));
        Nodes[0].On(NodeProxy.Any, call => Task.Delay(Timeout.Infinite, call.Http.RequestAborted));
        var prepared = await client.PrepareAsync(EvmCall.Transfer(Payer, Payee, Eth, 1), 0).Value().WaitAsync(Patience);
        Assert.True((await client.SendAsync(Sign(prepared.Transaction)).WaitAsync(Patience)).IsAccepted);
    }

    [Fact]
    public async Task A_node_that_comes_back_on_another_chain_gets_no_transaction()
    {
        var client = await ThroughAsync(1);
        await client.HeightAsync().Value();
        Nodes[0].IsDown = true;
        await client.HeightAsync().Refused(RefusalCode.ChainUnavailable);
        Nodes[0].Reset();
        Nodes[0].Lie("eth_chainId", _ => "0x1");
        await client.HeightAsync().Refused(RefusalCode.ChainMismatch, "it is on the chain Ethereum (1)");
        Assert.False((await client.SendAsync(await PaymentAsync())).IsAccepted);
        Assert.Equal(0, Nodes[0].CountOf("eth_sendRawTransaction"));
    }

    [Fact]
    public async Task A_lost_answer_is_unknown_whatever_another_node_says_and_the_same_bytes_pay_once()
    {
        var (client, payment) = (await ThroughAsync(2), await PaymentAsync(1000));
        Nodes[0].LoseAnswers("eth_sendRawTransaction");
        Nodes[1].Fail("eth_sendRawTransaction", -32000, "invalid sender");
        Assert.Equal(SendVerdict.Unknown, (await client.SendAsync(payment)).Verdict);

        // Waiting outlasts an outage.
        Nodes.ForEach(node => node.Reset());
        Nodes[0]
            .On("eth_getTransactionReceipt", call =>
                Nodes[0].CountOf("eth_getTransactionReceipt") < 3
                    ? call.FailAsync(-32000, "transaction indexing is in progress")
                    : call.PassAsync()
            );
        await client.WaitAsync(payment.Hash, TransactionStage.Included, Patience).Value();
        Assert.NotEqual(SendVerdict.Accepted, (await client.SendAsync(payment)).Verdict);
        await Local.MineAsync();
        Assert.Equal(1000UL, await Client.BalanceAsync(Payee).Value());
    }
}
