namespace VaultGrid.Grains.Totals;

/// <summary>
/// Keeps a shared key's sessions and its pooling apart. Otherwise one signer could give the last room to one payment and the other to
/// another, and neither would be signed. Payments that are short at the same time share one pooling. Used on the turns of one activation.
/// </summary>
internal sealed class PoolingLock
{
    private const ConfigureAwaitOptions Quietly = ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing;

    private readonly List<Task> _sessions = [];
    private Task _pooling = Task.CompletedTask;

    /// <summary>The payments that signers have refused and that still ask for room, the oldest first.</summary>
    public List<Shortage> Waiting { get; } = [];

    /// <summary>Runs a session beside other sessions.</summary>
    public async Task SignAsync(Func<Task> session)
    {
        while (!_pooling.IsCompleted)
            await _pooling.ConfigureAwait(Quietly);
        _sessions.RemoveAll(other => other.IsCompleted);
        _sessions.Add(session());
        await _sessions[^1];
    }

    /// <summary>Runs a pooling alone.</summary>
    public async Task PoolAsync(Func<Task> pooling)
    {
        while (!_pooling.IsCompleted)
            await _pooling.ConfigureAwait(Quietly);
        _pooling = AfterSessionsAsync(pooling);
        await _pooling;
    }

    private async Task AfterSessionsAsync(Func<Task> pooling)
    {
        await Task.WhenAll(_sessions).ConfigureAwait(Quietly);
        await pooling();
    }
}
