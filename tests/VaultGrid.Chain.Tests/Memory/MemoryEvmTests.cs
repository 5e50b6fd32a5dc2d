using VaultGrid.Testing.Chains;

namespace VaultGrid.Chain.Tests;

/// <summary>The contract, and the mishaps that anvil doesn't have.</summary>
public sealed class MemoryEvmTests : EvmNodeContract
{
    private readonly MemoryEvm _chain = new(TimeProvider.System);
    private readonly MemoryNode _node;

    public MemoryEvmTests()
    {
        _node = _chain.AddNode();
        var settings = new ChainSettings
        {
            ChainId = _chain.ChainId,
            Nodes = [new() { Url = _node.Url }],
            Retries = 0,
        };
        Client = new(settings, TimeProvider.System, new MemoryNodeHandler(_chain));
    }

    protected override EvmChain Client { get; }

    public override async ValueTask InitializeAsync()
    {
        _chain.Pay($"{Payer}", Ether);
        await MineAsync();
    }

    public override ValueTask DisposeAsync()
    {
        Client.Dispose();
        return base.DisposeAsync();
    }

    [Fact]
    public async Task A_lagging_node_takes_a_replacement_of_what_is_mined_and_the_chain_does_not()
    {
        var payment = await SendAsync(await PaymentAsync());
        _chain.Mine();
        _node.Lag = 1;
        Assert.Equal(TransactionStage.Pending, await StageAsync(payment));
        Assert.Equal((0UL, 1UL), await NoncesAsync());
        await SendAsync(Sign(await Client.CancelAsync(Payer, payment.Transaction).Value()));
        Assert.Empty(_chain.Waiting);

        _node.IsDown = true;
        await Client.HeightAsync().Refused(RefusalCode.ChainUnavailable, "no connection");
        _node.Recover();
        Assert.Equal(TransactionStage.Included, await StageAsync(payment));
    }

    [Theory]
    [InlineData(WrongAnswer.ErrorAfterTaking, SendVerdict.Unknown, SendVerdict.AlreadyKnown)]
    [InlineData(WrongAnswer.SpentAfterTaking, SendVerdict.Spent, SendVerdict.AlreadyKnown)]
    [InlineData(WrongAnswer.LostAfterAccepting, SendVerdict.Accepted, SendVerdict.Accepted)]
    public async Task A_node_misreports_one_sending(WrongAnswer kind, SendVerdict first, SendVerdict second)
    {
        _node.AnswerWronglyOnce(kind);
        await SendAsync(await SendAsync(await PaymentAsync(), first), second);
        Assert.Single(_chain.Waiting);
    }

    [Fact]
    public async Task A_node_misreads_once()
    {
        var payment = await SendAsync(await PaymentAsync());
        _chain.Mine();
        await _node.ErrsOnceAsync(WrongAnswer.MissingReceipt, () => StageAsync(payment), TransactionStage.Pending);
        await _node.ErrsOnceAsync(
            WrongAnswer.MissingBlock,
            async () => (await Client.BlockHashAsync(1)).Refusal?.Code,
            RefusalCode.ChainUnknown
        );
        await _node.ErrsOnceAsync(WrongAnswer.StaleNonce, () => Client.NonceAsync(Payer).Value(), 0UL);
        await _node.ErrsOnceAsync(WrongAnswer.StaleBalance, () => Client.BalanceAsync(Payee).Value(), 0UL);
        await _node.ErrsOnceAsync(WrongAnswer.NextBalance, () => Client.BalanceAsync(Payee, at: BlockTag.At(1)).Value(), 1000UL);
    }

    [Fact]
    public void A_client_does_not_dispose_the_handler_that_it_was_given()
    {
        using var handler = new WatchedHandler();
        new EvmChain(Client.Settings, TimeProvider.System, handler).Dispose();
        Assert.False(handler.IsDisposed);
    }

    protected override Task MineAsync(int blocks = 1) => Synchronously.Do(() => _chain.Mine(blocks));

    protected override Task RaiseBaseFeeAsync(int gwei) => Synchronously.Do(() => (_chain.IsCongested, _chain.Surge) = (true, gwei));

    protected override Task ReorganiseAsync(int depth) => Synchronously.Do(() => _chain.Reorganise(depth));

    protected override Task DropPoolAsync() => Synchronously.Do(_chain.DropPool);

    protected override Task RevertCallsToPayeeAsync() => Synchronously.Do(() => _chain.RevertCallsTo($"{Payee}"));

    protected override Task PayPayeeThroughContractAsync(ulong wei) => Synchronously.Do(() => _chain.PayThroughContract($"{Payee}", wei));

    protected override async Task<Asset> GivePayerTokensAsync(ulong amount)
    {
        _chain.PayToken($"{Payer}", amount);
        await MineAsync();
        return new(MemoryEvm.TokenSymbol, MemoryEvm.TokenDecimals, EthereumAddress.Parse(MemoryEvm.TokenAddress).Value);
    }

    private sealed class WatchedHandler : DelegatingHandler
    {
        public bool IsDisposed { get; private set; }

        protected override void Dispose(bool disposing)
        {
            IsDisposed = true;
            base.Dispose(disposing);
        }
    }
}
