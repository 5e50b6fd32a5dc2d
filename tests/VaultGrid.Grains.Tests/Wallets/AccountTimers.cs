using Microsoft.Extensions.DependencyInjection;
using Orleans.Timers;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Ends the polling of a test's accounts, which would otherwise ask and send beside all later tests of their silo.</summary>
internal sealed class AccountTimers(ITimerRegistry real) : ITimerRegistry
{
    private int _test;

    public static void Attach(IServiceCollection services)
    {
        var real = services.Last(service => service.ServiceType == typeof(ITimerRegistry)).ImplementationType!;
        services
            .AddSingleton(provider => new AccountTimers((ITimerRegistry)ActivatorUtilities.CreateInstance(provider, real)))
            .AddSingleton<ITimerRegistry>(provider => provider.GetRequiredService<AccountTimers>());
    }

    /// <summary>The accounts that poll now begin no further poll, until the silo starts again.</summary>
    public void EndAll() => Interlocked.Increment(ref _test);

    public IGrainTimer RegisterGrainTimer<TState>(
        IGrainContext grainContext,
        Func<TState, CancellationToken, Task> callback,
        TState state,
        GrainTimerCreationOptions options
    )
    {
        if (grainContext.GrainInstance is not IWalletAccountGrain)
            return real.RegisterGrainTimer(grainContext, callback, state, options);

        var test = Volatile.Read(ref _test);
        IGrainTimer? timer = null;
        return timer = real.RegisterGrainTimer(grainContext, TickAsync, state, options);

        async Task TickAsync(TState given, CancellationToken cancellationToken)
        {
            if (test == Volatile.Read(ref _test))
                await callback(given, cancellationToken);
            else
                timer!.Dispose();
        }
    }

    public IDisposable RegisterTimer(
        IGrainContext grainContext,
        Func<object?, Task> callback,
        object? state,
        TimeSpan dueTime,
        TimeSpan period
    ) => throw new NotSupportedException("No grain uses Orleans' obsolete timers.");
}
