using static VaultGrid.Enclave.Tests.BackupSteps;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Backups of clusters' keys: two administrators together open one for a fresh enclave, on an approved request, and nobody does alone.
/// </summary>
[Long]
public sealed class KeyBackupTests
{
    private static readonly DerivationPath Account = DerivationPath.Parse("m/44'/60'/0'").Value;

    [Fact]
    public async Task A_key_comes_back_after_all_nodes_have_lost_it()
    {
        await using var grid = await StartAsync(nodes: 2);
        var (key, policy) = await grid["1/1"].CreateKeyAsync();
        await grid["1/2"].CopyKeyAsync(grid["1/1"]);
        var account = await grid["1/1"].AskAsync(new DeriveAccountCall(key, Account));
        var (said, backup) = await BackUpAsync(grid, "1/2", key, policy);
        Assert.Equal((2, 3, key), (backup.Quorum, backup.Pieces.Count, backup.Key));
        Assert.Equal(policy.ToUtf8(), backup.Policy.ToArray());

        await grid.ReplaceAsync("1/1");
        await grid.ReplaceAsync("1/2");
        var node = grid["1/1"];
        OpenedPiece[] pieces = [.. await OpenAsync(grid, node, backup, 0, 2)];
        await node.RefusesAsync(RefusalCode.ApprovalQuorum, Restore(grid, said, backup, [pieces[0]]));
        await node.RefusesAsync(RefusalCode.InputMalformed, Restore(grid, said, backup, [pieces[0], pieces[1] with { Number = 2 }]));
        await node.RefusesAsync(RefusalCode.InputMalformed, Restore(grid, said, backup, [pieces[0], pieces[1] with { Number = 0 }]));
        await node.RefusesAsync(RefusalCode.InputMalformed, Restore(grid, said, backup, [pieces[0], pieces[1] with { SessionKey = key }]));

        // What an administrator has opened is no piece at all.
        using var none = SecretBytes.Take(Enumerable.Repeat(byte.MaxValue, 32).ToArray());
        var session = SessionKeyStatement.Parse((await node.AskAsync(new SessionKeyCall())).Statement.Span, default).Value;
        var wrong = pieces[1] with
        {
            Sealed = SealedBox.Seal(P256PublicKey.Parse(session.PublicKey.Span).Value, backup.Header(), backup.Header(), none),
        };
        await node.RefusesAsync(RefusalCode.InputMalformed, Restore(grid, said, backup, [pieces[0], wrong]));
        var restore = Restore(grid, said, backup, pieces);
        await node.RefusesAsync(RefusalCode.ApprovalQuorum, restore with { Approvals = [restore.Approvals[0]] });
        await grid["1/2"].RefusesAsync(RefusalCode.NodeForeign, restore);

        Assert.Equal(key, KeyOf(await node.AskAsync(restore)));
        Assert.Equal(account.ToArray(), (await node.AskAsync(new DeriveAccountCall(key, Account))).ToArray());
        await node.AskAsync(grid.Grid.Approved(grid.Grid.Sign(key, policy)));

        // The others copy it as before, and the same request again changes nothing.
        await grid["1/2"].CopyKeyAsync(node);
        var held = await node.StatusAsync();
        Assert.Equal(key, KeyOf(await node.AskAsync(restore)));
        Statuses.Same(held, await node.StatusAsync());
        Assert.NotNull(((CorePort)node.Port).State.Limits.Since(key));

        // Once deleted it stays so, whatever backups there are.
        await node.AskAsync(grid.Grid.Approved(grid.Grid.DeleteKey(key, policy)));
        await node.RefusesAsync(RefusalCode.KeyExists, restore);
        await node.RefusesAsync(RefusalCode.KeyExists, Restore(grid, said, backup, [.. await OpenAsync(grid, node, backup, 0, 1)]));
    }

    [Fact]
    public async Task Key_whose_history_has_gaps_is_restored_under_its_newest_policy()
    {
        await using var grid = await StartAsync();
        var (key, policy) = await grid["1/1"].CreateKeyAsync();
        for (var i = 0; i < 5; i++)
        {
            var next = policy.NextWithBook();
            await grid["1/1"].AskAsync(grid.Grid.Approved(grid.Grid.ChangePolicy(key, policy, next), next.ToUtf8()));
            policy = next;
        }

        var (said, backup) = await BackUpAsync(grid, "1/1", key, policy);
        await grid.ReplaceAsync("1/1");
        await grid["1/1"].AskAsync(Restore(grid, said, backup, [.. await OpenAsync(grid, grid["1/1"], backup, 0, 1)]));

        Assert.Equal(policy.Hash(), Assert.Single((await grid["1/1"].StatusAsync()).Keys).Policy);
    }

    [Fact]
    public async Task A_cluster_s_part_of_a_dealt_key_comes_back_too()
    {
        await using var grid = await StartAsync(clusters: 2);
        var deal = await grid.PlantAsync(threshold: 2);
        var (said, backup) = await BackUpAsync(grid, "2/1", deal.Key, deal.Policy, ClusterSet.Of([1u, 2u]));
        await grid.ReplaceAsync("2/1");
        var restore = Restore(grid, said, backup, [.. await OpenAsync(grid, grid["2/1"], backup, 1, 2)]);
        await grid["2/1"].AskAsync(new VerifyBackupCall(restore.Document));
        await grid["2/1"].AskAsync(restore);
        await grid["2/1"].AskAsync(new CheckKeyCall(deal.Key));
        Assert.NotNull(await (await TestSession.PlanAsync(grid, deal, ["1/1", "2/1"], null, audit: [1, 2])).SignAsync());

        // The part of one cluster is none of another's.
        await grid.ReplaceAsync("1/1");
        await grid["1/1"]
            .RefusesAsync(
                RefusalCode.NodeForeign,
                Restore(grid, said, backup, [.. await OpenAsync(grid, grid["1/1"], backup, 1, 2)], cluster: 1)
            );
    }

    [Fact]
    public async Task A_backup_is_approved_for_all_administrators_of_the_key_and_never_for_one_alone()
    {
        await using var grid = await StartAsync();
        var node = grid["1/1"];
        var (key, policy) = await node.CreateKeyAsync();
        var backUp = BackUp(grid, key, policy);
        var admins = Administrators(grid);
        await node.RefusesAsync(RefusalCode.ApprovalQuorum, backUp with { Approvals = [backUp.Approvals[0]] });
        await node.RefusesAsync(RefusalCode.ApprovalStranger, backUp with { Document = AdministratorList.Write([admins[0], admins[1]]) });
        await node.RefusesAsync(
            RefusalCode.CertificateRole,
            backUp with
            {
                Document = AdministratorList.Write([admins[0], admins[1], grid.Grid.OperatorCa.Der]),
            }
        );
        await node.RefusesAsync(RefusalCode.InputMalformed, backUp with { Document = new byte[] { 1 } });
        await node.RefusesAsync(RefusalCode.KeyUnknown, BackUp(grid, Hash256.Sha256([1]), policy));
        await node.RefusesAsync(RefusalCode.RequestCluster, BackUp(grid, key, policy, ClusterSet.Of([1u, 2u])));
        await node.RefusesAsync(RefusalCode.KeyUnknown, new BackupShareCall(key, admins));

        // What was approved for the administrators of one policy is for those of no other.
        var alone = TestGrid.Policy(policy.KeyId, 1, grid.Grid.Admins, policy, "m/44'/60'/*'/0/*");
        await node.AskAsync(grid.Grid.Approved(grid.Grid.ChangePolicy(key, policy, alone), alone.ToUtf8()));
        await node.RefusesAsync(RefusalCode.StateConflict, backUp);
        await node.RefusesAsync(RefusalCode.ApprovalQuorum, BackUp(grid, key, alone));
    }

    [Fact]
    public async Task A_shared_key_has_no_backup_of_its_whole()
    {
        await using var grid = await SharedGrid.StartAsync();
        var policy = grid.Policy(KeyKind.Ed25519);
        var made = await grid.Generate(KeyKind.Ed25519, policy: policy).RunAsync();
        var request = Request(grid.Grid, made.Key, policy, ClusterSet.Of([1u, 2u]));
        var admins = AdministratorList.Write([.. grid.Grid.Admins.Select(admin => new ReadOnlyMemory<byte>(admin.Der))]);

        var said = Assert.IsType<Performed.KeyBackedUp>(await grid["1/1"].AskAsync(grid.Grid.Approved(request, admins))).Backup;

        Assert.Equal(NodeId.Parse("1/1"), ShareBackup.Parse(said.Statement.Span).Value.Node);
    }

    [Fact]
    public async Task What_could_not_come_back_is_not_backed_up()
    {
        await using var grid = await StartAsync();
        var (key, policy) = await grid["1/1"].CreateKeyAsync();
        var port = (CorePort)grid["1/1"].Port;
        var held = port.State.Keys.Find(key).Value;
        var call = BackUp(grid, key, policy);
        var document = RequestDocument.Parse(call.Request.Span).Value;
        RefusalCode? Refused(VaultKey other) =>
            port
                .Keys.Backups.Make(
                    document,
                    (BackupKeyRequest)document.Request,
                    call,
                    port.State with
                    {
                        Keys = port.State.Keys.With(other),
                    }
                )
                .Refusal?.Code;

        // More policies than fit beside a request, and a key that is being destroyed.
        var change = held.Evidence.Birth with { Request = new byte[EnclaveLimits.Document] };
        Assert.Equal(
            RefusalCode.InputTooLarge,
            Refused(held.With(held.Evidence with { Changes = [.. Enumerable.Repeat(change, 32)] }, held.Policies))
        );
        var closed = Seed.Generate();
        closed.Destroy();
        Assert.Equal(RefusalCode.KeyUnknown, Refused(new VaultKey(held.Evidence, held.Birth, held.Policies, closed)));
        Assert.Null(Refused(held));
    }

    [Fact]
    public async Task Only_the_backup_that_was_approved_brings_only_its_key()
    {
        await using var grid = await StartAsync(clusters: 2);
        var (key, policy) = await grid["1/1"].CreateKeyAsync();
        var (said, backup) = await BackUpAsync(grid, "1/1", key, policy);
        await grid.ReplaceAsync("1/1");
        var node = grid["1/1"];
        OpenedPiece[] pieces = [.. await OpenAsync(grid, node, backup, 0, 1)];
        var restore = Restore(grid, said, backup, pieces);
        await node.RefusesAsync(RefusalCode.InputMalformed, restore with { Document = new byte[] { 1 } });
        await node.RefusesAsync(
            RefusalCode.InputMalformed,
            restore with
            {
                Document = new RestoreDocument(said with { Statement = new byte[] { 1 } }, pieces).ToBytes(),
            }
        );
        var other = backup with { Time = backup.Time.AddSeconds(1) };
        await node.RefusesAsync(
            RefusalCode.InputMalformed,
            restore with
            {
                Document = new RestoreDocument(said with { Statement = other.ToBytes() }, pieces).ToBytes(),
            }
        );
        await node.RefusesAsync(RefusalCode.InputMalformed, Restore(grid, said, backup, pieces, key: Hash256.Sha256([1])));
        await grid["2/1"].RefusesAsync(RefusalCode.KeyForeign, Restore(grid, said, backup, pieces, cluster: 2));

        // Another key has taken the name meanwhile.
        await node.CreateKeyAsync();
        await node.RefusesAsync(RefusalCode.KeyExists, restore);
    }

    [Fact]
    public async Task Whoever_is_no_member_restores_nothing_and_what_was_not_opened_is_not_taken()
    {
        await using var grid = await StartAsync();
        var (key, policy) = await grid["1/1"].CreateKeyAsync();
        var (said, backup) = await BackUpAsync(grid, "1/1", key, policy);
        await grid.ReplaceAsync("1/1");
        var (node, port) = (grid["1/1"], (CorePort)grid["1/1"].Port);
        var restore = Restore(grid, said, backup, [.. await OpenAsync(grid, node, backup, 0, 1)]);
        var document = RequestDocument.Parse(restore.Request.Span).Value;
        RefusalCode? Refused(PerformCall call) =>
            port.Keys.Restoring.Restore(document, (RestoreKeyRequest)document.Request, call, null, port.State).Refusal?.Code;
        Assert.Equal(RefusalCode.EnclaveBusy, Refused(restore));
        Assert.Equal(RefusalCode.ApprovalQuorum, Refused(restore with { Approvals = [] }));

        var without = TestGrid.Membership([2], TestGrid.Membership([1]));
        await node.AskAsync(grid.Grid.Approved(grid.Grid.ChangeMembership(without, TestGrid.Membership([1]).Hash()), without.ToUtf8()));
        await node.RefusesAsync(RefusalCode.NodeNotMember, restore);
        await node.RefusesAsync(RefusalCode.NodeNotMember, BackUp(grid, key, policy));
    }

    [Fact]
    public async Task An_enclave_that_is_killed_meanwhile_has_the_key_after_a_second_restore()
    {
        foreach (var moment in Enum.GetValues<SaveStep>())
        {
            await using var grid = await StartAsync();
            var (key, policy) = await grid["1/1"].CreateKeyAsync();
            var (said, backup) = await BackUpAsync(grid, "1/1", key, policy);
            await grid.ReplaceAsync("1/1");
            var isArmed = false;
            grid.Restart("1/1", step =>
            {
                if (isArmed && step == moment)
                    throw new IOException("the power fails");
            });
            var restore = Restore(grid, said, backup, [.. await OpenAsync(grid, grid["1/1"], backup, 0, 1)]);
            isArmed = true;
            Assert.Equal(RefusalCode.EnclaveFault, (await grid["1/1"].TryAsync(restore)).Refusal?.Code);

            // Its session key died with it: the administrators open their pieces once more, whether or not the key is there.
            grid.Restart("1/1", null);
            await grid["1/1"].RefusesAsync(RefusalCode.InputMalformed, restore, "before this node's restart");
            restore = Restore(grid, said, backup, [.. await OpenAsync(grid, grid["1/1"], backup, 0, 1)]);
            Assert.Equal(key, KeyOf(await grid["1/1"].AskAsync(restore)));
            await grid["1/1"].AskAsync(grid.Grid.Approved(grid.Grid.Sign(key, policy)));
        }
    }

    [Fact]
    public void A_backup_keeps_its_bytes()
    {
        var record = new ApprovedRecord(
            new byte[] { 1 },
            [],
            new byte[] { 2 },
            DateTimeOffset.UnixEpoch,
            new byte[] { 3 },
            new byte[] { 4 }
        );
        var backup = new ClusterKeyBackup(
            NodeId.Parse("2/7"),
            DateTimeOffset.FromUnixTimeSeconds(5),
            new KeyEvidence(record, new byte[] { 6 }, []),
            2,
            [new BackupPiece(Hash256.Sha256([7]), new byte[] { 8 })],
            new byte[] { 9 }
        );
        Assert.Equal(
            "5661756c74477269642f76312f6b65792d6261636b757000000000020000000700000000000000050000000101000000000000000102000000000000000000000001030000000104000000"
                + "0106000000000200000001ca358758f6d27e6cf45272937977a748fd88391db679ceda7dc7bf1f005ee87900000001080000000109",
            Convert.ToHexStringLower(backup.ToBytes())
        );
        Assert.Equal(backup.ToBytes(), ClusterKeyBackup.Parse(backup.ToBytes()).Value.ToBytes());
        Assert.NotNull(ClusterKeyBackup.Parse([.. backup.ToBytes(), 0]).Refusal);
        Assert.Equal(
            "0x9ff28cb9e2baafb904f6b884fe4653108bd1c598fb12df1d3cd9d727c7dadc5c",
            Hash256.Sha256(ClusterKeyBackup.Header(new ClusterId(2), Hash256.Sha256([1]), Hash256.Sha256([2]))).ToString()
        );
    }
}
