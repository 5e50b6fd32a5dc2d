using VaultGrid.Grains;

namespace VaultGrid.Relay;

/// <summary>Loggers that hand entries about a failure of the database to the watch, and write all others.</summary>
internal sealed class WatchedLoggerFactory(LoggerFactory loggers, OutageWatch watch) : ILoggerFactory
{
    public ILogger CreateLogger(string categoryName) => new WatchedLogger(loggers.CreateLogger(categoryName), watch);

    public void AddProvider(ILoggerProvider provider) => loggers.AddProvider(provider);

    // The container owns both.
    public void Dispose() { }

    private sealed class WatchedLogger(ILogger logger, OutageWatch watch) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => logger.BeginScope(state);

        public bool IsEnabled(LogLevel logLevel) => logger.IsEnabled(logLevel);

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            // Who asks for debug output gets all of it. A critical entry says why the server ends.
            if (logLevel is LogLevel.Critical || exception?.IsOfDatabase() != true || logger.IsEnabled(LogLevel.Debug))
                logger.Log(logLevel, eventId, state, exception, formatter);
            else if (logger.IsEnabled(logLevel))
                Report(logLevel, eventId, formatter(state, exception), exception);
        }

        private void Report(LogLevel level, EventId id, string message, Exception exception) =>
            watch.Report(() => logger.Log(level, id, message, exception, static (text, _) => text));
    }
}
