using System.Security.Cryptography;
using VaultGrid.Crypto;

namespace VaultGrid.Chain.Tests;

/// <summary>What the client sees alike on anvil and on the chain in memory. Each test has an account with one ether.</summary>
public abstract class EvmNodeContract : IAsyncLifetime
{
    protected const ulong Ether = EtherAmount.WeiPerEther;
    protected const ulong Gwei = 1_000_000_000;

    private static readonly Asset Eth = new("ETH", 18);

    private readonly PrivateKey _key = PrivateKey.Generate();

    protected abstract EvmChain Client { get; }

    protected EthereumAddress Payer => EthereumAddress.Of(_key.PublicKey);

    protected EthereumAddress Payee { get; } = new(RandomNumberGenerator.GetBytes(EthereumAddress.Size));

    public abstract ValueTask InitializeAsync();

    public virtual ValueTask DisposeAsync()
    {
        _key.Dispose();
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_payment_waits_and_is_mined_once_and_becomes_final()
    {
        var payment = await PaymentAsync();
        Assert.Equal(TransactionStage.Unknown, await StageAsync(payment));
        await SendAsync(payment);
        await SendAsync(payment, SendVerdict.AlreadyKnown);
        Assert.Equal(TransactionStage.Pending, await StageAsync(payment));
        Assert.Equal((0UL, 1UL), await NoncesAsync());

        await MineAsync(2);
        Assert.Equal(TransactionStage.Included, await StageAsync(payment));
        await MineAsync();
        Assert.Equal(TransactionStage.Final, await StageAsync(payment));
        await SendAsync(payment, SendVerdict.Spent);

        var receipt = await ReceiptAsync(payment);
        Assert.Equal(GasFees.Of(payment.Transaction).Tip!.Value.Wei.Plus(Gwei).Times(21_000), receipt.Fee);
        Assert.Equal(Ether - 1000, (await Client.BalanceAsync(Payer).Value()).Plus(receipt.Fee));
        Assert.Equal(1UL, await Client.VerifyNonceAsync(Payer, 1).Value());
        Assert.Equal(receipt.BlockNumber, await Client.BlockOfNonceAsync(Payer, 0, receipt.BlockNumber + 2).Value());
        Assert.Equal([new(payment.Hash, Payer, 0, Payee, 1000, "0x")], await Client.TransactionsAsync(receipt.BlockNumber).Value());
        Assert.Equal(receipt.BlockHash, (await Client.HeaderAsync(BlockTag.At(receipt.BlockNumber + 1)).Value()).ParentHash);
        await Client.BlockHashAsync(receipt.BlockNumber + 3).Refused(RefusalCode.ChainUnknown);
    }

    [Fact]
    public async Task Only_a_dearer_transaction_replaces_one_that_waits()
    {
        var payment = await SendAsync(await PaymentAsync());
        await SendAsync(await PaymentAsync(wei: 2000), SendVerdict.ReplacementUnderpriced);
        var cancellation = await SendAsync(Sign(await Client.CancelAsync(Payer, payment.Transaction).Value()));
        await SendAsync(payment, SendVerdict.ReplacementUnderpriced);
        await MineAsync();
        Assert.Equal((TransactionStage.Unknown, TransactionStage.Included), (await StageAsync(payment), await StageAsync(cancellation)));
        Assert.Equal(0UL, await Client.BalanceAsync(Payee).Value());
    }

    [Fact]
    public async Task A_payment_below_the_base_fee_is_not_mined_until_it_is_sped_up()
    {
        var payment = await SendAsync(await PaymentAsync());
        await RaiseBaseFeeAsync(gwei: 20);
        await MineAsync();
        Assert.Equal(0UL, await Client.BalanceAsync(Payee).Value());
        await SendAsync(Sign(await Client.SpeedUpAsync(payment.Transaction).Value()));
        await MineAsync();
        Assert.Equal(1000UL, await Client.BalanceAsync(Payee).Value());
    }

    [Fact]
    public async Task A_batch_waits_behind_its_dropped_first_payment()
    {
        var prepared = await Client.PrepareAllAsync([.. Enumerable.Repeat(EvmCall.Transfer(Payer, Payee, Eth, 1000), 2)]);
        var first = await SendAsync(Sign(prepared[0].Value.Transaction));
        await DropPoolAsync();
        var second = await SendAsync(Sign(prepared[1].Value.WithNonce(1).Transaction));
        await MineAsync();
        Assert.Equal((TransactionStage.Unknown, 0UL), (await StageAsync(first), await Client.NonceAsync(Payer, BlockTag.Pending).Value()));

        await SendAsync(first);
        await MineAsync();
        Assert.Equal(TransactionStage.Included, await StageAsync(second));
        Assert.Equal((2UL, 2UL), await NoncesAsync());
    }

    [Fact]
    public async Task A_sweep_leaves_too_little_for_another_payment()
    {
        var late = await PaymentAsync(Ether / 2, nonce: 1);
        var sweep = await SendAsync(Sign((await Client.PrepareSweepAsync(Payer, Payee, Eth, nonce: 0).Value()).Transaction));
        await MineAsync();
        Assert.Equal(sweep.Transaction.Value, await Client.BalanceAsync(Payee).Value());
        await SendAsync(late, SendVerdict.InsufficientFunds);
        await Client.CallAsync(EvmCall.Of(Payer, late.Transaction)).Refused(RefusalCode.ChainFunds);
    }

    [Fact]
    public async Task A_reorganisation_takes_a_payment_back_and_it_can_be_mined_again()
    {
        var payment = await SendAsync(await PaymentAsync());
        await MineAsync();
        var first = await ReceiptAsync(payment);
        await ReorganiseAsync(depth: 1);
        Assert.NotEqual(first.BlockHash, await Client.BlockHashAsync(first.BlockNumber).Value());
        Assert.Null((await Client.ReceiptAsync(payment.Hash).Value()).Receipt);
        Assert.Equal(Ether, await Client.BalanceAsync(Payer).Value());

        // Unlike geth, anvil doesn't put it back into the pool.
        Assert.True((await Client.SendAsync(payment)).IsAccepted);
        await MineAsync();
        Assert.Equal(1000UL, await Client.BalanceAsync(Payee).Value());
    }

    [Fact]
    public async Task A_payment_that_fails_uses_its_nonce_and_pays_only_its_fee()
    {
        var payment = await SendAsync(await PaymentAsync());
        await RevertCallsToPayeeAsync();
        await MineAsync();
        var receipt = await ReceiptAsync(payment);
        Assert.False(receipt.Succeeded);
        Assert.Equal((1UL, 1UL), await NoncesAsync());
        Assert.Equal(Ether, (await Client.BalanceAsync(Payer).Value()).Plus(receipt.Fee));
        Assert.Empty(await DepositsAsync());
        await Client.EstimateAsync(EvmCall.Of(Payer, payment.Transaction)).Refused(RefusalCode.ChainReverted);
    }

    [Fact]
    public async Task Deposits_show_in_their_block_and_in_the_balances_from_then_on()
    {
        var before = await Client.HeaderAsync().Value();
        await SendAsync(await PaymentAsync());
        await PayPayeeThroughContractAsync(500);
        await MineAsync();
        Assert.Equal([("call 1", 500, null), ("value", 1000, null)], await DepositsAsync());

        var after = await Client.HeaderAsync().Value();
        await MineAsync();
        Assert.Equal([Ether, 0], await Client.BalancesAsync([Payer, Payee], before.Hash.ToString()).Value());
        Assert.Equal([1500], await Client.BalancesAsync([Payee], after.Hash.ToString()).Value());
        Assert.Equal(Ether, await Client.HoldingsAsync([Payer, Payee], Eth, BlockTag.At(before.Number)).Value());
    }

    [Fact]
    public async Task Token_transfers_are_logged_and_revert_once_the_tokens_are_gone()
    {
        var token = await GivePayerTokensAsync(1000);
        Assert.Equal(token, await Client.TokenAsync(token.Contract!.Value).Value());
        var prepared = await Client.PrepareAsync(EvmCall.Transfer(Payer, Payee, token, 400), nonce: 0).Value();
        var first = await SendAsync(Sign(prepared.Transaction));
        await SendAsync(Sign(prepared.WithNonce(1).Transaction));
        var third = await SendAsync(Sign(prepared.WithNonce(2).Transaction));
        await MineAsync();

        Assert.Equal(400UL, Erc20.Paid(await ReceiptAsync(first), token.Contract.Value, Payer, Payee));
        Assert.False((await ReceiptAsync(third)).Succeeded);
        Assert.Equal([("log 0", 400, $"{token.Contract}"), ("log 0", 400, $"{token.Contract}")], await DepositsAsync());
        Assert.Equal(200UL, await Client.BalanceAsync(Payer, token).Value());
        Assert.Equal(1000UL, await Client.HoldingsAsync([Payer, Payee], token, BlockTag.Latest).Value());
    }

    /// <summary>With a base fee of 1 gwei, until that is raised.</summary>
    protected abstract Task MineAsync(int blocks = 1);

    protected abstract Task RaiseBaseFeeAsync(int gwei);

    protected abstract Task ReorganiseAsync(int depth);

    protected abstract Task DropPoolAsync();

    protected abstract Task RevertCallsToPayeeAsync();

    protected abstract Task PayPayeeThroughContractAsync(ulong wei);

    protected abstract Task<Asset> GivePayerTokensAsync(ulong amount);

    protected async Task<SignedEthereumTransaction> PaymentAsync(ulong wei = 1000, ulong nonce = 0) =>
        Sign((await Client.PrepareAsync(EvmCall.Transfer(Payer, Payee, Eth, wei), nonce).Value()).Transaction);

    protected async Task<SignedEthereumTransaction> SendAsync(SignedEthereumTransaction signed, SendVerdict expected = SendVerdict.Accepted)
    {
        var answer = await Client.SendAsync(signed);
        Assert.True(answer.Verdict == expected, $"expected {expected}, got {answer}");
        return signed;
    }

    protected async Task<TransactionStage> StageAsync(SignedEthereumTransaction signed) =>
        (await Client.StatusAsync(signed.Hash).Value()).Stage;

    protected async Task<(ulong Mined, ulong Pending)> NoncesAsync() =>
        (await Client.NonceAsync(Payer).Value(), await Client.NonceAsync(Payer, BlockTag.Pending).Value());

    protected SignedEthereumTransaction Sign(EthereumTransaction transaction) =>
        EthereumTransaction.DecodeSigned(transaction.EncodeSigned(_key.Sign(transaction.SigningHash.ToArray()))).Value;

    private async Task<Receipt> ReceiptAsync(SignedEthereumTransaction signed) => (await Client.ReceiptAsync(signed.Hash).Value()).Receipt!;

    // What the newest block pays to the payee.
    private async Task<List<(string Position, UInt256 Amount, string? Contract)>> DepositsAsync()
    {
        var block = await Client.ReadActivityAsync(await Client.HeightAsync().Value(), isThorough: false).Value();
        Assert.Null(block.Unread);
        return [.. block.Transfers.Where(one => one.To == $"{Payee}").Select(one => (one.Position, one.Amount, one.Contract)).Order()];
    }
}
