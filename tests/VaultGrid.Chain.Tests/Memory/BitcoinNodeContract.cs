using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;
using static VaultGrid.Testing.BitcoinFaucet;

namespace VaultGrid.Chain.Tests;

/// <summary>What the client sees alike on litecoind and on the chain in memory. Each test has an account with one coin.</summary>
public abstract class BitcoinNodeContract : IDisposable
{
    private const ulong Funds = 1_000_000;

    protected abstract BitcoinChain Client { get; }

    public void Dispose()
    {
        Client.Dispose();
        GC.SuppressFinalize(this);
    }

    [Theory]
    [InlineData(BitcoinAccountType.P2wpkh), InlineData(BitcoinAccountType.P2tr)]
    public async Task A_payment_needs_its_signature_and_is_mined_once_and_becomes_final(BitcoinAccountType type)
    {
        using var wallet = await FundedAsync(1, type);
        var prepared = await PaymentAsync(wallet);
        var payment = Sign(wallet, prepared);
        await SendAsync(new BitcoinTransaction { Inputs = payment.Inputs, Outputs = [.. payment.Outputs.Reverse()] }, SendVerdict.Rejected);
        Assert.Equal(TransactionStage.Unknown, await StageAsync(wallet, payment));

        await SendAsync(payment);
        await SendAsync(payment);
        Assert.Equal(TransactionStage.Pending, await StageAsync(wallet, payment));
        Assert.Equal((true, false), await IsUnspentAsync(payment));
        Assert.Equal([(Funds - 100_000 - prepared.Fee, 0)], await CoinsAsync(wallet));

        await MineAsync(5);
        Assert.Equal(TransactionStage.Included, await StageAsync(wallet, payment));
        await MineAsync();
        var height = await Client.FinalHeightAsync().Value();
        var final = new BitcoinStatus(TransactionStage.Final, 6, height, await Client.BlockHashAsync(height).Value());
        Assert.Equal(final, await Client.StatusAsync(wallet.Account, payment.Id).Value());
        Assert.Equal((false, false), await IsUnspentAsync(payment));
        await SendAsync(payment, SendVerdict.Spent);
        await Client.BlockHashAsync(height + 6).Refused(RefusalCode.ChainUnknown);
    }

    [Fact]
    public async Task A_replacement_outbids_a_payment_with_its_child_and_a_block_ends_both()
    {
        using var wallet = await FundedAsync(2);
        var first = await PaymentAsync(wallet);
        var parent = await SendAsync(Sign(wallet, first));
        var second = await PaymentAsync(wallet, parent: parent);
        var child = await SendAsync(Sign(wallet, second));
        await SendAsync(Sign(wallet, FeeBump.SpeedUp(wallet.Account, first.Psbt, Rate).Value), SendVerdict.ReplacementUnderpriced);

        var quote = await Client.QuoteReplacementAsync(parent.Id).Value();
        Assert.Equal(second.Fee, quote.DescendantFees);
        var faster = FeeBump.SpeedUp(wallet.Account, first.Psbt, quote).Value;
        await SendAsync(Sign(wallet, faster));
        var cancellation = FeeBump.Cancel(wallet.Account, faster.Psbt, Rate).Value;
        await SendAsync(Sign(wallet, cancellation));
        await SendAsync(parent, SendVerdict.ReplacementUnderpriced);
        await SendAsync(child, SendVerdict.Spent);
        Assert.Equal(TransactionStage.Unknown, await StageAsync(wallet, parent));

        await MineAsync(2);
        Assert.Equal(new(TransactionStage.Conflicted, 2), await Client.StatusAsync(wallet.Account, parent.Id).Value());
        Assert.Equal(new(TransactionStage.Conflicted, 2), await Client.StatusAsync(wallet.Account, child.Id).Value());
        Assert.Equal([(Funds - cancellation.Fee, 2)], await CoinsAsync(wallet));
    }

    [Fact]
    public async Task A_reorganisation_takes_a_payment_back_into_the_pool()
    {
        using var wallet = await FundedAsync(3);
        var payment = await SendAsync(Sign(wallet, await PaymentAsync(wallet)));
        await MineAsync();
        var first = await Client.StatusAsync(wallet.Account, payment.Id).Value();
        await ReplaceNewestBlockAsync();
        Assert.NotEqual(first.BlockHash, await Client.BlockHashAsync(first.BlockNumber!.Value).Value());
        Assert.Equal(TransactionStage.Pending, await StageAsync(wallet, payment));
        Assert.Equal((true, false), await IsUnspentAsync(payment));
        await MineAsync();
        Assert.Equal(first.BlockNumber + 2, (await Client.StatusAsync(wallet.Account, payment.Id).Value()).BlockNumber);
    }

    [Fact]
    public async Task The_coin_of_a_dropped_payment_counts_though_the_wallet_does_not_list_it()
    {
        using var wallet = await FundedAsync(4);
        var payment = await SendAsync(Sign(wallet, await PaymentAsync(wallet)));
        Assert.Equal([payment.Inputs[0].Spends], (await Client.CoinsAsync(wallet.Account, []).Value()).Contested);
        await DropPoolAsync();
        Assert.Equal(TransactionStage.Unknown, await StageAsync(wallet, payment));
        Assert.Equal((true, true), await IsUnspentAsync(payment));
        Assert.Empty(await CoinsAsync(wallet));

        var mined = await Client.CoinsAsync(wallet.Account, []).Value();
        Assert.Equal((Funds, 0), (Assert.Single(mined.Coins).Amount, mined.Contested.Count));
        var after = await Client.CoinsAsync(wallet.Account, [new(payment.Id, payment)]).Value();
        Assert.Equal(payment.Id, Assert.Single(after.Coins).Outpoint.Transaction);
        await SendAsync(payment);
        await MineAsync();
        Assert.Equal(TransactionStage.Included, await StageAsync(wallet, payment));
    }

    [Fact]
    public async Task A_deposit_at_an_unwatched_address_is_read_from_its_block_and_swept()
    {
        const uint Index = 5000;
        using var wallet = await FundedAsync(5);
        var script = wallet.Script(0, Index);
        await FundAsync(script, 300_000);
        var block = await Client.ActivityAsync(await Client.HeightAsync().Value()).Value();
        var deposit = Assert.Single(block.Transfers, transfer => transfer.To == AddressOf(script));
        Assert.StartsWith("bcrt1q", Assert.Single(block.SendersOf(deposit.Transaction!)), StringComparison.Ordinal);
        Assert.Equal(block.SendersOf(deposit.Transaction!), await Client.SendersAsync(deposit.Transaction!, block.Hash).Value());
        Assert.Equal([(Funds, 2)], await CoinsAsync(wallet));

        var scanned = Assert.Single(await Client.UnspentActivityAsync([deposit.To!], 1, block.Number).Value());
        Assert.Equal((block.ParentHash, block.Time, deposit), (scanned.ParentHash, scanned.Time, Assert.Single(scanned.Transfers)));
        var holdings = await Client.HoldingsAsync(wallet.Account, AsyncEnumerable.Repeat(script, 1)).Value();
        Assert.Equal(new(Funds + 300_000, block.Number, block.Hash), holdings);

        var output = new ReceivedOutput(block.Transactions[deposit.Transaction!], deposit.Output!.Value, Index);
        var sweep = await Client.PrepareGatheringAsync(wallet.Account, [output], new(Rate)).Value();
        await SendAsync(Sign(wallet, sweep));
        await MineAsync();
        Assert.Equal([(300_000 - sweep.Fee, 1), (Funds, 3)], await CoinsAsync(wallet));
    }

    [Fact]
    public async Task The_pool_takes_no_payment_below_its_least_rate()
    {
        using var wallet = await FundedAsync(6);
        await SendAsync(Sign(wallet, await PaymentAsync(wallet, FeeRate.PerVByte(0.5m))), SendVerdict.Underpriced);
        await SendAsync(Sign(wallet, await PaymentAsync(wallet, (await Client.QuoteAsync().Value()).Minimum)));
    }

    protected static string AddressOf(LockingScript script) => $"{BitcoinAddress.Of(script, BitcoinNetwork.Regtest)}";

    /// <summary>Mines a stranger's payment.</summary>
    protected abstract Task FundAsync(LockingScript script, ulong satoshi);

    protected abstract Task MineAsync(int blocks = 1);

    /// <summary>Two empty blocks take its place.</summary>
    protected abstract Task ReplaceNewestBlockAsync();

    protected abstract Task DropPoolAsync();

    protected async Task<TestWallet> FundedAsync(byte seed, BitcoinAccountType type = BitcoinAccountType.P2wpkh)
    {
        var wallet = new TestWallet(seed, type, coin: 1);
        await FundAsync(wallet.Script(0, 0), Funds);
        return wallet;
    }

    protected Task<PreparedPsbt> PaymentAsync(TestWallet wallet, FeeRate? rate = null, BitcoinTransaction? parent = null)
    {
        var terms = new SpendingTerms(rate ?? Rate) { Parents = parent is null ? [] : [new(parent.Id, 1, parent.VirtualSize, 0)] };
        return Client.PrepareAsync(wallet.Account, [new(Stranger, 100_000)], terms).Value();
    }

    protected async Task<BitcoinTransaction> SendAsync(BitcoinTransaction signed, SendVerdict expected = SendVerdict.Accepted)
    {
        var answer = await Client.SendAsync(signed);
        Assert.True(answer.Verdict == expected, $"expected {expected}, got {answer}");
        return signed;
    }

    protected async Task<TransactionStage> StageAsync(TestWallet wallet, BitcoinTransaction signed) =>
        (await Client.StatusAsync(wallet.Account, signed.Id).Value()).Stage;

    private async Task<(bool InBlocks, bool WithPool)> IsUnspentAsync(BitcoinTransaction spender)
    {
        var (coin, _) = spender.Inputs[0];
        return (await Client.IsUnspentAsync(coin, withPool: false).Value(), await Client.IsUnspentAsync(coin, withPool: true).Value());
    }

    private async Task<List<(ulong Amount, ulong Confirmations)>> CoinsAsync(TestWallet wallet) =>
        [.. (await Client.UnspentAsync(wallet.Account).Value()).Select(coin => (coin.Amount, coin.Confirmations)).Order()];
}
