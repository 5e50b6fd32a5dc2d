namespace VaultGrid.Cli.Tests.Lying;

/// <summary>What administrators open of a backup that has been used before, also where the relay hides that.</summary>
public sealed class SecondShareTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Restore = "vaultgrid key restore --holders 1/2,1/3,2/1";
    private const string Elsewhere = "env -u VAULTGRID_PINS VAULTGRID_CONTEXT=elsewhere.json";
    private const string HasHadOne = "node 2/1 has had share 1";

    [Fact]
    public async Task No_piece_is_opened_for_a_second_share_or_for_a_node_that_has_left()
    {
        await User.EnactAsync($"vaultgrid key create twice --custody shared --scheme ed25519 --holders 1/1,1/2,1/3 {GridUser.Admins}");
        await User.RunAsync("vaultgrid key backup twice --admin \"$C/admin-1.pem\" --admin \"$C/admin-2.pem\" --out safe");

        // The file of share 3 is damaged, so a newcomer opens share 1.
        await User.RunAsync("head -c 100 safe/*-3.backup > damaged.backup");
        var first = await User.ApprovedAsync($"{Restore} damaged.backup safe/*-[12].backup");
        var request = $"{first.Split(' ')[0]} --yes";
        await User.RunAsync($"{Open(request, 1)} --out 1.piece && {Open(request, 2)} --out 2.piece");
        await User.RunAsync($"vaultgrid request execute {first} --piece 1.piece --piece 2.piece");

        const string Second = "vaultgrid key restore --holders 1/1,1/2,2/1 safe/*-[23].backup --purpose again --out second.json";
        await User.FailAsync($"{Elsewhere} {Second}", $"{HasHadOne} according to 1/2, 2/1");
        Relay.Withhold("POST */backup-test", RefusalCode.InputMalformed, 400);
        await User.RunAsync($"{Elsewhere} {Second}");
        BeHonest();
        await User.FailAsync($"env -u VAULTGRID_PINS {Open("second.json --yes", 1)} --out no.piece", HasHadOne);

        await User.FailAsync($"{Open("safe/*-1.backup", 1)} --out no.piece", "the enclave that had share 1 is no holder");
        var keys = (await User.JsonAsync("vaultgrid grid status"))["keys"]!.AsArray();
        Assert.Equal("outdated", (string?)keys.Single(key => (string?)key!["keyId"] == "twice")!["backup"]);
    }

    private static string Open(string what, int admin) =>
        $"vaultgrid key open {what} --admin-key \"$C/admin-{admin}.key\" --admin-passphrase-file \"$C/passphrase\"";
}
