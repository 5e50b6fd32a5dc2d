using System.Text.Json.Nodes;
using VaultGrid.Cli.Tests.Lying;
using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Doctor;

/// <summary>The checks of nodes and their machines. For another machine or a full disk, tests edit the answer.</summary>
public sealed class DoctorMachineTests(DoctorGrid grid) : DoctorTest(grid)
{
    private static readonly NodeId Third = NodeId.Parse("1/3");

    [Fact]
    public async Task Sandboxed_enclaves_and_the_silo_tell_of_this_machine()
    {
        var hosts = (await Grid.Real.Client.GetHostsAsync(Cancel)).Value;

        var machine = Hash256.Of("machine", await File.ReadAllBytesAsync("/proc/sys/kernel/random/boot_id", Cancel));
        Assert.Equal(["1/1", "1/2", "1/3", "2/1"], hosts.Nodes.Select(node => node.Name));
        Assert.All(hosts.Nodes, node => Assert.Equal(machine, node.Machine));
        Assert.All([.. hosts.Nodes, Assert.Single(hosts.Silos)], host =>
            Assert.Equal(new DriveInfo(Grid.Real.Directory).TotalSize, host.Disk!.TotalBytes)
        );
    }

    [Fact]
    public async Task Node_that_is_down_is_named_and_nothing_of_it_is_called_ok()
    {
        await Grid.Real.Node(Third).Process.KillAsync();
        try
        {
            var checks = (await User.ExamineAsync("")).Sites[0];

            checks.Has("nodes", "ok node 1/1: serving", "warning node 1/3: down");
            foreach (var check in (string[])["alarms", "keys", "lists", "clocks", "disks", "versions"])
                checks.Has(check, "unchecked node 1/3: no answer");
        }
        finally
        {
            await RestartAsync(Third, "");
        }

        await User.FindsAsync("nodes", "ok node 1/3: serving");
    }

    [Fact]
    public async Task Former_holder_is_named_until_it_has_erased_its_share()
    {
        const string Admins = "--quorum 2 --admin \"$C/admin-1.pem\" --admin \"$C/admin-2.pem\" --admin \"$C/admin-3.pem\"";
        User.Environment.Remove("VAULTGRID_PINS");
        await User.EnactAsync($"vaultgrid key create left --custody shared --scheme taproot --holders 1/1,1/2,1/3,2/1 {Admins}");
        await User.FindsAsync("keys", "ok key left:");
        await Grid.Real.Node(Third).Process.KillAsync();
        try
        {
            await User.EnactAsync("vaultgrid hsm reshare left --holders 1/1,1/2,2/1 --faulty 1");
            await User.FindsAsync("keys", "warning key left: node 1/3 has left the holders, and still has a share");
        }
        finally
        {
            await RestartAsync(Third, "");
        }

        await User.RunAsync($"while vaultgrid doctor {DoctorDesk.Only("keys")} | grep -q 'has left the holders'; do sleep 1; done");
        await User.FindsAsync("keys", "ok key left:");
    }

    [Theory]
    [InlineData(300, "warning node 2/1:", "min ahead of this machine")]
    [InlineData(-1200, "failed node 2/1:", "min behind this machine")]
    public async Task Wrong_clock_is_found_until_it_is_set(int seconds, string verdict, string cause)
    {
        var node = NodeId.Parse("2/1");
        await RestartAsync(node, $"--unsafe-clock-offset {seconds}");
        try
        {
            await User.FindsAsync("clocks", verdict, "ok the relay:", "ok silo", "ok node 1/1:");
            await User.FailAsync($"vaultgrid doctor {DoctorDesk.Only("clocks")}", cause);
        }
        finally
        {
            await RestartAsync(node, "");
        }

        await User.FindsAsync("clocks", "ok node 2/1:");
    }

    [Fact]
    public async Task Volume_that_fills_up_warns_and_then_fails()
    {
        ChangeHosts(
            (node, facts) =>
                facts with
                {
                    TotalBytes = 8ul << 30,
                    FreeBytes = node.Index switch
                    {
                        1 => 2ul << 30,
                        2 => 1ul << 30,
                        _ => 1 << 20,
                    },
                }
        );

        await User.FindsAsync("disks", "ok node 1/1:", "warning node 1/2: 1024 MiB left of 8192", "failed node 1/3: 1 MiB left");
    }

    [Fact]
    public async Task Holders_fail_on_one_machine_and_pass_on_their_own()
    {
        const string Policy = $"--faulty 1 {GridUser.Admins}";
        await User.EnactAsync($"vaultgrid key create spread --custody shared --scheme taproot --holders 1/1,1/2,1/3 {Policy}");
        Assert.True(PathPattern.TryParse("m/0/*", out var path));
        var dealt = Grid.Real.Ceremony.Policy(KeyId.Parse("dealt"), 2, [SigningAlgorithm.EcdsaSecp256k1], [path]);
        await Grid.Real.DealKeyAsync(dealt, 2, [new(1), new(2)], Cancel);
        await User.FindsAsync(
            "hosts",
            "warning cluster 1: members share a machine: 1/1, 1/2, 1/3",
            "warning cluster 2: a single node",
            "failed key spread: more than f = 1 holders are on one machine",
            "failed key 1/dealt: nodes of 2 clusters are on one machine"
        );

        // The single node of cluster 2 decides, however many cluster 1 has.
        await User.FindsAsync("spares", "failed key 1/dealt: can lose no holder: has 4 of 4, and needs one in each of 2 clusters");

        // Two members of one cluster hold two shares, but the same part of a dealt key.
        ChangeHosts((node, facts) => facts with { Machine = Machine(node == Third ? NodeId.Parse("1/2") : node) });
        await User.FindsAsync("hosts", "warning cluster 1: members share a machine: 1/2, 1/3", "ok key 1/dealt:", "failed key spread:");
        Grid.BeHonest();

        ChangeHosts((node, facts) => facts with { Machine = Machine(node) });
        await User.FindsAsync("hosts", "ok cluster 1:", "ok key spread:");
        Grid.Relay.Change("GET /hosts", hosts => hosts["nodes"]![2]!.AsObject().Remove("machine"));
        await User.FindsAsync("hosts", "unchecked key spread: the machines of 1/3 are unknown");

        static Hash256 Machine(NodeId node) => Hash256.Sha256([(byte)node.Cluster.Number, (byte)node.Index]);
    }

    [Fact]
    public async Task Older_enclave_warns_and_its_machine_is_unchecked()
    {
        var unknown = new Refusal(RefusalCode.InputUnsupported, "this enclave does not know call 80");
        Grid.Silo.On(Third, EnclaveCallKind.DescribeHost, _ => Task.FromResult<Outcome<ReadOnlyMemory<byte>>>(unknown));
        Grid.Silo.ChangeAnswer(Third, EnclaveCallKind.Status, answer =>
            Wire.Write((Wire.Read(answer, EnclaveStatus.Read) with { SoftwareVersion = "0.2.0" }).Write)
        );

        var checks = (await User.ExamineAsync("")).Sites[0];

        checks.Has("versions", "warning node 1/3: version 0.2.0 beside", "ok this command line:", "ok the relay:", "ok silo");
        checks.Has("clocks", "unchecked node 1/3: too old a version");
    }

    [Fact]
    public async Task Older_relay_leaves_unchecked_what_it_has_no_route_for()
    {
        foreach (var route in (string[])["GET /hosts", "GET /checks", "GET /expiries", "GET /key-safety"])
            Grid.Relay.Withhold(route, RefusalCode.ResourceUnknown);

        var checks = (await User.ExamineAsync("")).Sites[0];

        foreach (var check in (string[])["expiries", "clocks", "disks", "payments", "versions", "hosts"])
            checks.Has(check, "unchecked the grid: too old a version");
        checks.Has("backups", "unchecked the keys: too old a version");
    }

    [Fact]
    public async Task Held_node_alarms_and_a_missing_copy_are_reported()
    {
        Grid.Relay.Change("GET /clusters/1", cluster =>
        {
            var nodes = cluster["nodes"]!.AsArray();
            nodes[0]!["phase"] = "held";
            nodes[1]!["alarms"] = new JsonArray(Alarm(1));
            nodes[2]!["alarms"] = new JsonArray(Alarm(3));
            nodes[2]!["keys"] = new JsonArray();
        });

        var checks = (await User.ExamineAsync("")).Sites[0];

        checks.Has("nodes", "failed node 1/1: suspended");
        checks.Has("alarms", "ok node 1/1:", "warning node 1/2: 1 of 3 failed checks", "failed node 1/3: no more sessions with 2/1");
        checks.Has("keys", "warning key 1/treasury: missing, or under an older policy, on 1/3", "ok key 2/treasury:");

        static JsonObject Alarm(int count) =>
            new()
            {
                ["key"] = Hash256.Sha256([]).ToString(),
                ["nodes"] = new JsonArray("2/1"),
                ["count"] = count,
            };
    }

    [Fact]
    public async Task Node_that_missed_the_newest_lists_warns_until_it_has_them()
    {
        Grid.Silo.Withhold(Third, EnclaveCallKind.AddAuthorities);
        await User.RunAsync("vaultgrid ca refresh-lists \"$C/ca\"");
        await User.TryAsync("vaultgrid ca bundle \"$C/ca\" --publish");
        await User.FindsAsync("lists", "ok node 1/1:", "warning node 1/3: older lists");
        Grid.BeHonest();

        await User.RunAsync("vaultgrid cluster sync 1");

        await User.FindsAsync("lists", "ok node 1/3:");
    }

    [Theory]
    [InlineData("later", "ca/root", "ok")]
    [InlineData("soon", "ca/root", "warning")]
    [InlineData("urgent", "ca/root", "failed")]
    [InlineData("expired", "client/former", "warning")]
    public async Task Expiry_is_judged_by_its_stage_and_owner(string stage, string owner, string verdict)
    {
        Grid.Relay.Change("GET /expiries", page =>
            (page["items"]![0]!["stage"], page["items"]![0]!["owner"]) = (stage, $"vaultgrid://{owner}")
        );

        Assert.Contains("expiries", (await User.ExamineAsync(DoctorDesk.Only("expiries"))).Sites[0].With(verdict));
    }

    [Fact]
    public async Task Site_that_is_down_fails_and_the_others_are_checked()
    {
        var (up, down) = (User.Environment["VAULTGRID_GRID"], $"https://127.0.0.1:{Testing.FreePort.Take()}");

        var (exitCode, sites) = await User.ExamineAsync($"--grid {down},{up} {DoctorDesk.Only("nodes")}");

        Assert.Equal(1, exitCode);
        Assert.Equal(["grid"], sites[0].With("failed"));
        Assert.Equal(["nodes"], sites[0].With("unchecked"));
        Assert.Equal(["grid", "nodes"], sites[1].With("ok"));
        Assert.Equal(3, (await User.ExamineAsync($"--grid {down}")).ExitCode);
    }

    [Fact]
    public async Task Quiet_run_prints_and_exits_by_the_worst_finding()
    {
        var sound = await User.RunAsync($"vaultgrid doctor --quiet {DoctorDesk.Only("nodes", "versions")}");
        var doubtful = await User.TryAsync($"vaultgrid doctor --quiet {DoctorDesk.Only("nodes", "pins")}");

        Assert.Equal("", sound.Output);
        Assert.Equal(5, doubtful.ExitCode);
        Assert.StartsWith("warning ", doubtful.Output, StringComparison.Ordinal);
        Assert.Equal(2, (await User.TryAsync("vaultgrid doctor --skip backup")).ExitCode);
    }

    private void ChangeHosts(Func<NodeId, HostFacts, HostFacts> edit) => Grid.Silo.On(null, EnclaveCallKind.DescribeHost, async call =>
        {
            var facts = edit(call.Node, Wire.Read((await Grid.Silo.PassAsync(call)).Value, HostFacts.Read));
            return Wire.Write(writer => HostFacts.Write(writer, facts));
        });

    private async Task RestartAsync(NodeId node, string options)
    {
        var (process, script) = (Grid.Real.Node(node).Process, Path.Combine(Grid.Real.Directory, "enclave"));
        await process.KillAsync();
        await User.RunAsync(
            $"printf '%s\\n' '#!/bin/sh' 'exec {LocalProgram.Find(LocalProgram.Enclave)} \"$@\" {options}' > {script} && chmod +x {script}"
        );
        process.Become(script);
        await Grid.Real.RestartAsync(node, Cancel);
        await Grid.Real.SynchroniseAsync(node.Cluster, Cancel);
    }
}
