using System.Text.Json.Nodes;
using VaultGrid.Cli.Tests.Scripts;
using VaultGrid.Enclave.Contracts;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The grid says <c>done</c> of what it withheld from some enclaves, or from all.</summary>
public sealed class ConfirmedChangeTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const int Unconfirmed = 4;
    private const string Handover = "--quorum 1 --admin \"$C/admin-3.pem\"";

    [Fact]
    public async Task Relay_cannot_pass_an_old_key_off_as_the_new_one()
    {
        var old = (await User.JsonAsync("vaultgrid key show 1/treasury"))["key"]!.ToString();
        var approved = await User.ApprovedAsync($"vaultgrid key create passed-off --cluster 1 {GridUser.Admins}");
        Relay.Change("POST /requests/execute-approved", status => status["key"] = old);

        await User.FailAsync($"vaultgrid request execute {approved}", "was made by another request");
        Assert.Equal(old, (string?)(await User.JsonAsync($"unset VAULTGRID_PINS; vaultgrid request execute {approved}"))["key"]);
    }

    [Theory]
    [InlineData("withheld-policy", $"key policy 1/withheld-policy {Handover}", "it has policy 1 of the key")]
    [InlineData("withheld-deletion", "key delete 1/withheld-deletion", "it has not deleted the key")]
    public async Task Relay_cannot_call_done_what_it_withheld(string key, string change, string reason)
    {
        await CreateAsync(key);
        var approved = await User.ApprovedAsync($"vaultgrid {change}");
        SayDone(Relay);

        var run = await User.FailAsync($"vaultgrid request execute {approved} --json", reason);

        Assert.Equal(["1/1", "1/2", "1/3"], UnconfirmedIn(run));
        await User.RunAsync($"unset VAULTGRID_PINS; vaultgrid request execute {approved}");
    }

    [Fact]
    public async Task Member_that_the_silo_keeps_at_the_old_policy_is_named()
    {
        await CreateAsync("kept-behind");
        var before = await Relay.GetAsync("/clusters/1/keys/kept-behind");
        var approved = await User.ApprovedAsync($"vaultgrid key policy 1/kept-behind {Handover}");
        Silo.Withhold(Node(1, 3), EnclaveCallKind.Perform, EnclaveCallKind.Learn);
        Relay.Change("POST /requests/execute-approved", status => status.AsObject().Remove("behind"));

        var run = await User.FailAsync($"vaultgrid request execute {approved} --json", "it has policy 1 of the key");
        Assert.Equal(["1/3"], UnconfirmedIn(run));
        var status = $"vaultgrid request status {JsonNode.Parse(run.Output)!["requestId"]}";
        Assert.Equal(["1/3"], UnconfirmedIn(await User.TryAsync($"{status} --json")));

        // That member still signs the old policy, but the pins have seen the new one.
        Relay.Answer("GET /clusters/1/keys/kept-behind", before);
        await User.FailAsync("vaultgrid key show 1/kept-behind", "not verified");
        await User.RunAsync(
            "vaultgrid pins new --admins \"$C/admins.json\" --out new.json && vaultgrid key show 1/kept-behind --pins new.json"
        );

        BeHonest();
        Assert.Contains("1/1, 1/2, 1/3", (await User.RunAsync($"vaultgrid cluster sync 1 && {status}")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Silent_member_is_named()
    {
        await CreateAsync("silent-member");
        var approved = await User.ApprovedAsync("vaultgrid key delete 1/silent-member");
        Silo.Withhold(Node(1, 2), EnclaveCallKind.State);

        Assert.Equal(["1/2"], UnconfirmedIn(await User.FailAsync($"vaultgrid request execute {approved} --json", "not confirmed by 1/2")));
    }

    [Theory]
    [InlineData("withheld-refresh", "refresh withheld-refresh", "1/1 1/2 1/3")]
    [InlineData("withheld-resharing", "reshare withheld-resharing --holders 1/1,1/2,2/1 --faulty 1", "1/1 1/2 2/1")]
    public async Task Relay_cannot_call_done_new_shares_that_it_withheld(string key, string change, string holders)
    {
        await User.EnactAsync(
            $"vaultgrid key create {key} --custody shared --scheme ed25519 --holders 1/1,1/2,1/3 --faulty 1 {GridUser.Admins}"
        );
        var approved = await User.ApprovedAsync($"vaultgrid hsm {change}");
        SayDone(Relay);
        Assert.Equal(["1/1", "1/2", "1/3"], UnconfirmedIn(await User.TryAsync($"vaultgrid request execute {approved} --json")));
        BeHonest();

        // Every holder would confirm that it no longer has a version which never was.
        Relay.Change("GET /shared-keys", page => page["items"]![0]!["versionHash"] = page["items"]![0]!["key"]!.ToString());
        await User.FailAsync($"vaultgrid hsm {change} --purpose test --out stale.json", "disagree about the version");
        BeHonest();

        var done = await User.JsonAsync($"vaultgrid request execute {approved}");
        Assert.Equal(holders.Split(' '), done["confirmedBy"]!.AsArray().GetValues<string>());
    }

    [Fact]
    public async Task Shared_key_is_confirmed_by_its_holders_in_all_clusters()
    {
        await User.EnactAsync(
            $"vaultgrid key create confirmed-shares --custody shared --scheme ed25519 --holders 1/1,1/2,2/1 --faulty 1 {GridUser.Admins}"
        );
        var approved = await User.ApprovedAsync($"vaultgrid key policy confirmed-shares {Handover}");
        SayDone(Relay);
        Assert.Equal(["1/1", "1/2", "2/1"], UnconfirmedIn(await User.TryAsync($"vaultgrid request execute {approved} --json")));
        BeHonest();

        var changed = await User.JsonAsync($"vaultgrid request execute {approved}");
        var deleted = await User.EnactAsync("vaultgrid key delete confirmed-shares");

        Assert.All([changed, deleted], done => Assert.Equal(["1/1", "1/2", "2/1"], done["confirmedBy"]!.AsArray().GetValues<string>()));
    }

    [Fact]
    public async Task Changes_of_lists_administrators_and_members_are_confirmed_by_every_member()
    {
        await using var own = await LyingGrid.StartAsync(new LocalGridOptions { Nodes = 3 });
        using var user = new GridUser(own);

        await user.RunAsync("vaultgrid ca refresh-lists \"$C/ca\" && vaultgrid ca bundle \"$C/ca\" --out lists.pem");
        own.Relay.Answer("POST /authorities", RelayAnswer.Of(new JsonObject { ["nodes"] = new JsonArray() }));
        await user.RunAsync("vaultgrid pins update");
        Assert.Equal(
            ["1/1", "1/2", "1/3"],
            UnconfirmedIn(await user.FailAsync("vaultgrid ca bundle lists.pem --publish --json", "it lacks"))
        );
        own.BeHonest();
        await user.RunAsync("vaultgrid ca bundle lists.pem --publish");

        var admins = await user.ApprovedAsync(
            $"vaultgrid request new change-admins --cluster 1 --admins \"$C/admins.json\" {GridUser.Admins}"
        );
        await WithheldThenDoneAsync(admins, "it has the administrators' policy 1", ["1/1", "1/2", "1/3"]);

        var members = await user.ApprovedAsync("vaultgrid request new change-membership --cluster 1 --nodes 1,2");
        var done = await WithheldThenDoneAsync(members, "it has membership record 1", ["1/1", "1/2", "1/3"]);
        Assert.Contains("the removed node 1/3", done.Error, StringComparison.Ordinal);

        // New pins follow both chains from the first policy. A named device counts until its certificate is revoked.
        await user.RunAsync("rm \"$VAULTGRID_PINS\" && vaultgrid pins new --admins \"$C/admins.json\" --out \"$VAULTGRID_PINS\"");
        var pinned = (await user.JsonAsync("vaultgrid pins update"))["clusters"]![0]!;
        Assert.Equal((2, 2), ((int)pinned["admins"]!["number"]!, (int)pinned["membership"]!["number"]!));
        own.Relay.Withhold("GET /clusters/1/nodes/2/state", RefusalCode.NodeUnknown);
        _ = own.Real.Ceremony.Revoke(Model.Certificates.CertificateIdentity.Device(Node(1, 1))).Value;
        await user.FailAsync("vaultgrid key show 1/treasury", "is revoked");

        async Task<CommandRun> WithheldThenDoneAsync(string approved, string reason, string[] nodes)
        {
            SayDone(own.Relay);
            Assert.Equal(nodes, UnconfirmedIn(await user.FailAsync($"vaultgrid request execute {approved} --json", reason)));
            own.BeHonest();
            return await user.RunAsync($"vaultgrid request execute {approved}");
        }
    }

    private static string[] UnconfirmedIn(CommandRun run)
    {
        Assert.True(run.ExitCode == Unconfirmed, $"exit code {run.ExitCode}\n{run.Output}\n{run.Error}");
        return [.. JsonNode.Parse(run.Output)!["unconfirmed"]!.AsArray().Select(each => (string)each!["node"]!)];
    }

    // Files the request without its approvals, so that no enclave hears of it.
    private static void SayDone(LyingRelay relay) => relay.On("POST /requests/execute-approved", async call =>
        {
            var submission = call.Json.AsObject();
            submission.Remove("approvals");
            var status = (await relay.PassAsync(call with { Path = "/requests", Body = submission.ToJsonString() })).Json;
            status["state"] = "done";
            return RelayAnswer.Of(status);
        });

    private async Task CreateAsync(string key)
    {
        await User.EnactAsync($"vaultgrid key create {key} --cluster 1 {GridUser.Admins}");
        _ = await Real.SynchroniseAsync(new ClusterId(1), Cancel);
    }
}
