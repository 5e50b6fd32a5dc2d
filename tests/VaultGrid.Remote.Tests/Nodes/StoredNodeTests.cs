using System.Formats.Tar;
using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using VaultGrid.Client.Device;
using VaultGrid.Node;
using VaultGrid.Platform;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

public sealed class StoredNodeTests
{
    [Fact]
    public void A_node_that_was_stored_in_format_1_opens()
    {
        var folder = Unpack(Frozen(1));
        var (settings, owner) = (new IsolatedNode(folder.FullName).Settings, Party(1).Public);
        var card = OwnFiles.ReadCard<NodeCard>(settings.Directory.Card).Value;

        using (var vault = NodeVault.Open(settings).Value)
        {
            Assert.Equal([owner.Id], vault.Accounts.Having(owner.Id, after: default));
            var account = vault.Accounts.Open(owner.Id, new DeviceCard("laptop", owner)).Value;
            var key = Assert.Single(account.Keys);
            Assert.Equal(key.View.Public, key.ExtendedPublic(DerivationPath.Master).Value.PublicKey.Compressed.ToArray());
            Assert.Single(key.Rules!.Rules.Rules);
            Assert.Equal(2u, account.Revision);
            Assert.Null(vault.State.Nonces.Take(Workbench.Platform, new NonceId(0, 2)));
            Assert.NotNull(vault.State.Nonces.Take(Workbench.Platform, new NonceId(0, 3)));
            Assert.Equal(1u, vault.IssueNonces(Workbench.Platform, 1).Verify(card, Workbench.Platform).Value.Number);
        }

        Assert.Equal(card.Outer, IdentityFile.Open(settings.Directory.Outer, null).Value.Public);
        folder.Delete(recursive: true);
    }

    [Fact]
    public void A_node_that_was_stored_in_format_2_opens()
    {
        if (Environment.GetEnvironmentVariable("VAULTGRID_RECORD") == "node")
            Freeze();
        var folder = Unpack(Frozen(2));
        var settings = new IsolatedNode(folder.FullName).Settings;
        var card = OwnFiles.ReadCard<NodeCard>(settings.Directory.Card).Value;

        using (var vault = NodeVault.Open(settings).Value)
        {
            Assert.Equal((1u, 2u, true), (vault.State.Lamport.Generation, vault.State.Cycles, vault.State.IsRestoreDated));
            Assert.Equal(vault.State.LatestTime, vault.State.RestoredAt);
            Assert.False(vault.State.Stamp.IsIn(settings.Directory.Inner));
            Assert.Null(vault.IssueNonces(Workbench.Platform, 1).Verify(card, Workbench.Platform).Refusal);
        }

        folder.Delete(recursive: true);
    }

    /// <summary>They are in the file that VAULTGRID_RELEASED_GRID names, or beside the checkout.</summary>
    [Fact]
    public async Task The_node_platform_and_device_that_the_last_release_stored_go_on()
    {
        var stored = Environment.GetEnvironmentVariable("VAULTGRID_RELEASED_GRID")
            ?? Repository.PathOf("..", "shared", "released", "8b38fcb6", "grid.tgz");
        Assert.SkipUnless(File.Exists(stored), $"There is no stored grid of version 0.2.0 in {stored}.");
        var folder = Unpack(stored);
        var (north, laptop) = (Path.Combine(folder.FullName, "remote", "north"), Path.Combine(folder.FullName, "remote", "laptop"));
        var node = new IsolatedNode(Path.Combine(folder.FullName, "remote", "alps"));
        using (var listener = new TcpListener(IPAddress.Loopback, 0))
        {
            listener.Start();
            using var passphrase = SecretBytes.Take("play"u8.ToArray());
            using var deviceKey = IdentityFile.Open(laptop, passphrase).Value;
            using var platformKey = IdentityFile.Open(north, null).Value;
            using var platform = PlatformHome.Open(north).Value;
            await using var server = new PlatformServer(platform, platformKey, listener);
            var home = DeviceHome.Open(laptop).Value;
            _ = node.Add(platform.Card with { Address = $"{listener.LocalEndpoint}" }).Then(home.Platforms.Add).Value;
            using var device = new UserDevice(home, deviceKey, new DeviceOptions { Silence = Generous });
            using var stop = new CancellationTokenSource(Generous);
            var running = node.EmulateAsync(TimeSpan.Zero, stop.Token);

            await RemoteSite.SignAsync(device, "savings", Payment(0), device.Nodes[0]).Must();
            var log = await device.LogAsync(device.Nodes[0], 50).Must();
            await stop.CancelAsync();
            await running.WaitAsync(Generous);

            Assert.Equal("sign", Assert.Single(log.Entries).Action);
            Assert.Empty(log.Missing);
        }

        var entries = new List<AuditEntry>();
        _ = AuditListing.Follow(node.Settings, 1, entries.Add).Value;
        Assert.Equal(["node.init", "create-key", "sign"], entries.Select(entry => entry.Action));

        // Its outer part's key was drawn at random: a lost one means a new card for platforms.
        Assert.Empty(NodeRepair.Run(node.Settings, "alps").Value);
        File.Delete(node.Settings.Directory.OuterKey);
        Assert.Contains("node.card is new", Assert.Single(NodeRepair.Run(node.Settings, "alps").Value), StringComparison.Ordinal);
        folder.Delete(recursive: true);
    }

    private static string Frozen(int format) =>
        Repository.PathOf("tests", "VaultGrid.Remote.Tests", "frozen", $"node-format-{format}.tar.gz");

    private static DirectoryInfo Unpack(string file)
    {
        var folder = Directory.CreateTempSubdirectory("vg-frozen-");
        using var archive = new GZipStream(File.OpenRead(file), CompressionMode.Decompress);
        TarFile.ExtractToDirectory(archive, folder.FullName, overwriteFiles: false);
        return folder;
    }

    private static void Freeze()
    {
        using var node = new Workbench([], lamportHeight: 1);
        _ = node.Cycle().Value;
        _ = NodeVault.Restore(node.Settings).Value;
        _ = node.Cycle().Value;
        Directory.Delete(node.Settings.Directory.Shared, recursive: true);
        using var archive = new GZipStream(File.Create(Frozen(2)), CompressionLevel.SmallestSize);
        TarFile.CreateFromDirectory(node.Settings.Directory.Root, archive, includeBaseDirectory: false);
    }
}
