using Microsoft.Extensions.Logging;
using VaultGrid.Grains;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Simulation;

/// <summary>Puts a living silo's warnings into the trace. An exception that no mishap explains breaks a promise, whoever logs it.</summary>
internal sealed class TraceLog(World world, ProcessClock silo, string category = "") : ILoggerProvider, ILogger
{
    public ILogger CreateLogger(string categoryName) => new TraceLog(world, silo, categoryName);

    public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning && !silo.IsDead;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    )
    {
        if (!IsEnabled(logLevel))
            return;

        // Those of Orleans speak of real time.
        if (category.StartsWith("VaultGrid.", StringComparison.Ordinal))
            world.Trace.Call($"log: {formatter(state, exception)} {exception?.GetType().Name}");
        if (eventId.Id == AccountState.UnlistedMoveEventId)
            world.Break(Promise.MovesAreListed, formatter(state, exception));
        if (exception is not (null or OperationCanceledException) && !exception.MayPass() && !exception.IsOfDatabase())
            world.Break(Promise.NoFault, $"{category} logs {exception}");
    }

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public void Dispose() { }
}
