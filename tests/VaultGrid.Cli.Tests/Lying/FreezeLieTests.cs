namespace VaultGrid.Cli.Tests.Lying;

/// <summary><c>key freeze</c> on a day when little can be verified.</summary>
public sealed class FreezeLieTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Freeze =
        "env -u VAULTGRID_CLIENT_CERT -u VAULTGRID_CLIENT_KEY vaultgrid key freeze worst-day --reason 'a leak' "
        + "--admin-cert \"$C/admin-1.pem\" --admin-key \"$C/admin-1.key\" --admin-passphrase-file \"$C/passphrase\"";

    [Fact]
    public async Task Key_that_cannot_be_verified_is_frozen_and_only_all_receipts_are_enough()
    {
        await User.EnactAsync($"vaultgrid key create worst-day --custody shared --scheme ed25519 --holders 1/1,1/2,1/3 {GridUser.Admins}");

        Relay.Withhold("GET /clusters/1/nodes/*/state", RefusalCode.ResourceUnknown);
        Assert.Equal(4, (await User.FailAsync(Freeze, "nothing proves that")).ExitCode);
        BeHonest();
        Assert.Single((await User.JsonAsync("vaultgrid key show worst-day"))["freezes"]!.AsArray());

        Relay.Withhold("GET /clusters/1/nodes/3/state", RefusalCode.ResourceUnknown);
        Assert.False((bool?)(await User.JsonAsync(Freeze))["stopsSigning"]);
        BeHonest();

        Relay.Withhold("GET /shared-keys/*/evidence", RefusalCode.ResourceUnknown);
        Assert.True((bool?)(await User.JsonAsync(Freeze))["stopsSigning"]);
        BeHonest();

        await User.RunAsync($"vaultgrid request execute {await User.ApprovedAsync("vaultgrid key unfreeze worst-day")}");
        Assert.Null((await User.JsonAsync("vaultgrid key show worst-day"))["freezes"]);
    }

    [Fact]
    public async Task Approved_lift_in_a_file_does_not_end_the_next_freeze()
    {
        await User.EnactAsync($"vaultgrid key create refrozen --custody shared --scheme ed25519 --holders 1/1,1/2,1/3 {GridUser.Admins}");
        var freeze = Freeze.Replace("worst-day", "refrozen", StringComparison.Ordinal);
        await User.RunAsync(freeze);
        var lift = await User.ApprovedAsync("vaultgrid key unfreeze refrozen");

        await User.RunAsync(freeze.Replace("a leak", "a break-in", StringComparison.Ordinal));
        _ = await User.TryAsync($"vaultgrid request execute {lift}");

        var standing = Assert.Single((await User.JsonAsync("vaultgrid key show refrozen"))["freezes"]!.AsArray())!;
        Assert.Equal("a break-in", (string?)standing["reason"]);
        Assert.Null(standing["signedRound"]);
        Assert.Empty(standing["lacking"]!.AsArray());
    }
}
