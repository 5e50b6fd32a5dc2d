using System.Text.Json.Nodes;
using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Cli.Tests.Lying;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Doctor;

/// <summary>What an operator is told of a transaction that no blockchain node has a receipt of.</summary>
public sealed class UnreadBlocksTests : IDisposable
{
    private const string Address = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("vg-unread-");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task The_account_and_the_doctor_name_it_until_it_is_given_up()
    {
        await using var chain = await LocalChain.StartAsync(_folder.FullName, cancellationToken: Cancel);
        await using var node = await NodeProxy.StartAsync(chain.Url);
        var settings = ChainSettings.Evm(chain.ChainId, node.Url);
        settings.PollInterval = TimeSpan.FromMilliseconds(100);
        await using var grid = await LyingGrid.StartAsync(new LocalGridOptions { Nodes = 1 }.WithChain("local", settings));
        using var user = new GridUser(grid);
        await user.RunAsync($"vaultgrid wallet open own --chain local --own-key {Address} && vaultgrid wallet watch own");
        await user.FindsAsync("wallet", "ok the wallet: no account waits");
        await user.FindsAsync("deposits", "ok chain eip155:31337");

        node.Lie("eth_getBlockReceipts", _ => new JsonArray());
        node.Lie("eth_getTransactionReceipt", _ => null);
        var paid = await chain.TransactAsync(new EvmCall(EthereumAddress.Parse(Address).Value) { Value = 1 }, Cancel);
        await chain.MineAsync(2, Cancel);
        await Wait.UntilAsync("the block is overdue and final", async () =>
            (await grid.Real.Client.Wallet.GetWatchAsync("own", Cancel)).Value.FinalBlock >= (long)paid.BlockNumber
        );

        var words = $"receipts of block {paid.BlockNumber} ({paid.Transaction})";
        var shown = (await user.TryAsync("vaultgrid wallet show own")).Output;
        Assert.Contains(words, shown, StringComparison.Ordinal);
        Assert.Contains($"vaultgrid wallet watch own --give-up-through {paid.BlockNumber}", shown, StringComparison.Ordinal);
        await user.FindsAsync("deposits", $"warning chain eip155:31337: unread: the receipts of block {paid.BlockNumber} can't be read");

        await ChecksNameAsync(user, node);

        grid.Relay.Withhold("POST /wallet/chain-checks", RefusalCode.ChainUnavailable);
        var givenUp = await user.TryAsync($"vaultgrid wallet watch own --give-up-through {paid.BlockNumber}");
        Assert.Contains("given up: 1 of the unread blocks", givenUp.Error, StringComparison.Ordinal);
        Assert.Contains("the blockchain nodes are being checked", givenUp.Error, StringComparison.Ordinal);
        await user.FindsAsync("deposits", "ok chain eip155:31337");
    }

    // The examination's words reach all three commands, and 'wallet watch' spends no call on them.
    private static async Task ChecksNameAsync(GridUser user, NodeProxy node)
    {
        const string Fault = "missing: eth_getTransactionReceipt: it has no receipt";
        node.Lie("eth_getTransactionByHash", _ => null);
        await Wait.UntilAsync("a new check fails", async () =>
            await user.TryAsync("vaultgrid chain check local") is { ExitCode: 1 } check
            && check.Output.Contains("eth_getTransactionReceipt [failed]: it has no receipt", StringComparison.Ordinal)
        );

        var probes = node.CountOf("eth_sendRawTransaction");
        Assert.Contains($"warning: node 1: {Fault}", (await user.TryAsync("vaultgrid wallet watch own")).Error, StringComparison.Ordinal);
        Assert.Equal(probes, node.CountOf("eth_sendRawTransaction"));
        var checks = (await user.ExamineAsync(DoctorDesk.Only("chains"))).Sites[0];
        checks.Has("chains", $"failed node 1 of chain eip155:31337: {Fault}");
        checks.Has("chains", "warning node 1 of chain eip155:31337: missing: eth_getTransactionByHash");
    }
}
