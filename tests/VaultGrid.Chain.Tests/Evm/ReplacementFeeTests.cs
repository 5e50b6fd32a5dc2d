using System.Text.Json.Nodes;

namespace VaultGrid.Chain.Tests;

public sealed class ReplacementFeeTests(AnvilFixture anvil) : EvmTest(anvil)
{
    private const ulong Gwei = 1_000_000_000,
        Plain = 21_000;

    [Fact]
    public async Task A_speed_up_under_the_base_fee_is_refused_with_a_ceiling_that_suffices()
    {
        var client = await ThroughAsync(1);
        Nodes[0].Lie("eth_feeHistory", With("baseFeePerGas", new JsonArray($"0x{80 * Gwei:x}")));
        var (first, enough) = (Offering(10 * Gwei), ((90 * Gwei) + 1) * Plain);

        await client.SpeedUpAsync(first, enough - 1).Refused(RefusalCode.ChainFee, "a fee ceiling of at least 0.001890000000021 ETH");
        Assert.Equal(80 * Gwei, (await client.SpeedUpAsync(first, enough).Value()).GasPriceLimit);
        Assert.Equal(40 * Gwei, (await client.CancelAsync(Payer, first, 40 * Gwei * Plain).Value()).GasPriceLimit);
    }

    [Theory, InlineData(0UL), InlineData(1UL), InlineData(7UL), InlineData(8UL), InlineData(63UL), InlineData(Gwei)]
    public async Task The_last_speed_up_leaves_room_to_cancel_at_any_rate(ulong price)
    {
        var (client, ceiling) = (await ThroughAsync(1), Math.Max(4 * price, 3) * Plain);
        EthereumTransaction last = Offering(price);
        Nodes[0].Lie("eth_feeHistory", With("baseFeePerGas", new JsonArray("0x1")));
        var raises = 0;
        for (; (await client.SpeedUpAsync(last, ceiling)).Is(out var next, out _); raises++)
            last = next;

        var cancellation = await client.CancelAsync(Payer, last, ceiling).Value();
        Assert.NotEqual(0, raises);
        Assert.True(cancellation.FeeLimit <= ceiling && cancellation.GasPriceLimit.Times(10) > last.GasPriceLimit.Times(11));
    }

    [Fact]
    public async Task A_transaction_with_an_access_list_is_cancelled_but_not_sped_up()
    {
        var client = await ThroughAsync(1);
        var listed = new Eip2930Transaction
        {
            ChainId = client.ChainId,
            Nonce = 0,
            To = Payer,
            Value = 1,
            GasLimit = Plain,
            GasPrice = 8 * Gwei,
        }.WithNonce(7);

        var cancellation = await client.CancelAsync(Payer, listed).Value();

        Assert.Equal((7UL, UInt256.Zero), (cancellation.Nonce, cancellation.Value));
        Assert.True(cancellation.GasPriceLimit > 9 * Gwei);
        await client.SpeedUpAsync(listed).Refused(RefusalCode.InputUnsupported, "types 0 and 2");
    }

    [Fact]
    public async Task A_payment_at_MaxFeeRate_is_cancelled_by_one_step_beyond_it()
    {
        var (client, first) = (await ThroughAsync(1, settings => settings.MaxFeeRate = 8), Offering(8 * Gwei));
        await client.SpeedUpAsync(first).Refused(RefusalCode.ChainFee, "MaxFeeRate");
        var cancellation = await client.CancelAsync(Payer, first).Value();
        Assert.Equal((9 * Gwei) + 1, cancellation.GasPriceLimit);
        await client.CancelAsync(Payer, cancellation).Refused(RefusalCode.ChainFee, "MaxFeeRate");
    }

    private Eip1559Transaction Offering(ulong price) =>
        new()
        {
            ChainId = Local.ChainId,
            Nonce = 0,
            To = Payee,
            Value = 1,
            GasLimit = Plain,
            MaxFeePerGas = price,
            MaxPriorityFeePerGas = 0,
        };
}
