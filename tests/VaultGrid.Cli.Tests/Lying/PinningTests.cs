using VaultGrid.Enclave.Contracts;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>A cluster that was formed without device keys, from the first warning to the replacement of a node.</summary>
public sealed class PinningTests
{
    private const string Unpinned = "warning: cluster 1 names no device keys";

    private static readonly KeyId Treasury = KeyId.Parse("treasury");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_cluster_of_version_1_is_pinned_and_then_gives_keys_to_named_devices_alone()
    {
        await using var grid = await LyingGrid.StartUnformedAsync(new LocalGridOptions { Nodes = 2 });
        using var user = new GridUser(grid);
        user.Environment.Remove("VAULTGRID_PINS");
        var (one, two) = (grid.Real.Nodes[0], grid.Real.Nodes[1]);
        await user.EnactAsync("vaultgrid cluster create 1 --nodes 1,2");
        await user.RunAsync("vaultgrid cluster sync 1");
        await user.EnactAsync($"vaultgrid key create treasury --cluster 1 {GridUser.Admins}");
        await user.RunAsync("vaultgrid cluster sync 1");
        Assert.Contains(Unpinned, (await user.RunAsync("vaultgrid grid status")).Error, StringComparison.Ordinal);

        // The CA's keys stay on its machine.
        await user.RunAsync("cp -r \"$C/ca\" clean && find clean -name key.pem -delete");
        var pin = $"vaultgrid cluster pin 1 --device 1={one.DeviceKey} --device 2={two.DeviceKey}";
        const string Unsent = "--purpose test --out unsent.json";
        await user.RunAsync($"{pin} --ca clean --purpose test --out clean.json");
        await user.FailAsync($"vaultgrid cluster pin 1 --device 1={one.DeviceKey} {Unsent}", "--device 1/2=HASH is missing");
        await user.FailAsync(
            $"vaultgrid cluster pin 1 --device 2={one.DeviceKey} --device 1={two.DeviceKey} {Unsent}",
            "another device key"
        );

        var old = new Refusal(RefusalCode.InputUnsupported, "this enclave does not know the call");
        grid.Silo.On(two.Id, EnclaveCallKind.State, _ => Task.FromResult<Outcome<ReadOnlyMemory<byte>>>(old));
        await user.FailAsync($"{pin} {Unsent}", "node 1/2 runs an old program");
        grid.BeHonest();

        using var stranger = new CertifiedStranger(grid.Real, two.Id);
        var holder = grid.Silo.Enclave(one.Id);
        Assert.Null((await holder.AskAsync(stranger.AskForCopy(Treasury, membership: null), Cancel)).Refusal);
        var found = await user.FailAsync($"{pin} --ca \"$C/ca\" {Unsent}", "a stranger may have had the keys");
        Assert.Contains($"the CA has certified the key {stranger.Device.Device} as node 1/2", found.Error, StringComparison.Ordinal);
        Assert.Contains("was sent to node 1/2 more often", found.Error, StringComparison.Ordinal);
        Assert.False(File.Exists(user.PathOf("unsent.json")));

        await user.EnactAsync($"{pin} --despite-findings");
        await user.RunAsync("vaultgrid cluster sync 1");
        Assert.DoesNotContain(Unpinned, (await user.RunAsync("vaultgrid grid status")).Error, StringComparison.Ordinal);
        await user.FailAsync($"{pin} {Unsent}", "pinned already");
        var again = await holder.AskAsync(stranger.AskForCopy(Treasury, membership: null), Cancel);
        Assert.Equal(RefusalCode.NodeNotMember, again.Refusal?.Code);

        await ReplaceAsync(grid.Real, user, two);
    }

    private static async Task ReplaceAsync(LocalVaultGrid grid, GridUser user, LocalNode node)
    {
        var lost = node.DeviceKey;
        await node.Process.KillAsync();
        Directory.Delete(node.Store, recursive: true);
        await grid.RestartAsync(node.Id, Cancel);
        await grid.CertifyAsync(node.Id, Cancel);
        await user.FailAsync("vaultgrid cluster sync 1", "1/2");

        const string Change = "vaultgrid request new change-membership --cluster 1 --nodes 1,2";
        await user.FailAsync($"{Change} --device 2={lost} --purpose test --out unsent.json", "the grid shows another device key");
        await user.FailAsync($"{Change},3 --purpose test --out unsent.json", "--device 1/3=HASH is missing");
        await user.EnactAsync($"{Change} --device 2={node.DeviceKey}");

        await user.RunAsync("vaultgrid cluster sync 1");
        await user.RunAsync("vaultgrid key audit treasury --cluster 1 --node 2 --message 0x01");
    }
}
