namespace VaultGrid.Chain;

/// <summary>What no quorum gave of a block. The block's other transfers are certain all the same.</summary>
/// <param name="Part">What is missing.</param>
/// <param name="Transactions">The transactions that lack it; none where that isn't known, or is the same for all.</param>
/// <param name="Detail">The cause, in words.</param>
public sealed record UnreadPart(BlockPart Part, IReadOnlyList<string> Transactions, string Detail)
{
    /// <summary>True where asking the same nodes again can't help: they forbid the method, or the answer is too large.</summary>
    public bool IsLasting { get; init; }
}

/// <summary>The parts of a block, in the order in which they are read.</summary>
public enum BlockPart
{
    /// <summary>Its list of transactions, which must be the one that its header stands for.</summary>
    Transactions,

    /// <summary>Receipts. Without its receipt, nothing that a transaction moves is known.</summary>
    Receipts,

    /// <summary>Traces, which show the coin that contracts paid.</summary>
    Traces,
}
