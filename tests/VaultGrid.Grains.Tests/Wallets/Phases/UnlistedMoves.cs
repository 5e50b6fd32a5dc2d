using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Keeps what ledgers log of moves that <see cref="PaymentMoves"/> lacks.</summary>
internal sealed class UnlistedMoves : ILoggerProvider, ILogger
{
    private ConcurrentQueue<string> _lines = new();

    /// <summary>The lines since the last call.</summary>
    public string Take() => string.Join('\n', Interlocked.Exchange(ref _lines, new()));

    public ILogger CreateLogger(string categoryName) => this;

    public bool IsEnabled(LogLevel logLevel) => logLevel == LogLevel.Warning;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    )
    {
        if (eventId.Id == AccountState.UnlistedMoveEventId)
            _lines.Enqueue(formatter(state, exception));
    }

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public void Dispose() { }
}
