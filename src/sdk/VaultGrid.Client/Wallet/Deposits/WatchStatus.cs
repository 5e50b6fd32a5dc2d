namespace VaultGrid.Client;

/// <summary>Whether an account's deposits are recorded, and how far its chain's watcher has come. Numbers are heights of blocks.</summary>
public sealed record WatchStatus
{
    /// <summary>The account.</summary>
    public required string Account { get; init; }

    /// <summary>Its chain.</summary>
    public required string Chain { get; init; }

    /// <summary>False until the account has given out an address, or <see cref="IWallet.WatchAsync"/> was called.</summary>
    public required bool IsWatched { get; init; }

    /// <summary>The block from which the account is watched.</summary>
    public long? FirstBlock { get; init; }

    /// <summary>The newest block that was read.</summary>
    public long? Block { get; init; }

    /// <summary>The newest of those that is final.</summary>
    public long? FinalBlock { get; init; }

    /// <summary>The nodes' newest block at the last look.</summary>
    public long? Head { get; init; }

    /// <summary>The next block of a rescan that is under way.</summary>
    public long? RescanAt { get; init; }

    /// <summary>The first block that was read without traces. From there on, coin that contracts paid may be missing.</summary>
    public long? UntracedFrom { get; init; }

    /// <summary>The last such block.</summary>
    public long? UntracedThrough { get; init; }

    /// <summary>What holds the watcher up. It goes on by itself when the cause is gone.</summary>
    public string? Problem { get; init; }

    /// <summary>Set when the chain has lost a final block. Nothing is credited until <see cref="IWallet.ResumeWatchAsync"/>.</summary>
    public string? Alarm { get; init; }

    /// <summary>True where the account only claims its address: its deposits are listed, and have no events. Left out otherwise.</summary>
    public bool? IsOnlyClaimed { get; init; }
}

/// <summary>Has an account watched.</summary>
public sealed record WatchOrder
{
    /// <summary>Also reads the blocks from this height on again. Deposits that are known stay as they are.</summary>
    public long? RescanFrom { get; init; }
}
