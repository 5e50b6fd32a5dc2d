using System.Collections.Concurrent;
using System.Diagnostics;

namespace VaultGrid.Operations.Tests.Silos;

public sealed class RollingRestartTests(ITestOutputHelper output)
{
    private const int Callers = 3;

    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(45);

    // The least that a stopping silo works on. A slow machine only makes it longer.
    private static readonly TimeSpan Drain = TimeSpan.FromSeconds(4);

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly ConcurrentQueue<(TimeSpan Began, TimeSpan Ended, string Refusal)> _repeated = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    [Slow]
    public async Task No_call_fails_while_each_host_is_restarted_and_none_is_refused_while_a_silo_drains()
    {
        var options = new LocalGridOptions
        {
            Silos = 2,
            Nodes = 2,
            StepTimeout = TimeSpan.FromMinutes(3),
        };
        await using var grid = await LocalVaultGrid.BringUpAsync(options, KeyId.Parse("treasury"), TimeProvider.System, Token);
        var key = (await grid.Client.GetKeyAsync(new ClusterId(1), KeyId.Parse("treasury"), Token)).Value;
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var results = new ConcurrentQueue<string>();
        var stops = new List<TimeSpan>();
        var calling = Task.WhenAll(Enumerable.Range(0, Callers).Select(_ => SignAsync(grid, key, results, stop.Token)));
        try
        {
            foreach (var (silo, node) in grid.Silos.Zip(grid.Nodes))
            {
                stops.Add(_clock.Elapsed);
                Assert.True(await silo.StopAsync(Grace), silo.Tail());
                Assert.True(await node.Process.StopAsync(Grace), node.Process.Tail());
                await grid.RestartAsync(node.Id, Token);
                await grid.StartSiloAsync(silo, Token);
            }
        }
        finally
        {
            await stop.CancelAsync();
            await calling;
        }

        output.WriteLine($"{results.Count} calls; stops at {string.Join(", ", stops)}; repeated: {string.Join(", ", _repeated)}");
        Assert.Equal(["done"], results.Distinct());

        // Calls that are under way at the hand-over may need their retry. How many those are depends on the machine's load.
        Assert.DoesNotContain(_repeated, call => stops.Exists(at => at <= call.Began && call.Ended < at + Drain));
    }

    private async Task SignAsync(LocalVaultGrid grid, KeyStatus key, ConcurrentQueue<string> results, CancellationToken stop)
    {
        using var once = grid.NewClient(retries: 0);
        using var retrying = grid.NewClient(new VaultGridClientOptions { Address = grid.Address }.Retries - 1);
        while (!stop.IsCancellationRequested)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(100), Token);
            var digest = new SigningSubject.Digest(Hash256.Sha256(Guid.CreateVersion7().ToByteArray()));
            var request = grid.Requests.Sign(key, DerivationPath.Parse("m/84'/0'/0'/0/0").Value, digest, "a payment");
            var approvals = grid.Requests.Approve(request, 2).Select(one => new RequestApproval(one.Certificate, one.Signature)).ToList();
            var began = _clock.Elapsed;
            var outcome = await once.ExecuteApprovedAsync(new RequestSubmission(request.Utf8), approvals, Token);
            if (outcome.Refusal?.Code.IsRetriable() == true)
            {
                _repeated.Enqueue((began, _clock.Elapsed, outcome.Refusal.ToString()));
                outcome = await retrying.ExecuteApprovedAsync(new RequestSubmission(request.Utf8), approvals, Token);
            }

            results.Enqueue(outcome.Is(out var status, out var refusal) ? status.State : refusal.ToString());
        }
    }
}
