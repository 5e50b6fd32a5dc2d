using VaultGrid.Node;
using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

[Long]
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
    public void A_newer_backup_that_is_restored_after_an_older_one_goes_on_behind_its_Lamport_keys()
    {
        using var node = new Workbench(lamportHeight: 3);
        var older = new NodeCopy(node.Settings);
        for (var idle = 0; idle < 6; idle++)
            _ = node.RunInner().Value;
        var newer = new NodeCopy(node.Settings);
        var highest = Issue();

        foreach (var copy in (NodeCopy[])[older, newer, older, newer])
        {
            copy.PutInPlace();
            _ = NodeVault.Restore(node.Settings).Value;
            for (var cut = 0; cut < 12; cut++)
            {
                Ask();
                Assert.Throws<OperationCanceledException>(() =>
                    node.RunInner(step => _ = step == CommitStep.Stored ? throw new OperationCanceledException() : 0)
                );
            }

            var (before, after) = (highest, highest = Issue());
            Assert.True(after - 12 > before, $"keys {after - 12} to {after} came after key {before}");
        }

        void Ask()
        {
            node.Time.Advance(TimeSpan.FromMinutes(2));
            node.Post([], wantsNonces: true);
        }

        uint Issue()
        {
            Ask();
            _ = node.RunInner().Value;
            return node.Collect()!.Batch!.Number;
        }
    }

    [Fact]
    public void A_plain_copy_that_is_put_back_is_restored_without_a_guard_or_a_platform_to_tell()
    {
        using var node = new Workbench([], lamportHeight: 3);
        node.Change(new UserCommand.CreateKey("k"));
        var envelope = node.Seal(node.Propose(Pay, node.Owner)).Envelope;
        var (copy, numbers) = (new NodeCopy(node.Settings), new HashSet<uint>());

        for (var round = 0; round < 3; round++)
        {
            node.Time.Advance(TimeSpan.FromMinutes(1));
            node.Post([envelope], wantsNonces: true);
            _ = node.RunInner().Value;
            var delivery = node.Collect()!;
            Assert.Equal(round == 0, delivery.Answers[0].Packet.Length > 0);
            Assert.Equal(round > 0, node.Result.Health!.RestoredAt is not null);
            Assert.True(numbers.Add(delivery.Batch!.Number));
            copy.PutOver();
        }
    }

    [Fact]
    public void Work_that_lay_in_a_snapshots_mailbox_is_not_done_again()
    {
        using var node = new Workbench([]) { IsWitnessed = true };
        node.Post([], wantsNonces: true);

        NodeRepair.BeforeSwitching(node.Settings);
        _ = node.RunInner().Value;

        Assert.Empty(node.Result.Deliveries);
    }

    [Fact]
    public void Only_the_nodes_own_marks_count_and_too_many_of_them_stop_it()
    {
        using var node = new Workbench([], lamportHeight: 4);
        using var identity = Identity();
        Assert.Null(Shown(Party(9)).Refusal);
        Assert.Null(node.Result.Health!.RestoredAt);

        Assert.All([Shown(identity), Shown(identity), Shown(identity)], outcome => Assert.Null(outcome.Refusal));
        Assert.Contains("the other copy", Refused(RefusalCode.StoreVersion, Shown(identity)), StringComparison.Ordinal);

        Outcome<Done> Shown(SecretIdentity signer)
        {
            using var mailbox = new Mailbox(node.Settings.Mailbox);
            var (number, result) = mailbox.LastResult() ?? (0, new CycleResult("", 0, []));
            var mark = NodeMark.Sign(signer, (result.Health?.Mark.LamportKey ?? 0) + 1, 0);
            mailbox.Work.Write(number + 1, new CycleWork([], [mark], null).ToBytes());
            return node.RunInner();
        }

        SecretIdentity Identity()
        {
            using var vault = NodeVault.Open(node.Settings).Value;
            return new SecretIdentity(vault.State.Seed);
        }
    }

    [Fact]
    public void Totals_count_as_used_up_after_a_restore_also_if_the_clock_was_behind()
    {
        using var node = new Workbench([], lamportHeight: 4) { IsWitnessed = true };
        var rules = new UserCommand.ChangeRules("k", RulesOf("mine 1", "permit transfer of ETH total 5 ETH in 1d"));
        node.Change(new UserCommand.CreateKey("k"));
        node.Change(rules);
        var copy = new NodeCopy(node.Settings);
        Assert.Null(Sign(0).Refusal);

        node.ClockSkew = TimeSpan.FromDays(-2);
        PutBack();
        Assert.Contains("restored from a backup", Refused(RefusalCode.PolicyRules, Sign(1)), StringComparison.Ordinal);
        node.Time.Advance(TimeSpan.FromHours(25));
        Assert.Null(Sign(1).Refusal);

        PutBack();
        Refused(RefusalCode.PolicyRules, Sign(2));
        node.Change(new UserCommand.ListKeys());
        node.Change(rules);
        Assert.Null(Sign(2).Refusal);

        Outcome<byte[]> Sign(int nonce) => node.Ask(node.Propose(new UserCommand.Sign("k", Payment(nonce, ether: 4)), node.Owner));

        void PutBack()
        {
            copy.PutInPlace();
            _ = node.Cycle().Value;
            node.ClockSkew = TimeSpan.Zero;
        }
    }

    [Fact]
    public void A_clock_that_went_back_is_named_without_any_platforms_time()
    {
        using var node = new Workbench { ClockSkew = TimeSpan.FromHours(-1) };

        _ = node.Cycle().Value;

        Assert.Contains("60 minutes behind its own last cycle", node.Result.Fault, StringComparison.Ordinal);
    }

    [Fact]
    public void On_a_new_machine_the_guard_gets_another_path_and_a_lost_account_is_named()
    {
        using var node = new Workbench(lamportHeight: 3);
        node.Change(new UserCommand.CreateKey("k"));
        var (words, guard) = (node.Settings.Directory.InnerWords, Path.Combine(node.Folder, "new", "guard"));

        Assert.NotNull(Administration.Restore(node.Settings, ["--sealing-key-file", guard]).Refusal);
        Assert.Equal(words, node.Settings.Directory.InnerWords);
        _ = Administration.Restore(node.Settings, ["--version-guard", guard]).Value;
        _ = node.Cycle().Value;

        Assert.True(File.Exists(guard));
        Assert.Null(node.Ask(node.Propose(Pay, node.Owner)).Refusal);
        Directory.Delete(Path.Combine(node.Settings.Directory.Inner, "accounts"), recursive: true);
        Assert.Contains($"{node.Owner.Public.Id}", Assert.Single(NodeRepair.Run(node.Settings, "alps").Value), StringComparison.Ordinal);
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
