using static VaultGrid.Enclave.Tests.BackupSteps;

namespace VaultGrid.Enclave.Tests;

/// <summary>A test of a backup, and a restore that is only rehearsed, succeed only if every piece given was opened.</summary>
public sealed class BackupVerificationTests
{
    [Fact]
    public async Task Quorum_of_pieces_is_proved_by_a_node_that_keeps_nothing()
    {
        await using var grid = await StartAsync();
        var (key, policy) = await grid["1/1"].CreateKeyAsync();
        var (said, backup) = await BackUpAsync(grid, "1/1", key, policy);
        await grid.ReplaceAsync("1/1");
        var node = grid["1/1"];
        var document = new RestoreDocument(said, [.. await OpenAsync(grid, node, backup, 0, 1, 2)]).ToBytes();

        var signed = await node.AskAsync(new VerifyBackupCall(document));

        var proof = BackupProof.Parse(signed.Statement.Span).Value;
        Assert.Equal((node.Id, key, Hash256.Sha256(document)), (proof.Node, proof.Key, proof.Document));
        Assert.True(node.Inside.State.Certificate!.Key.VerifiesStatement(signed.Statement.Span, signed.Signature.Span));
        Assert.Empty((await node.StatusAsync()).Keys);
    }

    [Fact]
    public async Task Node_that_has_the_key_still_refuses_each_piece_that_does_not_open()
    {
        await using var grid = await StartAsync();
        var node = grid["1/1"];
        var (key, policy) = await node.CreateKeyAsync();
        var (said, backup) = await BackUpAsync(grid, "1/1", key, policy);
        OpenedPiece[] pieces = [.. await OpenAsync(grid, node, backup, 0, 1, 2)];
        var damaged = pieces[2] with { Sealed = new byte[pieces[2].Sealed.Length] };
        var misnumbered = pieces[0] with { Number = 3 };

        // The last two have a good quorum before the bad piece.
        foreach (
            var given in (OpenedPiece[][])
                [
                    [pieces[0], damaged],
                    [pieces[0], pieces[1], damaged],
                    [pieces[0], pieces[1], misnumbered],
                ]
        )
        {
            await node.RefusesAsync(RefusalCode.InputMalformed, Restore(grid, said, backup, given), "doesn't open");
            await node.RefusesAsync(RefusalCode.InputMalformed, Verify(said, given), "doesn't open");
        }

        await node.RefusesAsync(RefusalCode.ApprovalQuorum, Verify(said, [pieces[0]]));
        Assert.Equal(key, KeyOf(await node.AskAsync(Restore(grid, said, backup, pieces))));
    }

    [Fact]
    public async Task Backup_that_would_not_be_restored_is_not_proved()
    {
        await using var grid = await StartAsync();
        var node = grid["1/1"];
        var (key, policy) = await node.CreateKeyAsync();
        var (said, backup) = await BackUpAsync(grid, "1/1", key, policy);
        OpenedPiece[] pieces = [.. await OpenAsync(grid, node, backup, 0, 1)];

        await node.RefusesAsync(RefusalCode.InputMalformed, new VerifyBackupCall(new byte[] { 1 }));
        var emptied = backup with { Box = new byte[backup.Box.Length] };
        await node.RefusesAsync(RefusalCode.InputMalformed, Verify(said with { Statement = emptied.ToBytes() }, pieces), "doesn't open");
        await node.AskAsync(grid.Grid.Approved(grid.Grid.DeleteKey(key, policy)));
        await node.RefusesAsync(RefusalCode.KeyUnknown, Verify(said, pieces), "deleted");
    }

    [Fact]
    public async Task Share_is_proved_by_its_holder_alone()
    {
        await using var grid = await SharedGrid.StartAsync();
        var made = await grid.Generate(KeyKind.Ed25519).RunAsync();
        var said = await grid["2/2"]
            .AskAsync(new BackupShareCall(made.Key, [.. grid.Grid.Admins.Select(admin => new ReadOnlyMemory<byte>(admin.Der))]));
        var backup = ShareBackup.Parse(said.Statement.Span).Value;
        var header = ShareBackup.Header(backup.Certified.Version, backup.Node, backup.Share);
        var session = SessionKeyStatement.Parse((await grid["2/2"].AskAsync(new SessionKeyCall())).Statement.Span, default).Value;
        OpenedPiece[] pieces =
        [
            .. grid.Grid.Admins.Select((admin, place) => AdminPiece.Open(backup.Pieces, header, admin, place, session)),
        ];

        await grid["2/1"].RefusesAsync(RefusalCode.StateConflict, Verify(said, pieces));
        await grid["2/2"].RefusesAsync(RefusalCode.InputMalformed, Verify(said, [pieces[0], pieces[1] with { Number = 3 }]));
        Assert.Equal(made.Key, BackupProof.Parse((await grid["2/2"].AskAsync(Verify(said, pieces))).Statement.Span).Value.Key);
    }

    [Fact]
    public void Proof_keeps_its_bytes()
    {
        var (key, document) = (Hash256.Sha256([1]), Hash256.Sha256([2]));
        var proof = new BackupProof(NodeId.Parse("2/7"), DateTimeOffset.FromUnixTimeSeconds(5), key, document);

        Assert.Equal(
            "5661756c74477269642f76312f6261636b75702d70726f6f660000000002000000070000000000000005"
                + "4bf5122f344554c53bde2ebb8cd2b7e3d1600ad631c385a5d7cce23c7785459adbc1b4c900ffe48d575b5da5c638040125f65db0fe3e24494b76ea986457d986",
            Convert.ToHexStringLower(proof.ToBytes())
        );
        Assert.Equal(proof, BackupProof.Parse(proof.ToBytes()).Value);
        Assert.NotNull(BackupProof.Parse([.. proof.ToBytes(), 0]).Refusal);
    }

    private static VerifyBackupCall Verify(SignedStatement backup, OpenedPiece[] pieces) =>
        new(new RestoreDocument(backup, pieces).ToBytes());
}
