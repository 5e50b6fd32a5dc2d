using VaultGrid.Cli.Tests.Lying;
using VaultGrid.Crypto;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Commands;

/// <summary>At the command line, with pins, through an honest relay.</summary>
public sealed class LostTwiceTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Holder_of_an_ECDSA_key_that_is_lost_again_before_the_refresh_gets_its_share()
    {
        await using var grid = await LyingGrid.StartAsync(new LocalGridOptions { Nodes = 3 });
        using var user = new GridUser(grid);
        var node = grid.Real.Nodes[2];
        var made = await user.EnactAsync(
            $"vaultgrid key create funds --custody shared --scheme ecdsa {GridUser.Admins} --holders 1/1,1/2,1/3"
        );

        for (var loss = 0; loss < 2; loss++)
        {
            await node.Process.KillAsync();
            Directory.Delete(node.Store, recursive: true);
            await grid.Real.RestartAsync(node.Id, Cancel);
            await grid.Real.CertifyAsync(node.Id, Cancel);
            await user.EnactAsync($"vaultgrid request new change-membership --cluster 1 --nodes 1,2,3 --device 3={node.DeviceKey}");
            await user.RunAsync("vaultgrid cluster sync 1");
            await user.EnactAsync("vaultgrid hsm replace funds --node 1/3");
        }

        var key = (await grid.Real.Client.SharedKeys.GetAsync(Hash256.Parse((string)made["key"]!), Cancel)).Value;
        Assert.Equal(1, key.Version);
        Assert.All(key.Holders, holder => Assert.Equal("held", holder.State));
        await user.EnactAsync("vaultgrid hsm refresh funds");
    }
}
