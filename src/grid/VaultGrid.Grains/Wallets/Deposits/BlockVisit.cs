namespace VaultGrid.Grains.Wallets;

/// <summary>Why a block is read, which decides whose addresses count in it and what its balances may settle.</summary>
/// <param name="Tip">The watcher's tip when the reading began.</param>
/// <param name="Epoch">The watcher's count of changes that void what was read before them.</param>
internal sealed record BlockVisit(ChainBlock Tip, long Epoch)
{
    /// <summary>True for the block after the tip, of which nothing is recorded yet.</summary>
    public bool IsAtHead { get; init; }

    /// <summary>The block, where it is read because it is listed as unread. Once it is given up, the reading is void.</summary>
    public ulong? Listed { get; init; }

    /// <summary>The account that rescans. Its addresses count also from before they were watched.</summary>
    public string? Account { get; init; }

    /// <summary>True where the nodes have had their time to give the block as its balances show it.</summary>
    public bool IsOverdue { get; init; }

    /// <summary>True where no other reading up to the tip is still awaited.</summary>
    public bool IsRestRead { get; init; }

    /// <summary>True where whole transactions up to the tip are unread, overdue or not.</summary>
    public bool MayLackSpends { get; init; }

    /// <summary>The addresses that a reconciliation has found to hold more coin than their books.</summary>
    public IReadOnlyCollection<string> Named { get; init; } = [];

    /// <summary>A block on the chain's own list may have replaced one that a customer's address was given out behind.</summary>
    public bool Counts(WatchedAddress address, ulong block) =>
        IsAtHead || address.FirstBlock <= block || (Account is null ? address.Reference is not null : address.Account == Account);
}

/// <summary>What is to be recorded of a block.</summary>
/// <param name="Movements">Those that are certain.</param>
/// <param name="Unread">What is left to read; null where nothing is.</param>
/// <param name="Differences">Where balances keep contradicting it.</param>
internal sealed record BlockFindings(List<Movement> Movements, UnreadBlocks? Unread, IReadOnlyList<BalanceDifference> Differences);

/// <summary>An address of an account has gained more or less than a block is said to pay it.</summary>
internal sealed record BalanceDifference(string Account, string Detail);
