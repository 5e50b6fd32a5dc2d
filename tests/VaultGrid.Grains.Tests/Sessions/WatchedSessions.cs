using System.Collections.Concurrent;

namespace VaultGrid.Grains.Tests.Sessions;

/// <summary>Notes every session that a silo runs.</summary>
internal sealed class WatchedSessions : IIncomingGrainCallFilter
{
    public ConcurrentQueue<string> Run { get; } = new();

    /// <summary>True for a call, by its method's name, that finds its silo gone.</summary>
    public Func<string, bool> Fails { get; set; } = _ => false;

    /// <summary>How many of them have a journal, in memory or stored.</summary>
    public async Task<int> JournalsAsync(VaultSite site) =>
        (await Task.WhenAll(Run.Select(id => site.Grains.GetGrain<ISigningSessionGrain>(id).GetAsync(VaultSite.Cancellation)))).Count(
            journal => journal.Refusal is null
        );

    public Task Invoke(IIncomingGrainCallContext context)
    {
        if (context.Grain is not ISigningSessionGrain)
            return context.Invoke();
        if (Fails(context.MethodName))
            throw new SiloUnavailableException("the silo stops");
        if (context.MethodName == nameof(ISigningSessionGrain.RunAsync))
            Run.Enqueue(context.TargetId.Key.ToString()!);
        return context.Invoke();
    }
}
