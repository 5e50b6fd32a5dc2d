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

    /// <summary>The block through which the chain was read without a gap. Newer ones may be read too.</summary>
    public long? Block { get; init; }

    /// <summary>The newest of those that is final. Its deposits and all before are, unless they are held or withheld.</summary>
    public long? FinalBlock { get; init; }

    /// <summary>The nodes' newest block at the last look.</summary>
    public long? Head { get; init; }

    /// <summary>The next block of the account's rescan, while one is under way.</summary>
    public long? RescanAt { get; init; }

    /// <summary>Its last block.</summary>
    public long? RescanThrough { get; init; }

    /// <summary>What the watcher has still to read of the chain, in order. Left out where there is nothing.</summary>
    public IReadOnlyList<UnreadStatus>? Unread { get; init; }

    /// <summary>The first of those blocks that is overdue. From there on, deposits may be missing.</summary>
    public long? UntracedFrom { get; init; }

    /// <summary>The last such block.</summary>
    public long? UntracedThrough { get; init; }

    /// <summary>What holds the watcher up. It goes on by itself when the cause is gone.</summary>
    public string? Problem { get; init; }

    /// <summary>Set when the chain has lost a final block. Nothing is credited until <see cref="IWallet.ResumeWatchAsync"/>.</summary>
    public string? Alarm { get; init; }

    /// <summary>True where the account only claims its address: its deposits are listed, and have no events. Left out otherwise.</summary>
    public bool? IsOnlyClaimed { get; init; }

    /// <summary>What is wrong with the chain's settings, though the watcher goes on.</summary>
    public string? Warning { get; init; }

    /// <summary>The final deposits that screening keeps from the account's sweeps. Left out where there are none.</summary>
    public IReadOnlyList<HeldAmount>? LeftOut { get; init; }
}

/// <summary>The deposits of one asset that are in one state.</summary>
public sealed record HeldAmount
{
    /// <summary>It is <c>held</c>, <c>blocked</c> or <c>frozen</c>.</summary>
    public required string State { get; init; }

    /// <summary>The symbol of their asset.</summary>
    public required string Asset { get; init; }

    /// <summary>Their sum, in whole units.</summary>
    public required string Amount { get; init; }

    /// <summary>How many they are.</summary>
    public required long Deposits { get; init; }
}

/// <summary>Blocks that a watcher has not read, or not whole. It tries them again by itself.</summary>
public sealed record UnreadStatus
{
    /// <summary>The first.</summary>
    public required long From { get; init; }

    /// <summary>The last.</summary>
    public required long Through { get; init; }

    /// <summary>Whole <c>blocks</c>, or their <c>transactions</c>, <c>receipts</c>, <c>traces</c> or <c>balances</c>.</summary>
    public required string Lacks { get; init; }

    /// <summary>The hashes of the first few transactions that lack it, where others of their blocks don't.</summary>
    public required IReadOnlyList<string> Transactions { get; init; }

    /// <summary>Why, for people.</summary>
    public required string Detail { get; init; }

    /// <summary>When the tries began to fail.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>True once they have failed for longer than a hiccup lasts.</summary>
    public required bool IsOverdue { get; init; }
}

/// <summary>Has an account watched.</summary>
public sealed record WatchOrder
{
    /// <summary>Also reads the blocks from this height on again. Deposits that are known stay as they are.</summary>
    public long? RescanFrom { get; init; }
}

/// <summary>Has a watcher stop trying blocks.</summary>
public sealed record GiveUpOrder
{
    /// <summary>The height of the last one.</summary>
    public required long Through { get; init; }
}
