using System.Threading.Channels;

namespace VaultGrid.Client;

/// <summary>Lets a burst of calls reach a relay a few at a time, in the order in which they came. Safe from any thread.</summary>
internal sealed class CallQueue(TimeSpan patience, TimeProvider time)
{
    // Half of what a relay takes of one caller by default, and enough to keep a grid busy.
    private const int AtOnce = 64;

    private static readonly TimeSpan Jitter = TimeSpan.FromSeconds(1);

    private readonly Channel<bool> _places = Channel.CreateBounded<bool>(AtOnce);

    /// <summary>
    /// Makes a call in its turn, and again while the grid turns it away. It keeps its place meanwhile, which slows the others.
    /// </summary>
    /// <param name="call">Sends the same bytes each time.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public async Task<Outcome<T>> InTurnAsync<T>(Func<Task<Attempt<T>>> call, CancellationToken cancellationToken)
        where T : notnull
    {
        var began = time.GetTimestamp();
        if (!_places.Writer.TryWrite(true) && !await TryEnterAsync(cancellationToken))
            return new Refusal(RefusalCode.GridOverloaded, $"the call got no turn within {patience.TotalSeconds:0.###} seconds");
        try
        {
            while (true)
            {
                var attempt = await call();
                var pause = (attempt.RetryAfter ?? TimeSpan.Zero) + RetryPlan.Below(Jitter);
                if (!AnswerReader.IsTurnedAway(attempt.Outcome.Refusal) || time.GetElapsedTime(began) + pause > patience)
                    return attempt.Outcome;
                await Task.Delay(pause, time, cancellationToken);
            }
        }
        finally
        {
            _places.Reader.TryRead(out _);
        }
    }

    private async Task<bool> TryEnterAsync(CancellationToken cancellationToken)
    {
        using var limit = new CancellationTokenSource(patience, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellationToken);
        try
        {
            await _places.Writer.WriteAsync(true, either.Token);
            return true;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return false;
        }
    }
}
