namespace VaultGrid.Silo.Engine;

/// <summary>
/// Keeps a stopping silo at work until the calls that relays sent through it have been answered. Orleans tells relays to use other silos,
/// but leaves without waiting, and what is on its way then is lost.
/// </summary>
internal sealed class GatewayDrain(IServiceProvider services) : ILifecycleParticipant<ISiloLifecycle>, IIncomingGrainCallFilter
{
    // For relays to hear the notice, and for calls that only pass through to other silos: those can't be counted here.
    private static readonly TimeSpan Least = TimeSpan.FromSeconds(4);

    // A call may hang, and the host has 30 s for all of its stopping.
    private static readonly TimeSpan Most = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    private int _underWay;

    // Orleans sends its notice in this stage, and goes on to the next when all of this one have stopped.
    public void Participate(ISiloLifecycle lifecycle) =>
        lifecycle.Subscribe(nameof(GatewayDrain), ServiceLifecycleStage.Active, _ => Task.CompletedTask, DrainAsync);

    public Task Invoke(IIncomingGrainCallContext context) => context.SourceId?.IsClient() == true ? CountAsync(context) : context.Invoke();

    private async Task CountAsync(IIncomingGrainCallContext context)
    {
        Interlocked.Increment(ref _underWay);
        try
        {
            await context.Invoke();
        }
        finally
        {
            Interlocked.Decrement(ref _underWay);
        }
    }

    private async Task DrainAsync(CancellationToken cancellationToken)
    {
        // Not injected: membership is itself built on grain calls, and so on their filters.
        var own = services.GetRequiredService<ILocalSiloDetails>().SiloAddress;
        var silos = services.GetRequiredService<IClusterMembershipService>().CurrentSnapshot.Members.Values;
        if (!silos.Any(silo => silo.Status == SiloStatus.Active && !silo.SiloAddress.Equals(own)))
            return;

        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(Most);
        await Task.Delay(Least, deadline.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        while (Volatile.Read(ref _underWay) > 0 && !deadline.IsCancellationRequested)
            await Task.Delay(Pause, deadline.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
