namespace VaultGrid.Grains.Wallets;

/// <summary>When unread blocks are tried again, and when they are overdue. Pure.</summary>
/// <param name="Poll">The chain's poll interval.</param>
internal readonly record struct RetryTimes(TimeSpan Poll)
{
    // A part must be settled by balances while the nodes still have its state. Whole blocks fail in every outage, and can wait.
    private const int PollsForPart = 5,
        PollsForBlocks = 150;

    /// <summary>The pause grows with the time for which the tries have failed, up to that after which whole blocks are overdue.</summary>
    public bool IsDue(UnreadBlocks entry, DateTimeOffset now) =>
        entry is not { Since: { } since, Tried: { } tried }
        || now < tried
        || now - tried >= Poll * Math.Clamp((tried - since) / Poll / 4, 0.5, PollsForBlocks);

    public bool IsOverdue(UnreadBlocks entry, DateTimeOffset now) =>
        entry.IsOverdue || now - entry.Since >= Poll * (entry.Cause == UnreadCause.Blocks ? PollsForBlocks : PollsForPart);
}
