using System.Data.Common;
using VaultGrid.Silo.Storage;

namespace VaultGrid.Silo.Events;

/// <summary>
/// Paces the loops that look for new events. The longer nothing happens, the longer they pause. A commit of this silo ends the pause, so
/// only another silo's first event after a quiet time is found late.
/// </summary>
internal sealed class FeedPulse(TimeProvider time)
{
    private TaskCompletionSource _next = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _last = time.GetTimestamp();

    /// <summary>Tells that there is news, or work under way.</summary>
    public void Beat()
    {
        Volatile.Write(ref _last, time.GetTimestamp());
        Interlocked.Exchange(ref _next, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
    }

    /// <summary>Waits for the next beat: at most for a tenth of the time since the last, and for <paramref name="longest"/>.</summary>
    /// <param name="waited">The part of the pause that is over.</param>
    /// <param name="longest">The longest pause.</param>
    /// <param name="cancellationToken">Ends the pause, without an exception.</param>
    public async Task PauseAsync(TimeSpan waited, TimeSpan longest, CancellationToken cancellationToken)
    {
        var next = Volatile.Read(ref _next).Task;
        var pause = time.GetElapsedTime(Volatile.Read(ref _last)) / 10;
        if (pause > waited)
        {
            var rest = (pause < longest ? pause : longest) - waited;
            await next.WaitAsync(rest, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>The same tables, which beat after each commit of a statement that <see cref="SqlStatement.IsNews"/>.</summary>
    public ISqlTables Over(ISqlTables tables) => new Beating(tables, this);

    private sealed class Beating(ISqlTables tables, FeedPulse pulse) : ISqlTables
    {
        public bool OrdersWrites => tables.OrdersWrites;

        public Task ReadAsync(SqlStatement query, Func<DbDataReader, bool> read, CancellationToken cancellationToken) =>
            tables.ReadAsync(query, read, cancellationToken);

        public async Task WriteAsync(IReadOnlyList<SqlStatement> statements, CancellationToken cancellationToken)
        {
            await tables.WriteAsync(statements, cancellationToken);
            if (statements.Any(statement => statement.IsNews))
                pulse.Beat();
        }

        public async Task<bool> TryWriteAsync(
            SqlStatement guard,
            IReadOnlyList<SqlStatement> statements,
            CancellationToken cancellationToken
        )
        {
            var isWritten = await tables.TryWriteAsync(guard, statements, cancellationToken);
            if (isWritten && statements.Prepend(guard).Any(statement => statement.IsNews))
                pulse.Beat();
            return isWritten;
        }
    }
}
