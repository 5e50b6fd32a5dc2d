namespace VaultGrid.Chain;

/// <summary>How far a transaction has come. A reorganisation can take it back from any stage but <see cref="Final"/>.</summary>
public enum TransactionStage
{
    /// <summary>No quorum of nodes has it: send it again.</summary>
    Unknown,

    /// <summary>It waits in the nodes' pools.</summary>
    Pending,

    /// <summary>It is in a block of the chain.</summary>
    Included,

    /// <summary>Its block is final.</summary>
    Final,

    /// <summary>Bitcoin: another transaction in a block has spent one of its inputs.</summary>
    Conflicted,
}
