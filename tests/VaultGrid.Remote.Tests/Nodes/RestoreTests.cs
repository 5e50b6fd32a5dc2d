using VaultGrid.Node;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

public sealed class RestoreTests
{
    private static readonly UserCommand Pay = new UserCommand.Sign("k", Payment(0));

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_store_from_a_cycle_that_was_cut_does_not_pass_for_a_later_one(int write)
    {
        using var node = new Workbench();
        var envelope = node.Seal(node.Propose(new UserCommand.ListKeys())).Envelope;
        List<Action> copies = [Backup(node.Settings)];
        Assert.Throws<OperationCanceledException>(() =>
            node.RunInner(step =>
            {
                if (step == CommitStep.Stored)
                    copies.Add(Backup(node.Settings));
                if (copies.Count > write)
                    throw new OperationCanceledException();
            })
        );

        copies[^2]();
        Assert.NotEmpty(node.Cycle(envelope).Value.Answers[0].Packet);
        copies[^1]();

        Refused(RefusalCode.StoreVersion, node.Cycle(envelope));
    }

    [Fact]
    public void A_backup_signs_again_and_uses_nothing_twice_however_often_it_is_restored()
    {
        using var node = new Workbench(lamportHeight: 3);
        node.Change(new UserCommand.CreateKey("k"));
        var (pay, destroy) = (node.Propose(Pay, node.Owner), node.Propose(new UserCommand.DestroyKey("k"), node.Owner));
        var (envelope, signature, numbers) = (node.Seal(pay).Envelope, node.Ask(pay).Value, new HashSet<uint>());
        var putBack = Backup(node.Settings);

        foreach (var isGuardLost in (bool[])[false, false, true, false])
        {
            for (var cycle = 0; cycle < 3; cycle++)
            {
                node.Post([envelope], wantsNonces: true);
                _ = node.RunInner().Value;
                Assert.True(numbers.Add(node.Collect()!.Batch!.Number));
            }

            if (isGuardLost)
                File.Delete(Path.Combine(node.Folder, "guard"));
            else
                putBack();
            Refused(RefusalCode.StoreVersion, node.Cycle());
            _ = NodeVault.Restore(node.Settings).Value;

            var first = node.Cycle(envelope).Value;
            Assert.Empty(first.Answers[0].Packet);
            Assert.True(first.OldestBatch > numbers.Max());
            Assert.Equal(signature, node.Ask(pay).Value);
            Refused(RefusalCode.StateConflict, node.Ask(destroy));
        }

        Assert.Contains(node.Log(), entry => entry.Action == "node.restore");
    }

    [Fact]
    public void The_nonces_of_a_signature_in_shares_do_not_outlive_a_restore()
    {
        using var node = new Workbench();
        node.Change(new UserCommand.CreateKey("k"));

        Assert.Equal([true, false], [DrawsNonces(), DrawsNonces()]);
        _ = NodeVault.Restore(node.Settings).Value;
        Assert.Equal([true, false], [DrawsNonces(), DrawsNonces()]);

        bool DrawsNonces()
        {
            using var vault = NodeVault.Open(node.Settings).Value;
            var account = vault.Accounts.Open(node.Owner.Public.Id, new DeviceCard("laptop", node.Owner.Public)).Value;
            using var fresh = Filled(1);
            var isDrawn = ReferenceEquals(fresh, account.Keys[0].Sessions.Begin(default, () => fresh));
            account.IsChanged = true;
            vault.Commit();
            return isDrawn;
        }
    }

    [Fact]
    public async Task A_device_learns_what_a_restored_node_has_lost_and_goes_on()
    {
        await using var site = new RemoteSite();
        using var outage = new CancellationTokenSource();
        var node = site.AddNode("alps");
        site.AddPlatform("north");
        var (putBack, running) = (Backup(node.Node.Settings), site.Emulate(node, outage.Token));
        var device = await site.AddDeviceAsync("laptop", "customer");
        await RemoteSite.ChangeAsync(device, new UserCommand.CreateKey("lost"), node.Card).Must();
        await outage.CancelAsync();
        await running.WaitAsync(Generous);

        putBack();
        _ = NodeVault.Restore(node.Node.Settings).Value;
        _ = site.Emulate(node);

        await RemoteSite.ChangeAsync(device, new UserCommand.CreateKey("k"), node.Card).Must();
        Refused(RefusalCode.KeyUnknown, await device.FindAsync("lost").WaitAsync(Generous));
    }

    // Copies store and accounts; what it returns puts them back.
    private static Action Backup(NodeSettings node)
    {
        var files = Directory
            .GetFiles(node.Directory.Inner, "*.sealed", SearchOption.AllDirectories)
            .Select(path => (Path: path, Content: File.ReadAllBytes(path)))
            .ToList();
        return () => files.ForEach(file => File.WriteAllBytes(file.Path, file.Content));
    }
}
