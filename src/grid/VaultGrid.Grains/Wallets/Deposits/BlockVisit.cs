namespace VaultGrid.Grains.Wallets;

/// <summary>Why a block is read, which decides whose addresses count in it and what its balances may settle.</summary>
/// <param name="Tip">The watcher's tip when the reading began.</param>
/// <param name="Epoch">The watcher's count of changes that void what was read before them.</param>
internal sealed record BlockVisit(ChainBlock Tip, long Epoch)
{
    /// <summary>True for the block after the tip, of which nothing is recorded yet.</summary>
    public bool IsAtHead { get; init; }

    /// <summary>The account that rescans. Its addresses count also from before they were watched.</summary>
    public string? Account { get; init; }

    /// <summary>True where the nodes have had their time to give the block as its balances show it.</summary>
    public bool IsOverdue { get; init; }

    /// <summary>True where no transaction up to the tip is unread, so that all is known which addresses have spent.</summary>
    public bool KnowsSpends { get; init; }

    /// <summary>The addresses that a reconciliation has found to hold more coin than their books.</summary>
    public IReadOnlyCollection<string> Named { get; init; } = [];

    public bool Counts(WatchedAddress address, ulong block) => IsAtHead || address.Account == Account || address.FirstBlock <= block;
}

/// <summary>What is to be recorded of a block.</summary>
/// <param name="Movements">Those that are certain.</param>
/// <param name="Unread">What is left to read; null where nothing is.</param>
/// <param name="Differences">Where balances have had the last word against it.</param>
internal sealed record BlockFindings(List<Movement> Movements, UnreadBlocks? Unread, IReadOnlyList<BalanceDifference> Differences);

/// <summary>An address of an account has gained more or less than a block is said to pay it.</summary>
internal sealed record BalanceDifference(string Account, string Detail);
