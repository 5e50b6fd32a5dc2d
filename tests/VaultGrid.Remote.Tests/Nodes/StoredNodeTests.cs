using System.Formats.Tar;
using System.IO.Compression;
using VaultGrid.Node;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

public sealed class StoredNodeTests
{
    private static readonly string Frozen = Repository.PathOf("tests", "VaultGrid.Remote.Tests", "frozen", "node-format-1.tar.gz");

    [Fact]
    public void A_node_that_was_stored_in_format_1_opens()
    {
        if (Environment.GetEnvironmentVariable("VAULTGRID_RECORD") == "node")
            Freeze();
        var folder = Directory.CreateTempSubdirectory("vg-frozen-");
        using (var archive = new GZipStream(File.OpenRead(Frozen), CompressionMode.Decompress))
            TarFile.ExtractToDirectory(archive, folder.FullName, overwriteFiles: false);
        var (settings, owner) = (new IsolatedNode(folder.FullName).Settings, Party(1).Public);
        var card = OwnFiles.ReadCard<NodeCard>(settings.Directory.Card).Value;

        using (var vault = NodeVault.Open(settings).Value)
        {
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

    private static void Freeze()
    {
        using var node = new Workbench([], lamportHeight: 1);
        node.Change(new UserCommand.CreateKey("k"));
        node.Change(new UserCommand.ChangeRules("k", RulesOf("mine 1", "permit transfer of ETH total 5 ETH in 1d")));
        _ = node.Ask(node.Propose(new UserCommand.Sign("k", Payment(0)), node.Owner)).Value;
        Directory.Delete(node.Settings.Directory.Shared, recursive: true);
        using var archive = new GZipStream(File.Create(Frozen), CompressionLevel.SmallestSize);
        TarFile.CreateFromDirectory(node.Settings.Directory.Root, archive, includeBaseDirectory: false);
    }
}
