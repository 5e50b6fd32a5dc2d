namespace VaultGrid.Grains.Wallets;

/// <summary>
/// A question that every order of an account has for the nodes. The first few orders of a poll interval put it themselves, so a quiet
/// account is never told anything old. The others take the newest answer. Used on the turns of one activation.
/// </summary>
internal sealed class SharedAnswer<T>(TimeSpan pollInterval, TimeProvider time)
    where T : notnull
{
    private const int AskThemselves = 3;

    private Task<Outcome<T>>? _newest;
    private long _since;
    private int _askers;

    /// <param name="ask">Puts the question. Others may wait for it, so no caller gives it up.</param>
    /// <param name="isOutdated">True for an answer that is known to be no longer right.</param>
    public Task<Outcome<T>> GetAsync(Func<Task<Outcome<T>>> ask, Func<T, bool>? isOutdated = null)
    {
        if (time.GetElapsedTime(_since) >= pollInterval)
            (_since, _askers) = (time.GetTimestamp(), 0);
        return ++_askers > AskThemselves && _newest is { } newest && (!newest.IsCompleted || IsGood(newest)) ? newest : _newest = ask();

        bool IsGood(Task<Outcome<T>> answer) =>
            answer.IsCompletedSuccessfully && answer.Result.Is(out var value, out _) && isOutdated?.Invoke(value) is not true;
    }

    /// <summary>The next order asks itself.</summary>
    public void Forget() => _newest = null;
}
