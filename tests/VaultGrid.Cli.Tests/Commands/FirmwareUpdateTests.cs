using System.Text.Json;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.Crypto;
using VaultGrid.LocalGrid;
using VaultGrid.Testing.Tee;

namespace VaultGrid.Cli.Tests.Commands;

/// <summary>
/// A cluster on stand-ins for SNP whose firmware updates change their sealing keys, mended as docs/security/tees.md says.
/// </summary>
public sealed class FirmwareUpdateTests : IAsyncLifetime
{
    private const string Administrators = """
        set -e
        admins="--admin $C/admin-1.pem --admin $C/admin-2.pem --admin $C/admin-3.pem"
        by() { echo "--admin-cert $C/admin-$1.pem --admin-key $C/admin-$1.key --admin-passphrase-file $C/passphrase"; }
        approve() { for n in 1 2; do vaultgrid approve $1 $(by $n) --out $1.$n --yes; done; }
        enact() { approve $1; vaultgrid request execute $1 --approval $1.1 --approval $1.2; }
        certify() {
          rm -f node.csr node.pem
          vaultgrid node provision $1 --adapter tee --root $C/root.pem --admins $C/admins.json --out node.csr
          key=$(sed -n 's/.* has the device key //p' $2 | tail -n 1)
          vaultgrid ca sign-device $C/ca $1 --request node.csr --admins $C/admins.json --device-key $key --out node.pem
          vaultgrid node certify $1 --certificate node.pem --authorities $C/authorities.pem
          mv node.pem $key.pem
        }
        publish() {
          vaultgrid ca refresh-lists $C/ca --without-root
          vaultgrid ca bundle $C/ca --out next.pem
          mv next.pem $C/authorities.pem
          vaultgrid ca bundle $C/authorities.pem --publish
        }

        """;

    private readonly string _files = Directory.CreateTempSubdirectory("vg-firmware-").FullName;
    private readonly Dictionary<LocalNode, StandInMachine> _machines = [];
    private LocalVaultGrid _grid = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string Demand =>
        $"--tee snp:measurement={Hex.Encode(_machines[_grid.Nodes[0]].Measurement)} snp:firmware=milan:1.2.3.8 "
        + $"snp:root={Hex.Encode(StandInMachine.Roots.Amd[0].Span)}";

    private string Devices => string.Join(' ', _grid.Nodes.Select(node => $"--device {node.Id.Index}={node.DeviceKey}"));

    public async ValueTask InitializeAsync()
    {
        var options = new LocalGridOptions { Inside = new SiloInside(), EnclaveProgram = StandInMachine.EnclaveProgram };
        _grid = LocalVaultGrid.Prepare(options, TimeProvider.System);
        foreach (var node in _grid.Nodes)
            _machines[node] = StandInMachine.Beside(node.Store);
        await _grid.StartAsync(Cancel);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var machine in _machines.Values)
            machine.Dispose();
        await _grid.DisposeAsync();
        Directory.Delete(_files, recursive: true);
    }

    [Fact]
    public async Task Node_that_lost_its_sealing_key_gets_its_keys_back_only_with_approval()
    {
        await CertifyAsync(_grid.Nodes);
        await RunAsync(
            $"""
            vaultgrid cluster create 1 --nodes 1,2,3 {Devices} {Demand} --purpose 'on SNP' --out members.json
            enact members.json
            vaultgrid key create treasury --cluster 1 --quorum 2 $admins --purpose funds --out key.json
            enact key.json
            vaultgrid cluster sync 1
            vaultgrid key accounts treasury --cluster 1 > accounts
            vaultgrid request new backup-key treasury --cluster 1 --purpose safe --out backup.json
            approve backup.json
            vaultgrid key backup treasury --cluster 1 --request backup.json --approval backup.json.1 --approval backup.json.2 $admins \
              --out treasury.backup
            vaultgrid hsm keygen vault --scheme ed25519 --holders 1/1,1/2,1/3 --faulty 1 --quorum 2 $admins --permit $C/client.pem \
              --purpose shares --out vault.json
            enact vault.json
            """
        );

        // One machine is updated. Its certificate and good evidence get the new enclave nothing.
        var third = _grid.Nodes[2];
        var lost = third.DeviceKey;
        await UpdateAsync(third);
        await RunAsync("vaultgrid cluster sync 1 || true");
        Assert.DoesNotContain("1/3", await HoldersAsync(), StringComparison.Ordinal);

        await RunAsync(
            $"""
            vaultgrid request new change-membership --cluster 1 --nodes 1,2,3 --device 3={third.DeviceKey} --purpose updated --out new.json
            enact new.json
            vaultgrid cluster sync 1
            vaultgrid key audit treasury --cluster 1 --node 3 --message 0x01
            """
        );
        Assert.Equal("held by: 1/1, 1/2, 1/3", await HoldersAsync());
        Assert.NotEqual("held", await ThirdShareAsync());

        await RunAsync("vaultgrid hsm replace vault --node 1/3 --purpose updated --out repair.json; enact repair.json");
        Assert.Equal("held", await ThirdShareAsync());
        await RunAsync("vaultgrid hsm refresh vault --purpose updated --out refresh.json; enact refresh.json");

        // Only now: until the refresh, the key's version rested on the lost device's vote.
        await RunAsync($"vaultgrid ca revoke $C/ca --certificate {lost}.pem; publish");

        // Without the first node, a signature takes the repaired share.
        await _grid.Nodes[0].Process.KillAsync();
        await RunAsync("vaultgrid hsm sign vault --message hello");

        // All machines are updated at once, and only the backup is left.
        await UpdateAsync([.. _grid.Nodes]);
        await RunAsync(
            $"""
            vaultgrid pins forget --cluster 1
            vaultgrid cluster create 1 --nodes 1,2,3 {Devices} {Demand} --purpose 'all were updated' --out again.json
            enact again.json
            vaultgrid cluster sync 1
            for n in 1 3; do vaultgrid key open treasury.backup --node 1/1 $(by $n) --out $n.piece; done
            vaultgrid key restore treasury.backup --node 1/1 --piece 1.piece --piece 3.piece --purpose updated --out restore.json
            enact restore.json
            vaultgrid cluster sync 1
            vaultgrid key accounts treasury --cluster 1 | diff - accounts
            vaultgrid key audit treasury --cluster 1 --node 2 --message 0x02
            """
        );
        Assert.Equal("held by: 1/1, 1/2, 1/3", await HoldersAsync());
    }

    // The enclaves refuse their stores, start on empty ones, and are certified.
    private async Task UpdateAsync(params LocalNode[] nodes)
    {
        foreach (var node in nodes)
        {
            await node.Process.KillAsync();
            _machines[node].UpdateFirmware();
        }

        await Assert.ThrowsAsync<LocalGridException>(() => _grid.RestartAsync(nodes[0].Id, Cancel));
        Assert.Matches("store.sealed: .*firmware was updated.*replace the node", nodes[0].Process.Tail());

        foreach (var node in nodes)
        {
            Directory.Move(node.Store, $"{node.Store}.{_machines[node].Microcode}");
            await _grid.RestartAsync(node.Id, Cancel);
        }

        await CertifyAsync(nodes);
    }

    private async Task CertifyAsync(IEnumerable<LocalNode> nodes)
    {
        foreach (var node in nodes)
            await RunAsync($"certify {node.Id} {node.Process.LogFile}");
    }

    private async Task<string> HoldersAsync() =>
        (await RunAsync("vaultgrid key show treasury --cluster 1 | grep 'held by' | tr -s ' '")).Trim();

    private async Task<string?> ThirdShareAsync()
    {
        using var key = JsonDocument.Parse(await RunAsync("vaultgrid hsm keys vault --json"));
        return key.RootElement.GetProperty("holders")[2].GetProperty("state").GetString();
    }

    private async Task<string> RunAsync(string commands)
    {
        var run = await CommandRun.OfAsync(_files, Administrators + commands, GridEnvironment.Of(_grid));
        Assert.True(run.ExitCode == 0, $"{commands}\nexit code {run.ExitCode}\n{run.Output}\n{run.Error}");
        return run.Output;
    }
}
