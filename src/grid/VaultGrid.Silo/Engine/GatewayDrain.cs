namespace VaultGrid.Silo.Engine;

/// <summary>
/// Keeps a stopping silo at work until the calls that relays sent through it have been answered. Orleans tells relays to use other silos,
/// but leaves without waiting, and what is on its way then is lost.
/// </summary>
internal sealed class GatewayDrain : ILifecycleParticipant<ISiloLifecycle>, IIncomingGrainCallFilter
{
    // Long enough for relays to hear the notice.
    private static readonly TimeSpan Quiet = TimeSpan.FromSeconds(1);

    // A call may hang, and the host has 30 s for all of its stopping.
    private const int MaxRounds = 10;

    private int _begun;
    private int _ended;

    // Orleans sends its notice in this stage, and goes on to the next when all of this one have stopped.
    public void Participate(ISiloLifecycle observer) =>
        observer.Subscribe(nameof(GatewayDrain), ServiceLifecycleStage.Active, _ => Task.CompletedTask, DrainAsync);

    public Task Invoke(IIncomingGrainCallContext context) => context.SourceId?.IsClient() == true ? CountAsync(context) : context.Invoke();

    private async Task CountAsync(IIncomingGrainCallContext context)
    {
        Interlocked.Increment(ref _begun);
        try
        {
            await context.Invoke();
        }
        finally
        {
            Interlocked.Increment(ref _ended);
        }
    }

    private async Task DrainAsync(CancellationToken cancellationToken)
    {
        for (var round = 0; round < MaxRounds; round++)
        {
            await Task.Delay(Quiet, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (Volatile.Read(ref _ended) == Volatile.Read(ref _begun))
                return;
        }
    }
}
