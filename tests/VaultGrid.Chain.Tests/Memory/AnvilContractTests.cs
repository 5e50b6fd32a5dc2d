using VaultGrid.LocalGrid;

namespace VaultGrid.Chain.Tests;

public sealed class AnvilContractTests(AnvilFixture anvil) : EvmNodeContract, IClassFixture<AnvilFixture>
{
    // REVERT(0, 0)
    private const string RevertingCode = "0x5f5ffd";

    // CALL(GAS, CALLDATALOAD(0), CALLVALUE, 0, 0, 0, 0)
    private const string ForwardingCode = "0x5f5f5f5f345f355af1";

    private ulong _baseFee = Gwei;

    protected override EvmChain Client => Local.Client;

    private LocalChain Local => anvil.Chain;

    public override async ValueTask InitializeAsync()
    {
        await Local.AutomineAsync(false);
        await Local.FundAsync(Payer, Ether);
        await MineAsync();
    }

    protected override async Task MineAsync(int blocks = 1)
    {
        for (var i = 0; i < blocks; i++)
        {
            await Local.CallAsync("anvil_setNextBlockBaseFeePerGas", _baseFee);
            await Local.MineAsync();
        }
    }

    protected override Task RaiseBaseFeeAsync(int gwei)
    {
        _baseFee = (ulong)gwei * Gwei;
        return Task.CompletedTask;
    }

    protected override Task ReorganiseAsync(int depth) => Local.ReorganiseAsync(depth);

    protected override Task DropPoolAsync() => Local.CallAsync("anvil_dropAllTransactions");

    protected override Task RevertCallsToPayeeAsync() => Local.CallAsync("anvil_setCode", $"{Payee}", RevertingCode);

    protected override async Task PayPayeeThroughContractAsync(ulong wei)
    {
        var forwarder = EthereumAddress.Parse("0x1111111111111111111111111111111111111111").Value;
        await Local.CallAsync("anvil_setCode", $"{forwarder}", ForwardingCode);
        var call = new EvmCall(forwarder, Abi.Encode(Payee)) { Value = wei }.ToJson();
        call["gas"] = 100_000;
        await Local.CallAsync("eth_sendTransaction", call);
    }

    protected override async Task<Asset> GivePayerTokensAsync(ulong amount)
    {
        await Local.AutomineAsync(true);
        var token = await Local.DeployTokenAsync("USDC", 6);
        await Local.MintAsync(token, Payer, amount);
        await Local.AutomineAsync(false);
        return token;
    }
}
