using System.Text.Json.Nodes;

namespace VaultGrid.Chain.Tests;

/// <summary>Gas limits before and after a repricing, which a proxy before anvil makes up.</summary>
public sealed class GasMarginTests(AnvilFixture anvil) : EvmTest(anvil)
{
    private const string Estimate = "eth_estimateGas";

    private static readonly Asset Token = new("USDX", 6, EthereumAddress.Parse("0x00000000000000000000000000000000000f0020").Value);

    private readonly ManualTime _time = new(DateTimeOffset.UnixEpoch);

    private EvmCall Call => new(Payee, new byte[] { 1 }) { From = Payer };

    [Fact]
    public async Task Before_any_fork_a_token_transfer_has_the_limit_that_existing_rules_were_written_for()
    {
        var transfer = EvmCall.Transfer(Payer, Payee, await TokenAsync(ofPayer: 100), 1);

        // First to a new holder, then to one with a balance.
        foreach (var nonce in new ulong[] { 0, 1 })
        {
            var prepared = await Client.PrepareAsync(transfer, nonce).Value();
            Assert.Equal((await Client.EstimateAsync(transfer).Value()).Units + 22_100, prepared.Transaction.GasLimit);
            await MinedAsync(Sign(prepared.Transaction));
        }
    }

    [Fact]
    public async Task A_fork_is_noticed_by_its_headers_within_a_minute_where_nothing_can_be_measured()
    {
        var client = await ThroughAsync(1, time: _time);
        Nodes[0].Fail(Estimate, -32000, "contract creation is not allowed");
        Assert.Equal(52_100UL, await LimitAsync(client, Call, 30_000));

        Fork();
        Assert.Equal(52_100UL, await LimitAsync(client, Call, 30_000));
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal(140_920UL, await LimitAsync(client, Call, 30_000));
    }

    [Theory, InlineData(300_000, 330_000), InlineData(0, 52_100), InlineData(9_000_000, 52_100)]
    public async Task A_slot_is_measured_unless_the_answer_is_below_the_profile_or_absurd(ulong slot, ulong limit)
    {
        var client = await ThroughAsync(1, time: _time);
        Estimates(call => (string?)call["data"] == "0x6001600055" ? 55_000 + slot : 55_000);
        Assert.Equal(limit, await LimitAsync(client, Call, 30_000));
    }

    [Theory, InlineData(40_000, 315_000), InlineData(300_000, 360_000)]
    public async Task A_token_transfer_has_room_for_a_new_holder_once(ulong estimate, ulong limit)
    {
        var client = await ThroughAsync(1, time: _time);
        Fork();
        Estimates(_ => 300_000);
        Assert.Equal(limit, await LimitAsync(client, EvmCall.Transfer(Payer, Payee, Token, 5), estimate));
    }

    [Theory, InlineData("0x9c40"), InlineData("0xdbba0"), InlineData(null)]
    public async Task One_wrong_estimate_or_error_at_any_call_changes_no_margin(string? wrong)
    {
        const int Estimated = 6;
        var client = await ThroughAsync(1, time: _time);
        foreach (var place in Enumerable.Range(1, Estimated))
        {
            var asked = 0;
            Nodes[0].On(Estimate, call => Interlocked.Increment(ref asked) == place ? ErrAsync(call) : call.AnswerAsync("0x493e0"));
            _time.Advance(TimeSpan.FromMinutes(1));

            Assert.Equal(315_000UL, await LimitAsync(client, EvmCall.Transfer(Payer, Payee, Token, 5), 40_000));
            Assert.Equal(52_100UL, await LimitAsync(client, Call, 30_000));
            Assert.Equal(Estimated + 1, asked);
        }

        Task ErrAsync(ProxiedCall call) => wrong is null ? call.FailAsync(-32000, "header not found") : call.AnswerAsync(wrong);
    }

    [Theory, InlineData(12_000, 21_000), InlineData(21_000, 21_000), InlineData(21_001, 43_101), InlineData(204_600, 245_520)]
    public async Task Coin_for_an_account_without_code_gets_no_room_for_dear_state(ulong estimate, ulong limit)
    {
        var client = await ThroughAsync(1, time: _time);
        Fork();
        Assert.Equal(limit, await LimitAsync(client, EvmCall.Transfer(Payer, Payee, Eth, 5), estimate));
    }

    [Fact]
    public async Task Coin_for_a_contract_gets_that_room_and_a_cancellation_does_not()
    {
        var (client, payment) = (await ThroughAsync(1, time: _time), await PaymentAsync());
        Fork();
        Nodes[0].Lie("eth_getCode", _ => "0xfe");
        Estimates(_ => 24_000);
        Assert.Equal(134_920UL, await LimitAsync(client, EvmCall.Transfer(Payer, Payee, Eth, 5), 24_000));
        Assert.Equal(46_100UL, (await client.CancelAsync(Payer, payment.Transaction).Value()).GasLimit);

        Estimates(_ => 12_000);
        Assert.Equal(21_000UL, (await client.CancelAsync(Payer, payment.Transaction).Value()).GasLimit);
    }

    [Fact]
    public async Task A_built_transaction_may_have_as_little_gas_as_the_forked_chain_takes()
    {
        var client = await ThroughAsync(1, time: _time);
        var cheap = new Eip155Transaction
        {
            ChainId = client.ChainId,
            Nonce = 0,
            To = Payer,
            Value = 0,
            GasLimit = 12_000,
            GasPrice = 100_000_000_000,
        };
        Fork();
        await client.CheckAsync(cheap).Refused(RefusalCode.TransactionMalformed, "below 21000");

        Estimates(_ => 12_000);
        Assert.Null((await client.CheckAsync(cheap)).Refusal);
    }

    private static async Task<ulong> LimitAsync(EvmChain client, EvmCall call, ulong estimate) =>
        (await client.GasLimitAsync(call, new Gas(estimate)).Value()).Units;

    private void Fork() => Nodes[0].Lie("eth_getBlockByNumber", With("blockAccessListHash", Abi.Word(1).ToString()));

    private void Estimates(Func<JsonNode, ulong> gasOf) =>
        Nodes[0].On(Estimate, call => call.AnswerAsync($"0x{gasOf(call.Parameters[0]!):x}"));
}
