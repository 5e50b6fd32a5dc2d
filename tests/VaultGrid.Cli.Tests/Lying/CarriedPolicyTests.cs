using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The grid's word alone brings no later policy into a restore.</summary>
public sealed class CarriedPolicyTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Restore = "vaultgrid key restore safe/*.backup --purpose lost";

    [Fact]
    public async Task Witness_that_the_backup_lacks_must_be_pinned_or_given()
    {
        await User.EnactAsync($"vaultgrid key create carried --custody shared --scheme ed25519 --holders 1/2,1/3,2/1 {GridUser.Admins}");
        await User.RunAsync("vaultgrid key backup carried --admin \"$C/admin-1.pem\" --admin \"$C/admin-2.pem\" --out safe");
        // The grid keeps the first holder's record of a change.
        await User.EnactAsync("vaultgrid hsm reshare carried --holders 1/1,1/2,1/3 --faulty 1");
        await User.EnactAsync("vaultgrid key policy carried --refresh 30d");

        await User.FailAsync($"env -u VAULTGRID_PINS {Restore} --out no.json", "node 1/1 that neither the backup nor your pins name");
        var pinned = await User.JsonAsync($"{Restore} --out pinned.json");
        var witness = (string)pinned["request"]!["witness"]!;
        await User.RunAsync($"env -u VAULTGRID_PINS {Restore} --witness {witness} --out given.json");

        var shown = pinned["summary"]!.ToJsonString();
        Assert.Contains($"only the device key {witness}", shown, StringComparison.Ordinal);
        Assert.Contains("a later policy may exist", shown, StringComparison.Ordinal);

        await RecoveryKeepsAPolicyThatTheGridWithholdsAsync();
    }

    private async Task RecoveryKeepsAPolicyThatTheGridWithholdsAsync()
    {
        const string FromRecovery = "vaultgrid key restore recovery/carried-* --purpose lost";
        await User.RunAsync("cp -r safe recovery");
        await User.RunAsync("vaultgrid key policy carried --refresh 9d --purpose rival --out rival.json");
        var rival = (string)(await User.JsonAsync("vaultgrid request submit rival.json"))["requestId"]!;
        await User.EnactAsync("vaultgrid key policy carried --refresh 20d --keep-requests");
        Assert.Matches(
            "another change (came|of 'carried' took effect) first",
            (await User.RunAsync($"vaultgrid request show {rival}")).Output
        );
        await User.FailAsync("vaultgrid key price carried ETH 1 USD --after rival.json --out late.json", "another change has ended");

        Assert.DoesNotContain("damaged", (await User.RunAsync($"{FromRecovery} --out all.json")).Error, StringComparison.Ordinal);
        Assert.Equal("3", (string?)(await User.JsonAsync("vaultgrid key backup update recovery"))["keys"]![0]!["policy"]);
        Relay.Change("GET /shared-keys/*/evidence", told =>
        {
            var evidence = Wire.Read(Forgery.Bytes(told["evidence"]), KeyEvidence.Read) with { Changes = [] };
            told["evidence"] = Hex.Encode(Wire.Write(writer => KeyEvidence.Write(writer, evidence)).Span);
        });

        await User.FailAsync("vaultgrid key backup update recovery", "disagree about the policy");
        await User.FailAsync($"{Restore} --out old.json", "your pins know policy 3");
        Assert.Equal("3", (string?)(await User.JsonAsync($"{FromRecovery} --out newest.json"))["document"]!["number"]);
        await User.FailAsync($"truncate -s -1 recovery/*.policies; {FromRecovery} --out damaged.json", "is damaged");
    }
}
