using System.Text.Json.Nodes;
using VaultGrid.Cli.Tests.Lying;

namespace VaultGrid.Cli.Tests.Doctor;

/// <summary>The checks of keys, pins and rights.</summary>
public sealed class DoctorKeyTests(DoctorGrid grid) : DoctorTest(grid)
{
    private const string Two = "--admin \"$C/admin-1.pem\" --admin \"$C/admin-2.pem\"";
    private const string Three = $"{Two} --admin \"$C/admin-3.pem\"";

    [Fact]
    public async Task Backup_counts_once_tested_and_until_the_policy_changes()
    {
        await User.EnactAsync($"vaultgrid key create ledger --cluster 1 --quorum 2 {Two}");
        await User.RunAsync("vaultgrid cluster sync 1");
        await User.FindsAsync("backups", "failed key 1/ledger: no backup");

        var approved = await User.ApprovedAsync("vaultgrid request new backup-key ledger --cluster 1");
        await User.RunAsync($"vaultgrid key backup 1/ledger --request {approved} {Two} --out ledger.backup");
        await User.FindsAsync("backups", "warning key 1/ledger: the backup is untested");

        await User.TestBackupAsync("ledger.backup --node 1/1");
        await User.FindsAsync("backups", "ok key 1/ledger:");
        await User.FindsAsync(
            "spares",
            "ok key 1/ledger: can lose 2 more holders",
            "failed key 2/treasury: can lose no holder: has 1 of 1"
        );

        await User.EnactAsync($"vaultgrid key policy 1/ledger --quorum 2 {Three}");
        await User.FindsAsync("backups", "warning key 1/ledger: no backup is bound to the policy in force");
    }

    [Fact]
    public async Task Policy_needs_an_administrator_to_spare_and_a_quorum_that_allows_backups()
    {
        await User.EnactAsync("vaultgrid key create petty --cluster 2 --quorum 1 --admin \"$C/admin-1.pem\"");
        await User.FindsAsync("quorums", "warning key 2/petty: a quorum of 1 of 1", "ok cluster 2:");
        await User.FindsAsync("backups", "failed key 2/petty: a quorum of one");

        var change = await User.ApprovedAsync($"vaultgrid key policy 2/petty --quorum 2 {Three}", approvals: 1);
        await User.RunAsync($"vaultgrid request execute {change}");

        await User.FindsAsync("quorums", "ok key 2/petty:");
    }

    [Fact]
    public async Task Ceremony_that_binds_the_holders_warns_and_fails_once_it_cannot_end()
    {
        await User.EnactAsync($"vaultgrid key create bound --custody shared --scheme taproot --holders 1/1,1/2,1/3 --quorum 2 {Three}");

        Bind(silent: ["1/3"], lost: []);
        await User.FindsAsync("keys", "warning key bound: bound by a ceremony that can't end without node 1/3");
        Grid.BeHonest();

        Bind(silent: [], lost: ["1/3"]);
        await User.FindsAsync("keys", "failed key bound: bound by a ceremony that can't end, since it has lost node 1/3");

        void Bind(JsonArray silent, JsonArray lost) => Grid.Relay.Change("GET /shared-keys", page => page["items"]!
                    .AsArray()
                    .Single(key => (string?)key!["keyId"] == "bound")!["binding"] = new JsonObject
                {
                    ["ceremony"] = $"0x{new string('1', 64)}",
                    ["silent"] = silent.DeepClone(),
                    ["lost"] = lost.DeepClone(),
                    ["canEnd"] = lost.Count == 0,
                });
    }

    [Fact]
    public async Task Old_prices_are_warned_of_until_they_are_renewed()
    {
        const string Rules = "printf '%s\\n' 'token eip155:1/coin ETH 18' 'permit transfer total 5 USD in 1d'";
        await User.RunAsync($"{Rules} 'price ETH 3000 USD 2020-01-01' > priced.txt");
        await User.EnactAsync($"vaultgrid key create priced --cluster 2 --quorum 2 {Three} --rules priced.txt");
        await User.FindsAsync("prices", "warning key 2/priced: prices older than 30 days (ETH)");

        await User.EnactAsync("vaultgrid key price 2/priced ETH 2000");

        await User.FindsAsync("prices", "ok key 2/priced:");
    }

    [Fact]
    public async Task A_permit_that_undoes_limits_is_told_first_and_named_while_it_is_in_force()
    {
        const string Undone = "LIMITS UNDONE: 'permit call by local' lets local pay all";
        const string Rules = "printf '%s\\n' 'token eip155:1/coin ETH 18' 'permit transfer each 1 ETH by local'";
        await User.RunAsync($"{Rules} > tight.txt; {Rules} 'permit call by local' > loose.txt");
        var request = await User.ApprovedAsync(
            $"vaultgrid key create loose --cluster 2 --quorum 2 {Three} --rules loose.txt --permit \"$C/client.pem\""
        );

        var shown = await User.RunAsync($"vaultgrid request show {request.Split(' ')[0]}");
        Assert.Contains(Undone, shown.Output.Split('\n')[1], StringComparison.Ordinal);

        await User.RunAsync($"vaultgrid request execute {request}");
        await User.FindsAsync("permits", $"warning key 2/loose: {Undone}");

        await User.EnactAsync($"vaultgrid key policy 2/loose --quorum 2 {Three} --rules tight.txt");
        Assert.Empty((await User.ExamineAsync(DoctorDesk.Only("permits"))).Sites[0].With("warning"));
    }

    [Fact]
    public async Task Pins_must_be_there_readable_and_current()
    {
        var before = await File.ReadAllTextAsync(User.PathOf("pins.json"), Cancel);
        await User.FindsAsync("pins", "warning cluster 1: newer than the pins");
        Assert.Equal(before, await File.ReadAllTextAsync(User.PathOf("pins.json"), Cancel));

        await User.RunAsync("vaultgrid pins update");
        await User.FindsAsync("pins", "ok cluster 1:", "ok key 1/treasury:");

        await User.RunAsync("echo damaged > pins.json");
        await User.FindsAsync("pins", "failed this client:");

        User.Environment.Remove("VAULTGRID_PINS");
        await User.FindsAsync("pins", "failed this client: no pins");
        var unverified = await User.RunAsync($"vaultgrid doctor {DoctorDesk.Only("nodes", "device-keys")}");
        Assert.DoesNotContain("(verified)", unverified.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Grid_that_contradicts_the_pins_or_hides_a_pinned_key_fails()
    {
        await User.RunAsync("vaultgrid pins update");
        var other = (string?)(await Grid.Relay.GetAsync("/clusters/2/keys/treasury")).Json["key"];
        Grid.Relay.Change("GET /clusters/1/keys", page =>
            page["items"]!.AsArray().Single(key => (string?)key!["keyId"] == "treasury")!["key"] = other
        );
        Grid.Relay.Change("GET /clusters/2/keys", page => page["items"]!.AsArray().Clear());

        await User.FindsAsync("pins", "failed key 1/treasury: not verified", "failed key 2/treasury: pinned, but the grid doesn't show it");
    }

    [Fact]
    public async Task Lineage_with_Domains_must_be_pinned_and_its_files_are_never_called_ok()
    {
        var lineage = await new DomainDesk(User).ChainAsync("first");
        var create = $"vaultgrid key create $(vaultgrid domain new-id) --custody domain --chain {lineage} {DomainDesk.As("first")}";
        await User.RunAsync($"unset VAULTGRID_PINS; {create} --out domain.json");

        // Whoever seals a Trust has pinned it. This is another client's file.
        File.Copy(Grid.Real.Ceremony.PinsFile, User.PathOf("pins.json"), overwrite: true);
        var checks = (await User.ExamineAsync("")).Sites[0];
        checks.Has("pins", $"warning lineage {lineage}: not pinned");
        checks.Has("domain-files", $"unchecked lineage {lineage}:");
        checks.Has("hosts", $"warning lineage {lineage}: a single node");

        await User.RunAsync("vaultgrid pins add --trust first.trust");
        await User.FindsAsync("pins", $"ok lineage {lineage}:");
    }

    [Fact]
    public async Task Client_that_sees_one_cluster_gets_no_ok_until_the_rights_show_it_the_grid()
    {
        await User.FindsAsync("rights", "warning the grid: its founder");
        await new DomainDesk(User).IssueAsync("desk", "client desk");
        await User.RunAsync("vaultgrid rights show --out rights.txt && echo 'grant see to client/desk on cluster 1' >> rights.txt");
        await User.EnactAsync("vaultgrid rights change rights.txt");
        await User.FindsAsync("rights", "ok the grid:");

        var narrow = (await User.ExamineAsync(DomainDesk.As("desk"))).Sites[0];
        Assert.Empty(narrow.With("ok"));
        narrow.Has("disks", "unchecked this client: no right to see the whole grid");

        await User.RunAsync("echo 'grant see to client/* on grid' >> rights.txt");
        await User.EnactAsync("vaultgrid rights change rights.txt");
        var wide = (await User.ExamineAsync(DomainDesk.As("desk"))).Sites[0];
        wide.Has("clocks", "ok node 1/1:");
        wide.Has("rights", "warning 'grant see to client/* on grid': counts for every client");
    }

    [Fact]
    public async Task Cluster_without_device_keys_fails_until_it_is_pinned()
    {
        await using var old = await LyingGrid.StartUnformedAsync(new LocalGrid.LocalGridOptions { Nodes = 1 });
        using var user = new GridUser(old);
        user.Environment.Remove("VAULTGRID_PINS");
        await user.FindsAsync("nodes", "warning node 1/1: certified, and no member yet");
        await user.EnactAsync("vaultgrid cluster create 1 --nodes 1");
        await user.FindsAsync("device-keys", "failed cluster 1: no device keys are named");

        await user.EnactAsync($"vaultgrid cluster pin 1 --device 1={old.Real.Nodes[0].DeviceKey} --despite-findings");

        await user.FindsAsync("device-keys", "ok cluster 1:");
    }
}
