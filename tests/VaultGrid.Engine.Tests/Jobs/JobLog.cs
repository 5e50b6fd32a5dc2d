using System.Collections.Concurrent;
using Microsoft.Extensions.Logging;
using VaultGrid.Relay;

namespace VaultGrid.Engine.Tests.Jobs;

/// <summary>Records what the jobs' fault policy logs. A line without an exception reports a recovery.</summary>
internal sealed class JobLog : ILogger<JobMonitor>
{
    public ConcurrentQueue<(string Job, Type? Fault)> Lines { get; } = new();

    public bool IsEnabled(LogLevel logLevel) => true;

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    )
    {
        var fields = (IEnumerable<KeyValuePair<string, object>>)state!;
        Lines.Enqueue(((string)fields.Single(named => named.Key == "Job").Value, exception?.GetType()));
    }
}
