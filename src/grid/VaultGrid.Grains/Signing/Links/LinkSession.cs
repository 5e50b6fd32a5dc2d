namespace VaultGrid.Grains.Signing;

/// <summary>The session that makes one link, and afterwards the coordinator's belief that both holders have it.</summary>
internal sealed class LinkSession
{
    private bool _isMissed;

    /// <summary>Begins. No caller's deadline applies, since others may wait for it too; each step has its timeout.</summary>
    public LinkSession(SessionDrive drive, CancellationToken stopping) => (Drive, Made) = (drive, MakeAsync(drive, stopping));

    /// <summary>Takes the link for made, until a try misses it.</summary>
    public LinkSession(SessionDrive unused) => (Drive, Made, IsAssumed) = (unused, Task.CompletedTask, true);

    /// <summary>True where this coordinator made no link, and relies on another's.</summary>
    public bool IsAssumed { get; }

    /// <summary>Has the pair, and the failures once <see cref="Made"/> has ended.</summary>
    public SessionDrive Drive { get; }

    /// <summary>Ends when the session has, with or without a link.</summary>
    public Task Made { get; }

    /// <summary>True where the pair needs another session.</summary>
    public bool IsLost => _isMissed || (Made.IsCompleted && (Drive.HasFailed || !Made.IsCompletedSuccessfully));

    /// <summary>Notes that a holder lacks the link: its enclave has restarted, or has burnt or evicted it.</summary>
    public void Miss() => _isMissed = true;

    private static async Task MakeAsync(SessionDrive drive, CancellationToken stopping)
    {
        _ = await drive.PrepareAsync(stopping);

        // Enclaves keep a link apart from its session, which they would remember for an hour.
        if (!stopping.IsCancellationRequested)
            drive.Abandon();
    }
}
