using System.Security.Cryptography;
using VaultGrid.Model.Certificates;
using static VaultGrid.Enclave.Tests.BackupSteps;

namespace VaultGrid.Enclave.Tests;

/// <summary>A piece of a backup goes to a recovery key only if the cluster's quorum and the key's approved that very key.</summary>
[Long]
public sealed class RecoveryKeyTests
{
    [Fact]
    public async Task Recovery_key_opens_its_administrators_piece()
    {
        await using var grid = await StartAsync();
        var node = grid["1/1"];
        var (key, policy) = await node.CreateKeyAsync();
        var recovery = NewAdmin(grid, 9);

        var call = BackUpFor(grid, key, policy, [Named(2, recovery)], [Spki(recovery)]);
        var said = Assert.IsType<Performed.KeyBackedUp>(await node.AskAsync(call)).Backup;

        var backup = ClusterKeyBackup.Parse(said.Statement.Span).Value;
        Assert.Equal([policy.Admins[0].Key, recovery.Parsed.Key.Hash, policy.Admins[2].Key], backup.Pieces.Select(piece => piece.Admin));
        var session = SessionKeyStatement.Parse((await node.AskAsync(new SessionKeyCall())).Statement.Span, default).Value;
        OpenedPiece[] pieces =
        [
            .. await OpenAsync(grid, node, backup, 0),
            AdminPiece.Open(backup.Pieces, backup.Header(), recovery, 1, session),
        ];
        await node.AskAsync(new VerifyBackupCall(new RestoreDocument(said, pieces).ToBytes()));
    }

    [Fact]
    public async Task Piece_for_an_RSA_key_is_taken_with_its_binding_as_older_command_lines_pass_it_on()
    {
        await using var grid = await StartAsync();
        var node = grid["1/1"];
        var (key, policy) = await node.CreateKeyAsync();
        using var rsa = RSA.Create(3072);
        var spki = rsa.ExportSubjectPublicKeyInfo();
        var call = BackUpFor(grid, key, policy, [policy.Admins[1] with { Key = Hash256.Sha256(spki) }], [spki]);
        var said = Assert.IsType<Performed.KeyBackedUp>(await node.AskAsync(call)).Backup;
        var backup = ClusterKeyBackup.Parse(said.Statement.Span).Value;

        var plaintext = rsa.Decrypt(backup.Pieces[1].Sealed.Span, RSAEncryptionPadding.OaepSHA256);
        Assert.Equal(SHA256.HashData(backup.Header()), plaintext[32..]);

        using var whole = SecretBytes.Take(plaintext);
        var session = SessionKeyStatement.Parse((await node.AskAsync(new SessionKeyCall())).Statement.Span, default).Value.PublicKey;
        var use = OpenedPiece.Header(backup.Header(), null);
        var passedOn = SealedBox.Seal(P256PublicKey.Parse(session.Span).Value, use, use, whole);
        OpenedPiece[] pieces = [.. await OpenAsync(grid, node, backup, 0), new(2, Hash256.Sha256(session.Span), passedOn)];
        await node.AskAsync(new VerifyBackupCall(new RestoreDocument(said, pieces).ToBytes()));
    }

    [Fact]
    public async Task Recovery_key_that_is_not_approved_or_not_fit_gets_no_piece()
    {
        await using var grid = await StartAsync();
        var node = grid["1/1"];
        var (key, policy) = await node.CreateKeyAsync();
        var (recovery, stranger, first) = (NewAdmin(grid, 8), NewAdmin(grid, 9), grid.Grid.Admins[0]);
        Task RefusesAsync(RefusalCode code, PolicyAdmin[] named, ReadOnlyMemory<byte>[] given) =>
            node.RefusesAsync(code, BackUpFor(grid, key, policy, named, given));

        await RefusesAsync(RefusalCode.ApprovalStranger, [Named(2, recovery)], [Spki(stranger)]);
        await RefusesAsync(RefusalCode.ApprovalStranger, [Named(2, recovery)], []);
        await RefusesAsync(RefusalCode.ApprovalStranger, [], [Spki(stranger)]);
        await RefusesAsync(RefusalCode.ApprovalStranger, [Named(7, recovery)], [Spki(recovery)]);
        await RefusesAsync(RefusalCode.ApprovalDuplicate, [Named(1, recovery), Named(2, recovery)], [Spki(recovery), Spki(recovery)]);
        await RefusesAsync(RefusalCode.ApprovalDuplicate, [Named(1, recovery), Named(2, first)], [Spki(recovery), Spki(first)]);

        using var small = RSA.Create(1024);
        var weak = small.ExportSubjectPublicKeyInfo();
        await RefusesAsync(RefusalCode.CertificateWeak, [Named(2, recovery) with { Key = Hash256.Sha256(weak) }], [weak]);
        await node.RefusesAsync(
            RefusalCode.KeyUnknown,
            BackUpFor(grid, Hash256.Sha256([1]), policy, [Named(2, recovery)], [Spki(recovery)])
        );
    }

    [Fact]
    public async Task Neither_quorum_alone_names_recovery_keys()
    {
        await using var grid = await StartAsync();
        var node = grid["1/1"];
        ForgedCertificate[] owners = [NewAdmin(grid, 4), NewAdmin(grid, 5)];
        var policy = TestGrid.Policy(KeyId.Parse("theirs"), 2, owners, null, "m/44'/60'/*'/0/*");
        var key = KeyOf(await node.AskAsync(grid.Grid.Approved(grid.Grid.CreateKey(policy), policy.ToUtf8())));
        var (one, two) = (NewAdmin(grid, 8), NewAdmin(grid, 9));
        var request = Request(grid.Grid, key, policy, null) with { Recovery = [Named(4, one), Named(5, two)] };
        var byCluster = grid.Grid.Approved(request, AdministratorList.Write([owners[0].Der, owners[1].Der, Spki(one), Spki(two)]));
        Approval[] byOwners = [.. owners.Select(owner => grid.Grid.Approve(RequestDocument.Of(request), owner))];

        await node.RefusesAsync(RefusalCode.ApprovalQuorum, byCluster, "'theirs'");
        await node.RefusesAsync(RefusalCode.ApprovalQuorum, byCluster with { Approvals = byOwners });
        await node.RefusesAsync(
            RefusalCode.ApprovalQuorum,
            byCluster with
            {
                Approvals = [.. byCluster.Approvals, byOwners[0]],
            },
            "'theirs'"
        );
        Assert.IsType<Performed.KeyBackedUp>(await node.AskAsync(byCluster with { Approvals = [.. byCluster.Approvals, .. byOwners] }));
    }

    [Fact]
    public async Task Request_names_recovery_keys_in_one_spelling()
    {
        await using var grid = await StartAsync();
        var plain = Request(grid.Grid, default, grid.Grid.KeyPolicy(), null);
        var (first, second) = (new PolicyAdmin("vaultgrid://admin/1", default), new PolicyAdmin("vaultgrid://admin/2", default));
        var text = System.Text.Encoding.UTF8.GetString(RequestDocument.Of(plain with { Recovery = [first, second] }).Utf8.Span);
        var listed = $"\"{first}\",\"{second}\"";

        Assert.Contains($"\"purpose\":\"for the safe\",\"recovery\":[{listed}],\"replaces\"", text, StringComparison.Ordinal);
        Assert.All((string[])["", $"\"{second}\",\"{first}\"", $"\"{first}\",\"{first}\""], other =>
            Assert.NotNull(
                RequestDocument.Parse(System.Text.Encoding.UTF8.GetBytes(text.Replace(listed, other, StringComparison.Ordinal))).Refusal
            )
        );
    }

    // Only its key matters where it stands for a recovery key.
    private static ForgedCertificate NewAdmin(ThresholdGrid grid, uint number) =>
        grid.Grid.Leaf(grid.Grid.AdminCa, CertificateIdentity.Admin(number));

    private static ReadOnlyMemory<byte> Spki(ForgedCertificate holder) => holder.Parsed.Key.Spki;

    private static PolicyAdmin Named(uint admin, ForgedCertificate recovery) =>
        new(CertificateIdentity.Admin(admin).Uri, recovery.Parsed.Key.Hash);

    private static PerformCall BackUpFor(
        ThresholdGrid grid,
        Hash256 key,
        KeyPolicy policy,
        PolicyAdmin[] named,
        ReadOnlyMemory<byte>[] given
    ) =>
        grid.Grid.Approved(
            Request(grid.Grid, key, policy, null) with
            {
                Recovery = [.. named],
            },
            AdministratorList.Write([.. Administrators(grid), .. given])
        );
}
