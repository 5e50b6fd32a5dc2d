using System.Security.Cryptography;
using System.Text.Json;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.Crypto;
using VaultGrid.LocalGrid;
using VaultGrid.Model;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Tests.Commands;

/// <summary>
/// Nodes that lost their disks, on a grid of their own: a fresh device with the others' help, and a backup where too few others are left.
/// </summary>
public sealed class HsmLossTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("ed25519"), InlineData("ecdsa-p256")]
    public async Task A_fresh_device_gets_the_share_and_a_backup_serves_where_too_few_are_left(string scheme)
    {
        await using var grid = await LocalVaultGrid.BringUpAsync(
            new LocalGridOptions { Inside = new SiloInside(), Nodes = 3 },
            null,
            TimeProvider.System,
            Cancel
        );
        var files = Directory.CreateTempSubdirectory("vg-loss-").FullName;
        await RunAsync(
            grid,
            files,
            $"vaultgrid hsm keygen vault --scheme {scheme} --holders 1/1,1/2,1/3 --faulty 1 --quorum 2 --admin \"$C/admin-1.pem\" --admin \"$C/admin-2.pem\" --admin \"$C/admin-3.pem\" --permit \"$C/client.pem\" --purpose vault --out vault.json"
        );
        await ApproveAsync(grid, files, "vault");
        var born = await JsonAsync(grid, files, "vaultgrid hsm getpk vault");
        var publicKey = born.GetProperty("publicKey").GetString()!;

        // The third node's disk is stolen, and its device revoked at once. Its fresh device is approved, and the other two repair its
        // share.
        await RevokeAsync(grid, 3);
        Assert.Equal(publicKey, (await JsonAsync(grid, files, "vaultgrid hsm getpk vault")).GetProperty("publicKey").GetString());
        await LoseAsync(grid, 3);
        await RunAsync(grid, files, "vaultgrid hsm replace vault --node 1/3 --purpose 'the disk of 1/3 was lost' --out replace.json");
        await ApproveAsync(grid, files, "replace");
        await RunAsync(grid, files, "vaultgrid hsm keys vault");
        Assert.Equal("held", await StateAsync(grid, files, 3));
        await RunAsync(grid, files, "vaultgrid hsm refresh vault --purpose 'the new device is one of the holders' --out refresh.json");
        await ApproveAsync(grid, files, "refresh");

        Assert.True(
            Hash256.TryParse((await JsonAsync(grid, files, "vaultgrid hsm keys vault")).GetProperty("key").GetString()!, out var hash)
        );
        var key = await grid.SharedKeys.VerifyAsync(hash, Cancel);
        Assert.Equal(publicKey, Hex.Encode(key.PublicKey.Span));

        // A backup of every share; then two of three nodes are gone, and one of them comes back with a fresh device.
        var backup = await JsonAsync(
            grid,
            files,
            "vaultgrid hsm backup vault --admin \"$C/admin-1.pem\" --admin \"$C/admin-2.pem\" --admin \"$C/admin-3.pem\" --out backups"
        );
        Assert.Equal(3, backup.GetProperty("backups").GetArrayLength());
        await RevokeAsync(grid, 3);
        await LoseAsync(grid, 3);
        await grid.Nodes[1].Process.KillAsync();
        Assert.Equal(
            3,
            (await TryAsync(grid, files, "vaultgrid hsm replace vault --node 1/3 --purpose 'lost again' --out no.json")).ExitCode
        );
        await RunAsync(
            grid,
            files,
            "vaultgrid hsm replace vault --node 1/3 --backup backups/vault-v2-share-1.backup --purpose 'lost again' --out again.json"
        );
        await ApproveAsync(grid, files, "again", isDone: false);
        Assert.Equal("missing", await StateAsync(grid, files, 3));
        Assert.NotEqual(0, (await TryAsync(grid, files, "vaultgrid hsm sign vault --message hello")).ExitCode);

        // One holder can't vouch for the key, and a request to delete it needs none to.
        await RunAsync(grid, files, "vaultgrid key delete vault --cluster 1 --purpose 'given up' --out delete.json");

        foreach (var admin in (int[])[1, 3])
            await RunAsync(
                grid,
                files,
                $"vaultgrid hsm open backups/vault-v2-share-3.backup --admin-cert \"$C/admin-{admin}.pem\" --admin-key \"$C/admin-{admin}.key\" --admin-passphrase-file \"$C/passphrase\" --out {admin}.piece"
            );
        Assert.Equal(
            2,
            (
                await TryAsync(
                    grid,
                    files,
                    "vaultgrid hsm restore backups/vault-v2-share-3.backup --piece 1.piece --purpose 'one piece' --out no.json"
                )
            ).ExitCode
        );
        Assert.Equal(
            2,
            (
                await TryAsync(
                    grid,
                    files,
                    "vaultgrid hsm restore backups/vault-v2-share-1.backup --piece 1.piece --piece 3.piece --purpose 'another backup' --out no.json"
                )
            ).ExitCode
        );
        await RunAsync(
            grid,
            files,
            "vaultgrid hsm restore backups/vault-v2-share-3.backup --piece 1.piece --piece 3.piece --purpose 'two nodes are gone' --out restore.json"
        );
        await ApproveAsync(grid, files, "restore");
        Assert.Equal("held", await StateAsync(grid, files, 3));

        // Two of three sign, one of them with what was restored.
        var isEcdsa = scheme == "ecdsa-p256";
        var signed = await grid.SharedKeys.SignAsync(key, isEcdsa ? SHA256.HashData("hello"u8) : "hello"u8.ToArray(), Cancel);
        Assert.Equal(["1/1", "1/3"], signed.Signers.Select(signer => signer.ToString()).Order());
        await RunAsync(
            grid,
            files,
            $"vaultgrid hsm valsign --scheme {scheme} --public-key {publicKey} --message hello --signature {Hex.Encode(signed.Signature.Span)}"
        );
        if (isEcdsa)
        {
            using var openSsl = ECDsa.Create();
            openSsl.ImportFromPem(born.GetProperty("pem").GetString());
            Assert.True(
                openSsl.VerifyData("hello"u8, signed.Signature.Span, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence)
            );
        }

        Directory.Delete(files, recursive: true);
    }

    [Fact]
    public async Task A_restored_share_of_a_moved_key_stays_imported_and_signs_for_the_old_address()
    {
        const string Admins = "--admin \"$C/admin-1.pem\" --admin \"$C/admin-2.pem\"";
        const string Backup = "backups/vault-v1-share-3.backup";
        var (treasury, cluster) = (KeyId.Parse("treasury"), new ClusterId(1));
        await using var grid = await LocalVaultGrid.BringUpAsync(
            new LocalGridOptions { Inside = new SiloInside(), Nodes = 3 },
            treasury,
            TimeProvider.System,
            Cancel
        );
        var files = Directory.CreateTempSubdirectory("vg-loss-").FullName;
        var old = (await grid.Client.GetAccountAsync(cluster, treasury, DerivationPath.Parse("m/44'/60'/0'/0/5").Value, Cancel)).Value;
        await RunAsync(
            grid,
            files,
            $"vaultgrid key move vault --from 1/treasury --account \"m/44'/60'/0'\" --holders 1/1,1/2,1/3 --algorithm ecdsa-secp256k1 --quorum 2 {Admins} --purpose shares --out move.json"
        );
        await ApproveAsync(grid, files, "move");
        await RunAsync(grid, files, $"vaultgrid key backup vault {Admins} --out backups");
        var hash = Hash256.Parse((await JsonAsync(grid, files, "vaultgrid hsm keys vault")).GetProperty("key").GetString()!);
        var key = await grid.SharedKeys.VerifyAsync(hash, Cancel);

        await LoseAsync(grid, 3);
        await grid.Nodes[1].Process.KillAsync();
        await RunAsync(grid, files, $"vaultgrid hsm replace vault --node 1/3 --backup {Backup} --purpose lost --out replace.json");
        await ApproveAsync(grid, files, "replace", isDone: false);
        Assert.Equal("missing", await StateAsync(grid, files, 3));
        foreach (var admin in (int[])[1, 2])
            await RunAsync(
                grid,
                files,
                $"vaultgrid hsm open {Backup} --admin-cert \"$C/admin-{admin}.pem\" --admin-key \"$C/admin-{admin}.key\" --admin-passphrase-file \"$C/passphrase\" --out {admin}.piece"
            );
        await RunAsync(grid, files, $"vaultgrid hsm restore {Backup} --piece 1.piece --piece 2.piece --purpose lost --out restore.json");
        await ApproveAsync(grid, files, "restore");

        // The request names the key by the hash of its birth record, which covers the origin.
        var digest = RandomNumberGenerator.GetBytes(32);
        var request = new SignRequest
        {
            Id = LocalRequests.NewId(),
            Cluster = cluster,
            Policy = key.Policy.Hash(),
            Revocations = grid.Requests.Revocations,
            Expires = grid.Requests.Expires,
            Purpose = "after the restore",
            Key = hash,
            Path = DerivationPath.Parse("m/0/5").Value,
            Subject = new SigningSubject.Digest(new Hash256(digest)),
        };
        var signed = (await grid.Requests.DoAsync(RequestDocument.Of(request), null, 2, Cancel)).Signature!;
        var signature = EcdsaSignature.FromCompact([.. signed.R.Span, .. signed.S.Span], signed.V).Value;
        Assert.Equal(old.PublicKey.ToArray(), signature.Recover(digest).Value.Compressed.ToArray());
        Assert.Equal(["1/1", "1/3"], signed.Participants!.Select(signer => signer.ToString()).Order());
        Assert.True((await JsonAsync(grid, files, "vaultgrid key show vault")).GetProperty("imported").GetBoolean());
        Directory.Delete(files, recursive: true);
    }

    private static async Task RevokeAsync(LocalVaultGrid grid, uint index)
    {
        // Times are whole seconds, and a device that is revoked in the very second of a record is no witness of it.
        await Task.Delay(TimeSpan.FromSeconds(1.1), Cancel);
        _ = grid.Ceremony.Revoke(CertificateIdentity.Device(new NodeId(new ClusterId(1), index))).Value;
        _ = (await grid.Client.PublishAuthoritiesAsync(grid.Ceremony.Bundle(), Cancel)).Value;
    }

    private static async Task LoseAsync(LocalVaultGrid grid, uint index)
    {
        var node = grid.Node(new NodeId(new ClusterId(1), index));
        await node.Process.KillAsync();
        foreach (var file in Directory.GetFiles(node.Store))
            File.Delete(file);
        foreach (var folder in Directory.GetDirectories(node.Store))
            Directory.Delete(folder, recursive: true);
        await grid.RestartAsync(node.Id, Cancel);
        await grid.ReplaceAsync(node.Id, Cancel);
    }

    private static async Task ApproveAsync(LocalVaultGrid grid, string files, string request, bool isDone = true)
    {
        foreach (var admin in (int[])[1, 2])
            await RunAsync(
                grid,
                files,
                $"vaultgrid approve {request}.json --admin-cert \"$C/admin-{admin}.pem\" --admin-key \"$C/admin-{admin}.key\" --admin-passphrase-file \"$C/passphrase\" --out {request}-{admin}.approval --yes"
            );
        var run = await TryAsync(
            grid,
            files,
            $"vaultgrid request execute {request}.json --approval {request}-1.approval --approval {request}-2.approval"
        );
        Assert.True(run.ExitCode == 0 == isDone, $"{request}: exit code {run.ExitCode}\n{run.Output}\n{run.Error}");
    }

    private static async Task<string?> StateAsync(LocalVaultGrid grid, string files, int share) =>
        (await JsonAsync(grid, files, "vaultgrid hsm keys vault")).GetProperty("holders")[share - 1].GetProperty("state").GetString();

    private static async Task<JsonElement> JsonAsync(LocalVaultGrid grid, string files, string command)
    {
        var run = await RunAsync(grid, files, command + " --json");
        using var document = JsonDocument.Parse(run.Output);
        return document.RootElement.Clone();
    }

    private static async Task<CommandRun> RunAsync(LocalVaultGrid grid, string files, string command)
    {
        var run = await TryAsync(grid, files, command);
        Assert.True(run.ExitCode == 0, $"$ {command}\nexit code {run.ExitCode}\n{run.Output}\n{run.Error}");
        return run;
    }

    private static Task<CommandRun> TryAsync(LocalVaultGrid grid, string files, string command) =>
        CommandRun.OfAsync(files, command, GridEnvironment.Of(grid));
}
