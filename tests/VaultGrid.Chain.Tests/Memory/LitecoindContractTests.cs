using System.Text.Json.Nodes;
using VaultGrid.Chain.Bitcoin;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Chain.Tests;

public sealed class LitecoindContractTests(LitecoindContractTests.QuietNode fixture)
    : BitcoinNodeContract,
        IClassFixture<LitecoindContractTests.QuietNode>
{
    protected override BitcoinChain Client { get; } = new(fixture.Faucet.Settings());

    private RegtestNode Node => fixture.Faucet.Node;

    protected override Task FundAsync(LockingScript script, ulong satoshi) => fixture.Faucet.FundAsync(script, satoshi);

    protected override Task MineAsync(int blocks = 1) => fixture.Faucet.MineAsync(blocks);

    protected override async Task ReplaceNewestBlockAsync()
    {
        await RemoveNewestBlockAsync();
        await MineEmptyBlockAsync();
        await MineEmptyBlockAsync();
    }

    // Transactions expire after two weeks, which the node notices when it loses a block. A restart would take half a minute.
    protected override async Task DropPoolAsync()
    {
        await MineEmptyBlockAsync();
        await Node.CallAsync("", "setmocktime", TimeProvider.System.GetUtcNow().AddDays(15).ToUnixTimeSeconds());
        await RemoveNewestBlockAsync();
        await Node.CallAsync("", "setmocktime", 0);
    }

    private async Task MineEmptyBlockAsync() => await Node.CallAsync("", "generateblock", "raw(51)", new JsonArray());

    private async Task RemoveNewestBlockAsync()
    {
        await Node.CallAsync("", "invalidateblock", (await Node.CallAsync("", "getbestblockhash")).GetString());
        await Node.CallAsync("", "syncwithvalidationinterfacequeue");
    }

    /// <summary>Its wallets don't send again what the pool has dropped.</summary>
    public sealed class QuietNode : IAsyncLifetime
    {
        public BitcoinFaucet Faucet { get; } = new() { Node = new() { Options = ["-walletbroadcast=0", "-minrelaytxfee=0.00001"] } };

        public ValueTask InitializeAsync() => Faucet.InitializeAsync();

        public ValueTask DisposeAsync() => Faucet.DisposeAsync();
    }
}
