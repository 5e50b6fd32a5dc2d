using VaultGrid.Client.Operations;

namespace VaultGrid.Client;

/// <summary>
/// Heeds a grid that says it is overloaded: for a moment, no more work is under way than it has taken. The rest is refused here, since
/// a refusal from there costs the grid a good part of what a signature does.
/// </summary>
internal sealed class Restraint(TimeProvider time)
{
    // So few are no flood: the grid says itself what becomes of them.
    private const int Least = 32;

    // Orders that are repeated, or signed elsewhere, must not add up to a flood.
    private const int MostOwed = 1024;

    // The door that was full may be one of many: the grid is asked again soon, whatever it says.
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private int _underWay;
    private int _owedCalls;
    private (int Room, long Since, TimeSpan For) _asked;

    /// <summary>Makes an attempt, unless it is one too many. A payment whose order was taken has a nonce, so its calls never are.</summary>
    public async Task<Attempt<T>> WithinAsync<T>(Func<Task<Attempt<T>>> attempt, PaymentStep step = PaymentStep.None)
        where T : notnull
    {
        lock (_gate)
        {
            var isOwed = step == PaymentStep.End || (step == PaymentStep.Call && _owedCalls > 0);
            if (isOwed && step == PaymentStep.Call)
                _owedCalls--;
            if (!isOwed && _underWay >= _asked.Room && _asked.For > TimeSpan.Zero && time.GetElapsedTime(_asked.Since) < _asked.For)
                return new(
                    new Refusal(
                        RefusalCode.GridOverloaded,
                        "the grid has as many of this client's calls under way as it takes: come back later"
                    ),
                    NothingDone: true,
                    _asked.For
                );
            _underWay++;
        }

        var (asked, isTaken) = ((TimeSpan?)null, false);
        try
        {
            var made = await attempt();
            if (made.Outcome.Refusal?.Code == RefusalCode.GridOverloaded)
                asked = made.RetryAfter;
            isTaken = made.Outcome.Is(out var answer, out _) && step.IsTaken(answer);
            return made;
        }
        finally
        {
            lock (_gate)
            {
                _underWay--;
                if (isTaken && _owedCalls < MostOwed)
                    _owedCalls++;
                if (asked is { } patience)
                    _asked = (Math.Max(Least, _underWay), time.GetTimestamp(), patience < Longest ? patience : Longest);
            }
        }
    }
}
