using System.Text.Json.Nodes;
using Microsoft.Extensions.Hosting;
using VaultGrid.Chain;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Sdk.Tests;

public sealed class RestConformance(WalletGrid grid) : RealGridConformance(grid, grid.NewHost());

public sealed class GrainClientConformance(WalletGrid grid) : RealGridConformance(grid, grid.NewGrainClientHost());

/// <summary>Through <c>AddVaultGrid()</c>, a silo and enclaves, to anvil.</summary>
public abstract class RealGridConformance(WalletGrid grid, HostApplicationBuilder host) : WalletConformance, IAsyncLifetime
{
    // Anvil's second account.
    private const string Customer = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";

    private readonly IHost _host = host.Build();

    protected override IVaultGrid Grid => _host.Services.GetRequiredService<IVaultGrid>();

    protected override IOwnCallWallet OwnCalls => _host.Services.GetRequiredService<IOwnCallWallet>();

    private LocalChain Chain => grid.Local.Chain!;

    public async ValueTask InitializeAsync()
    {
        await _host.StartAsync(Cancel);
        Account = (await grid.OpenAsync()).Name;
        await Chain.AutomineAsync(false, Cancel);
    }

    public async ValueTask DisposeAsync()
    {
        await Chain.AutomineAsync(true);
        await _host.StopAsync();
        _host.Dispose();
        GC.SuppressFinalize(this);
    }

    protected override Task ApproveAsync(RequestId request) => grid.ApproveAsync(request);

    protected override Task RejectAsync(RequestId request, string reason) => grid.RejectAsync(request, reason);

    protected override Task MineAsync() => Chain.MineAsync(1, Cancel);

    protected override Task SettleAsync() => Chain.MineAsync(3, Cancel);

    protected override Task LoseAsync(DepositStatus deposit) => Chain.ReorganiseAsync(1, Cancel);

    protected override async Task DepositAsync(string address, string amount, string asset)
    {
        await Chain.AutomineAsync(true, Cancel);
        if (asset == "USDC")
        {
            var token = new Asset(asset, 6, EthereumAddress.Parse(WalletGrid.Usdc).Value);
            await Chain.MintAsync(token, EthereumAddress.Parse(address).Value, token.ParseAmount(amount).Value, Cancel);
            return;
        }

        var wei = Convert.ToHexString(WrittenAmount.Read(amount, 18, asset).Value.ToMinimalBigEndian()).TrimStart('0');
        await Chain.CallAsync(
            "eth_sendTransaction",
            new JsonObject
            {
                ["from"] = Customer,
                ["to"] = address,
                ["value"] = "0x" + wei,
            }
        );
    }
}
