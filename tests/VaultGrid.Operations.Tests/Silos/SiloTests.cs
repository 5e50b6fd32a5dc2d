using System.Diagnostics;
using System.Globalization;
using VaultGrid.Operations.Tests.Faults;

namespace VaultGrid.Operations.Tests.Silos;

/// <summary>
/// Silos that are killed, added and replaced under load: three over PostgreSQL, each with one node's enclave. VAULTGRID_NEXT names the
/// build output of another version, which silos and relay then become (eng/silos).
/// </summary>
public sealed class SiloTests(ITestOutputHelper output)
{
    private const string NextVariable = "VAULTGRID_NEXT";
    private const string AnswersVariable = "VAULTGRID_SILO_ANSWERS";

    private static readonly ClusterId Cluster = new(1);
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(60);

    // So long the SDK waits for an answer.
    private static readonly TimeSpan Noticed = TimeSpan.FromSeconds(40);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private static bool IsOrdinaryRun =>
        Environment.GetEnvironmentVariable(NextVariable) is null && Environment.GetEnvironmentVariable(AnswersVariable) is null;

    // An ordinary run has one silo killed and one replaced; `make silos` has each.
    private static int Disturbed => IsOrdinaryRun ? 1 : int.MaxValue;

    private static int Callers => IsOrdinaryRun ? 3 : 8;

    private static int Answers =>
        int.TryParse(Environment.GetEnvironmentVariable(AnswersVariable), NumberStyles.None, CultureInfo.InvariantCulture, out var answers)
            ? answers
            : 3 * Callers;

    [Fact]
    [Slow]
    public async Task Silos_are_killed_added_replaced_and_hang_under_load_and_nothing_acknowledged_is_lost()
    {
        var options = new LocalGridOptions { Silos = 3, StepTimeout = TimeSpan.FromMinutes(2) };
        await using var grid = await LocalVaultGrid.BringUpAsync(options, KeyId.Parse("treasury"), TimeProvider.System, Token);
        await AssertEachSiloAnswersForItselfAsync(grid);
        var key = (await grid.Client.GetKeyAsync(Cluster, KeyId.Parse("treasury"), Token)).Value;
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var load = new SteadyLoad(grid, key, Callers);
        var running = load.RunAsync(stop.Token);
        try
        {
            await DisturbAsync(grid, async what => output.WriteLine((await load.ServedAsync(what, Answers, running, Token)).ToString()));
            await HangAsync(grid, load, running);
        }
        finally
        {
            await stop.CancelAsync();
        }

        await running;
        await CheckAsync(grid, load);
    }

    [Fact]
    public async Task More_silos_than_there_can_be_are_refused_in_one_sentence()
    {
        var refused = Assert.Throws<LocalGridException>(() =>
            LocalVaultGrid.Prepare(new LocalGridOptions { Silos = 10 }, TimeProvider.System)
        );
        Assert.Contains("1 to 9 silos", refused.Message, StringComparison.Ordinal);
        await using var grid = LocalVaultGrid.Prepare(new LocalGridOptions(), TimeProvider.System);
        await Assert.ThrowsAsync<LocalGridException>(() => grid.AddSiloAsync(Token));
    }

    // The doctor's facts of hosts are checked on this grid, since three more silos would be dear.
    private static async Task AssertEachSiloAnswersForItselfAsync(LocalVaultGrid grid)
    {
        var hosts = (await grid.Client.GetHostsAsync(Token)).Value;

        Assert.Equal(3, hosts.Silos.DistinctBy(silo => silo.Name).Count());
        Assert.All(hosts.Silos, silo => Assert.Equal((hosts.Relay.Version, null, null), (silo.Version, silo.Disk, silo.Problem)));
        Assert.All(hosts.Nodes, node => Assert.NotNull(node.Machine));
    }

    private static async Task DisturbAsync(LocalVaultGrid grid, Func<string, Task> tellAsync)
    {
        await tellAsync("nothing");
        foreach (var (silo, node) in grid.Silos.Zip(grid.Nodes).Take(Disturbed).ToList())
        {
            await silo.KillAsync();
            // The others serve on, with the other enclaves.
            await tellAsync($"{silo.Name} killed");
            await PhaseAsync(grid, node.Id, "detached");

            await grid.StartSiloAsync(silo, Token);
            await PhaseAsync(grid, node.Id, "member");
            await tellAsync($"{silo.Name} back");
        }

        var added = await grid.AddSiloAsync(Token);
        await tellAsync($"{added.Name} added");

        var next = Environment.GetEnvironmentVariable(NextVariable);
        foreach (var silo in grid.Silos.Take(Disturbed))
        {
            await ReplaceAsync(silo, LocalProgram.Silo, next);
            await grid.StartSiloAsync(silo, Token);
            await tellAsync($"{silo.Name} replaced");
        }

        await ReplaceAsync(grid.Relay, LocalProgram.Relay, next);
        await grid.StartSiloAsync(Token);
        await tellAsync("relay replaced");
    }

    // It is noticed before its callers give up. Signatures may never come by it; its own node's status has to.
    private async Task HangAsync(LocalVaultGrid grid, SteadyLoad load, Task running)
    {
        var (hanging, since) = (grid.Silos[1], Stopwatch.GetTimestamp());
        hanging.Signal("STOP");
        await PhaseAsync(grid, grid.Nodes[1].Id, "detached");
        Assert.InRange(Stopwatch.GetElapsedTime(since), TimeSpan.Zero, Noticed);
        var hung = await load.ServedAsync($"{hanging.Name} hangs", Answers, running, Token);
        output.WriteLine(hung.ToString());
        await hanging.KillAsync();
        Assert.True(hung.Slowest < Noticed, hung.ToString());
    }

    private static async Task ReplaceAsync(LocalProcess process, string program, string? next)
    {
        Assert.True(await process.StopAsync(Grace), $"{process.Name} did not stop within {Grace.TotalSeconds} s:\n{process.Tail()}");
        if (next is not null)
            process.Become(LocalProgram.In(next, program));
    }

    // What was answered is there, the same, and in an enclave's audit log.
    private async Task CheckAsync(LocalVaultGrid grid, SteadyLoad load)
    {
        var audit = new AuditFollower(grid);
        await audit.ReadOnAsync(Token);
        foreach (var (id, (request, signature)) in load.Acknowledged)
        {
            var now = (await grid.Client.GetRequestAsync(id, Token)).Value;
            Assert.Equal("done", now.State);
            Assert.Equal(signature, now.Signature!.Signature.ToArray());
            Assert.True(audit.Done.Contains(request), $"no enclave's audit log knows of {id}, which was acknowledged");
        }

        output.WriteLine($"{load.Acknowledged.Count} signatures acknowledged, none lost; {audit.Entries} audit entries followed");
    }

    // While the silo that keeps the cluster's state is gone, for some moments nobody can say.
    private static async Task PhaseAsync(LocalVaultGrid grid, NodeId node, string phase)
    {
        using var client = grid.NewClient(retries: 0);
        await Wait.WhileFaultyAsync(
            $"node {node} is {phase}",
            async () =>
            {
                var outcome = await client.GetNodeAsync(node, Token);
                Assert.True(outcome.Refusal?.Code.IsRetriable() ?? true, $"node {node}: {outcome.Refusal}");
                var seen = outcome.Is(out var status, out var refusal) ? status.Phase : refusal.Code.Name();
                return seen == phase ? null : $"it is {seen}";
            },
            pause: TimeSpan.FromMilliseconds(250)
        );
    }
}
