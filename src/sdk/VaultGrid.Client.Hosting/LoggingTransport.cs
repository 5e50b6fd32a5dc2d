using VaultGrid.Client.Operations;

namespace VaultGrid.Client.Hosting;

/// <summary>Logs each call with its time and its refusal, but no argument and no answer.</summary>
internal sealed class LoggingTransport(IOperationTransport next, TimeProvider time, ILogger logger) : IOperationTransport
{
    public GridSites Sites => next.Sites;

    public async Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(
        Operation<TArguments, TAnswer> operation,
        TArguments arguments,
        CancellationToken cancellationToken
    )
        where TArguments : notnull
        where TAnswer : notnull
    {
        var started = time.GetTimestamp();
        var outcome = await next.SendAsync(operation, arguments, cancellationToken).ConfigureAwait(false);
        var took = time.GetElapsedTime(started).TotalMilliseconds;
        if (outcome.Refusal is { } refusal)
            Log.Refused(logger, refusal.Code.IsRetriable() ? LogLevel.Warning : LogLevel.Information, operation.Id, took, refusal);
        else
            Log.Answered(logger, operation.Id, took);
        return outcome;
    }
}
