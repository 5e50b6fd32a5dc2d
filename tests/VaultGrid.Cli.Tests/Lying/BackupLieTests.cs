using System.Security.Cryptography;
using VaultGrid.Enclave.Contracts;
using VaultGrid.LocalGrid;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>Backups and their tests, where relay or silo lie.</summary>
public sealed class BackupLieTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Admins = "--admin \"$C/admin-1.pem\" --admin \"$C/admin-2.pem\"";
    private const string Verify = "vaultgrid key backup verify key.backup --node 1/2 --piece 1.piece --piece 2.piece";

    [Fact]
    public async Task Silo_cannot_substitute_a_recovery_key()
    {
        var backUp = await ApprovedBackupAsync("substituted", "--recovery-key 2=recovery.pub");
        using var own = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        Silo.ChangeCall(null, EnclaveCallKind.Perform, call =>
        {
            var perform = call.Read(PerformCall.Read);
            var listed = AdministratorList.Read(perform.Document.Span).Value;
            return call.Instead(perform with { Document = AdministratorList.Write([.. listed[..^1], own.ExportSubjectPublicKeyInfo()]) });
        });

        await User.FailAsync(backUp, "the recovery keys beside the request are not those that it names");

        Assert.False(File.Exists(User.PathOf("key.backup")));
    }

    [Fact]
    public async Task Relay_cannot_pass_damaged_pieces_with_an_earlier_proof()
    {
        await User.RunAsync(await ApprovedBackupAsync("replayed", ""));
        await User.RunAsync($"{Open("key.backup --node 1/2", 1)} && {Open("key.backup --node 1/2", 2)} && {Verify}");
        await User.RunAsync("truncate --size -16 2.piece && truncate --size +16 2.piece");
        Relay.Replay("POST */backup-test");
        await User.FailAsync(Verify, "the proof is of another backup, or of other pieces");
        BeHonest();

        await User.FailAsync(Verify, "piece 2 is damaged");
        var restore = await User.ApprovedAsync("vaultgrid key restore key.backup --node 1/2 --piece 1.piece --piece 2.piece");
        await User.FailAsync($"vaultgrid request execute {restore}", "piece 2 is damaged");
    }

    [Fact]
    public async Task Silo_cannot_forge_a_proof()
    {
        await User.RunAsync(await ApprovedBackupAsync("forged", ""));
        await User.RunAsync($"{Open("key.backup --node 1/2", 1)} && {Open("key.backup --node 1/2", 2)}");
        Silo.ChangeAnswer(Node(1, 2), EnclaveCallKind.VerifyBackup, answer =>
        {
            var signed = Wire.Read(answer, SignedStatement.Read);
            var proof = BackupProof.Parse(signed.Statement.Span).Value;
            var forged = signed with { Statement = (proof with { Time = proof.Time.AddSeconds(1) }).ToBytes() };
            return Wire.Write(writer => SignedStatement.Write(writer, forged));
        });

        await User.FailAsync(Verify, "the proof is not node 1/2's");
    }

    [Fact]
    public async Task Relay_cannot_pass_off_the_backup_of_another_key()
    {
        await User.RunAsync(await ApprovedBackupAsync("worthless", ""));
        await User.RunAsync("rm key.backup");
        var worthless = (string?)(await Relay.GetAsync("/clusters/1/keys/worthless")).Json["key"];
        var backUp = await ApprovedBackupAsync("precious", "");
        Relay.Replay("POST */backup");
        Relay.Change("GET /clusters/1/keys/precious", key => key["key"] = worthless);

        // The approved request names the key, so this needs no pins.
        await User.FailAsync($"unset VAULTGRID_PINS; {backUp}", "is of another key");

        Assert.False(File.Exists(User.PathOf("key.backup")));
    }

    [Fact]
    public async Task Relay_cannot_pass_off_the_shares_of_another_key()
    {
        const string Shared = "--custody shared --scheme ed25519 --holders 1/1,1/2,1/3";
        await User.EnactAsync($"vaultgrid key create cheap {Shared} {GridUser.Admins}");
        await User.EnactAsync($"vaultgrid key create dear {Shared} {GridUser.Admins}");
        await User.RunAsync($"vaultgrid key backup cheap {Admins} --out cheap");
        Relay.Replay("POST */backup");

        await User.FailAsync($"vaultgrid key backup dear {Admins} --out dear", "is of another key");
    }

    [Fact]
    public async Task Relay_cannot_pass_the_test_of_a_Domain_that_no_HSM_opened()
    {
        var (desk, id, keeper) = (new DomainDesk(User), LocalTrusts.NewDomain(), DomainDesk.As("keeper"));
        var chain = await desk.ChainAsync("owner");
        await desk.ClientAsync("keeper", $"--claim {id}=all");
        await User.RunAsync($"vaultgrid key create {id} --custody domain --chain {chain} {keeper}");
        await User.RunAsync($"vaultgrid key backup {id} --out domain.backup {keeper}");
        await User.RunAsync($"vaultgrid key backup verify domain.backup {keeper}");
        var wrapped = Relay.Seen.First(seen => seen.Call.Path.EndsWith("/calls", StringComparison.Ordinal) && IsUse(seen.Answer));
        Relay.Answer("POST /domains/*/calls", wrapped.Answer);

        await User.FailAsync($"vaultgrid key backup verify domain.backup {keeper}", "error");

        static bool IsUse(RelayAnswer answer) => answer.IsSuccess && answer.Json["result"] is not null;
    }

    [Fact]
    public async Task Key_named_verify_is_backed_up_by_the_released_command_line()
    {
        var backUp = await ApprovedBackupAsync("verify", "");

        await User.RunAsync(backUp.Replace("1/verify", "verify --cluster 1", StringComparison.Ordinal));

        Assert.True(File.Exists(User.PathOf("key.backup")));
    }

    [Fact]
    public async Task Shares_go_to_a_recovery_key_only_with_approvals()
    {
        const string Share = "shares/backed-v1-share-2.backup";
        var backUp = await ApprovedBackupAsync(
            "backed",
            "--recovery-key 2=recovery.pub",
            "--custody shared --scheme ed25519 --holders 1/1,1/2,1/3"
        );
        Silo.ChangeCall(null, EnclaveCallKind.Perform, call =>
        {
            var request = Model.RequestDocument.Parse(call.Read(PerformCall.Read).Request.Span).Value.Request;
            var listed = AdministratorList.Read(call.Read(PerformCall.Read).Document.Span).Value;
            return call.Instead(new BackupShareCall(((Model.BackupKeyRequest)request).Key, [listed[0], listed[2]]));
        });
        await User.FailAsync(backUp, "error");
        BeHonest();

        await User.RunAsync(backUp.Replace("key.backup", "shares", StringComparison.Ordinal));
        await User.FailAsync(Open(Share, 2), "has no piece for vaultgrid://admin/2");
        await User.RunAsync($"{Open(Share, 1)} && vaultgrid hsm open {Share} --admin-key recovery.key --out 2.piece");
        await User.RunAsync($"vaultgrid key backup verify {Share} --piece 1.piece --piece 2.piece");

        var backups = (await User.JsonAsync("vaultgrid key show backed"))["backups"]!;
        Assert.Equal(["1/1", "1/2", "1/3"], backups["made"]!.AsArray().Select(made => (string?)made!["part"]));
        Assert.Equal("1/2", (string?)Assert.Single(backups["tested"]!.AsArray())!["part"]);
    }

    [Fact]
    public async Task Piece_for_an_RSA_key_opens_only_in_its_own_file()
    {
        await User.RunAsync("openssl genrsa -out rsa.key 3072 && openssl pkey -in rsa.key -pubout -out rsa.pub");
        var backUp = await ApprovedBackupAsync(
            "bound",
            "--recovery-key 2=rsa.pub",
            "--custody shared --scheme ed25519 --holders 1/1,1/2,1/3"
        );
        await User.RunAsync(backUp.Replace("key.backup", "shares", StringComparison.Ordinal));
        var (own, other) = (Read(1), Read(2));
        var statement = (own.Backup with { Pieces = other.Backup.Pieces }).ToBytes();
        var forged = own with { Signed = own.Signed with { Statement = statement } };
        await File.WriteAllBytesAsync(User.PathOf("forged.backup"), forged.ToBytes(), TestContext.Current.CancellationToken);

        await User.FailAsync("vaultgrid key open forged.backup --admin-key rsa.key --out 2.piece", "made for another backup or share");

        await User.RunAsync(
            $"""
            {Open("shares/*", 1)} && vaultgrid key open shares/* --admin-key rsa.key --out 2.piece &&
              vaultgrid key backup verify shares/* --piece 1.piece --piece 2.piece &&
              vaultgrid key recover shares --admin-key "$C/admin-1.key" --admin-key rsa.key \
                --admin-passphrase-file "$C/passphrase" --yes --out secret &&
              node "$INDEPENDENT/open-backup.mjs" "$C/passphrase" "$C/admin-1.key" rsa.key shares/* | cmp - secret
            """
        );

        ShareBackupFile Read(int share) =>
            ShareBackupFile.Parse(File.ReadAllBytes(User.PathOf($"shares/bound-v1-share-{share}.backup"))).Value;
    }

    private static string Open(string backup, int admin) =>
        $"vaultgrid key open {backup} --admin-cert \"$C/admin-{admin}.pem\" --admin-key \"$C/admin-{admin}.key\" "
        + $"--admin-passphrase-file \"$C/passphrase\" --out {admin}.piece";

    // Makes a key, has its backup approved, and returns the command that fetches it.
    private async Task<string> ApprovedBackupAsync(string key, string recovery, string custody = "--cluster 1")
    {
        await User.RunAsync(
            "openssl ecparam -genkey -name prime256v1 -noout -out recovery.key && openssl pkey -in recovery.key -pubout -out recovery.pub"
        );
        await User.EnactAsync($"vaultgrid key create {key} {custody} {GridUser.Admins}");
        await User.RunAsync("vaultgrid cluster sync 1");
        var approved = await User.ApprovedAsync($"vaultgrid request new backup-key {key} --cluster 1 {recovery}");
        return $"vaultgrid key backup 1/{key} --request {approved} {Admins} {recovery} --out key.backup";
    }
}
