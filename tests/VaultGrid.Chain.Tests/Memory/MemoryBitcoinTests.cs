using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Testing.Chains;
using static VaultGrid.Testing.BitcoinFaucet;

namespace VaultGrid.Chain.Tests;

/// <summary>The contract, and the mishaps that litecoind doesn't have.</summary>
public sealed class MemoryBitcoinTests : BitcoinNodeContract
{
    private readonly MemoryBitcoin _chain = new(TimeProvider.System);
    private readonly MemoryNode _node;

    public MemoryBitcoinTests()
    {
        _node = _chain.AddNode();
        var settings = new ChainSettings
        {
            Network = BitcoinNetwork.Regtest,
            Nodes = [new() { Url = _node.Url }],
            Addresses = 4,
        };
        Client = new(settings, TimeProvider.System, new MemoryNodeHandler(_chain));
    }

    protected override BitcoinChain Client { get; }

    [Fact]
    public async Task In_congestion_a_payment_waits_until_its_child_pays_for_both()
    {
        using var wallet = await FundedAsync(1);
        var parent = await SendAsync(Sign(wallet, await PaymentAsync(wallet, await Client.FeeRateAsync().Value())));
        _chain.IsCongested = true;
        Assert.Equal(FeeRate.PerVByte(30), await Client.FeeRateAsync().Value());
        var child = await PaymentAsync(wallet, FeeRate.PerVByte(30), parent);
        await SendAsync(Sign(wallet, child));
        _chain.Mine();
        Assert.Equal(2, _chain.Waiting.Count);

        await SendAsync(Sign(wallet, FeeBump.SpeedUp(wallet.Account, child.Psbt, FeeRate.PerVByte(50)).Value));
        _chain.Mine();
        Assert.Equal(200_000, _chain.BalanceOf(AddressOf(Stranger)));
    }

    [Fact]
    public async Task A_lagging_node_takes_a_replacement_of_what_is_mined_and_the_chain_does_not()
    {
        using var wallet = await FundedAsync(1);
        var prepared = await PaymentAsync(wallet);
        var payment = await SendAsync(Sign(wallet, prepared));
        _chain.Mine();
        _node.Lag = 1;
        Assert.Equal(TransactionStage.Pending, await StageAsync(wallet, payment));
        await SendAsync(Sign(wallet, FeeBump.Cancel(wallet.Account, prepared.Psbt, Rate).Value));
        Assert.Empty(_chain.Waiting);
    }

    [Fact]
    public async Task A_node_errs_once()
    {
        using var wallet = await FundedAsync(1);
        _node.AnswerWronglyOnce(WrongAnswer.SpentAfterTaking);
        var payment = await SendAsync(Sign(wallet, await PaymentAsync(wallet)), SendVerdict.Spent);
        _chain.Mine();
        await _node.ErrsOnceAsync(WrongAnswer.MissingReceipt, () => StageAsync(wallet, payment), TransactionStage.Unknown);
        await _node.ErrsOnceAsync(
            WrongAnswer.MissingBlock,
            async () => (await Client.BlockHashAsync(1)).Refusal?.Code,
            RefusalCode.ChainUnknown
        );
        await _node.ErrsOnceAsync(WrongAnswer.MissingCoin, () => Client.IsUnspentAsync(new(payment.Id, 0), withPool: false).Value(), false);
    }

    [Fact]
    public async Task The_payment_of_a_stranger_names_its_payer()
    {
        var id = _chain.Pay(_chain.StrangerAddress(1), 5000, payer: 2);
        _chain.Mine();
        Assert.Equal([_chain.PayerAddress(2)], (await Client.ActivityAsync(1).Value()).SendersOf(id));
    }

    protected override Task FundAsync(LockingScript script, ulong satoshi)
    {
        _chain.Pay(AddressOf(script), satoshi);
        return MineAsync();
    }

    protected override Task MineAsync(int blocks = 1) => Synchronously.Do(() => _chain.Mine(blocks));

    protected override Task ReplaceNewestBlockAsync() => Synchronously.Do(() => _chain.Reorganise(1));

    protected override Task DropPoolAsync() => Synchronously.Do(_chain.DropPool);
}
