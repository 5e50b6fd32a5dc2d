using System.Collections.Concurrent;
using System.Diagnostics;

namespace VaultGrid.Operations.Tests.Silos;

public sealed class RollingRestartTests(ITestOutputHelper output)
{
    private const int Callers = 3;

    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(45);

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private int _repeated;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    [Slow]
    public async Task No_call_fails_and_hardly_any_is_repeated_while_each_host_is_restarted()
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
        var calling = Task.WhenAll(Enumerable.Range(0, Callers).Select(_ => SignAsync(grid, key, results, stop.Token)));
        try
        {
            foreach (var (silo, node) in grid.Silos.Zip(grid.Nodes))
            {
                output.WriteLine($"{_clock.Elapsed}: {silo.Name} stops");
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

        output.WriteLine($"{results.Count} calls, {_repeated} repeated");
        Assert.Equal(["done"], results.Distinct());

        // A silo that leaves without draining loses the call of every caller, each time.
        Assert.InRange(_repeated, 0, Callers);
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
                output.WriteLine($"{_clock.Elapsed}: the call of {began} is repeated after {outcome.Refusal}");
                Interlocked.Increment(ref _repeated);
                outcome = await retrying.ExecuteApprovedAsync(new RequestSubmission(request.Utf8), approvals, Token);
            }

            results.Enqueue(outcome.Is(out var status, out var refusal) ? status.State : refusal.ToString());
        }
    }
}
