namespace VaultGrid.Grains;

/// <summary>Blocks that a watcher has not read, or not whole. It tries them again by itself.</summary>
/// <param name="From">The first.</param>
/// <param name="Through">The last.</param>
/// <param name="Cause">What they lack.</param>
/// <param name="Detail">Why, in words.</param>
[GenerateSerializer, Immutable, Alias("vg.deposits.unread.v1")]
public sealed record UnreadBlocks(
    [property: Id(0)] ulong From,
    [property: Id(1)] ulong Through,
    [property: Id(2)] UnreadCause Cause,
    [property: Id(3)] string Detail
)
{
    /// <summary>The first few transactions that lack it, where others of their blocks don't.</summary>
    [Id(4)]
    public ImmutableArray<UnreadTransaction> Transactions { get; init; } = [];

    /// <summary>The account whose rescan left them. Its addresses count there also from before they were watched.</summary>
    [Id(5)]
    public string? Account { get; init; }

    /// <summary>When the tries began to fail.</summary>
    [Id(6)]
    public DateTimeOffset? Since { get; init; }

    /// <summary>When the last one failed.</summary>
    [Id(7)]
    public DateTimeOffset? Tried { get; init; }

    /// <summary>Where the next try begins, going back; null for the last block.</summary>
    [Id(8)]
    public ulong? Next { get; init; }

    /// <summary>True once they have failed for longer than a hiccup lasts. People are told then.</summary>
    [Id(9)]
    public bool IsOverdue { get; init; }

    /// <summary>True where the chain doesn't count as read beyond them. A part that the nodes keep lacking holds nothing up.</summary>
    public bool IsAwaited() => Account is null && (Cause == UnreadCause.Blocks || !IsOverdue);

    /// <summary>True where a block is one of them.</summary>
    public bool Has(ulong block) => From <= block && block <= Through;
}

/// <summary>A transaction of which something could not be read.</summary>
[GenerateSerializer, Immutable, Alias("vg.deposits.unread-transaction.v1")]
public sealed record UnreadTransaction([property: Id(0)] ulong Block, [property: Id(1)] string Hash);

/// <summary>What blocks lack, from most to least.</summary>
[GenerateSerializer, Alias("vg.deposits.unread-cause.v1")]
public enum UnreadCause
{
    /// <summary>Everything: they were passed over to reach the head, or the nodes didn't give them.</summary>
    Blocks = 0,

    /// <summary>Transactions that their headers stand for.</summary>
    Transactions = 1,

    /// <summary>Receipts.</summary>
    Receipts = 2,

    /// <summary>Traces.</summary>
    Traces = 3,

    /// <summary>Balances that show the coin which they pay.</summary>
    Balances = 4,
}
