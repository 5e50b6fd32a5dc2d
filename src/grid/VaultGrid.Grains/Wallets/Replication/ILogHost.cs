using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Wallets;

/// <summary>The database and the nodes, as one ledger's log uses them.</summary>
internal interface ILogHost
{
    /// <summary>What the database says that the account is.</summary>
    WalletAccount Origin { get; }

    /// <summary>The nodes at which a file of the ledger may lie.</summary>
    Task<ImmutableArray<NodeId>> NodesAsync();

    /// <summary>The nodes that are to hold it, by the enclaves' records.</summary>
    Task<ImmutableArray<NodeId>> HoldersAsync();

    Task<Outcome<LedgerPage>> AppendAsync(NodeId node, LedgerPosition at, IReadOnlyList<ReadOnlyMemory<byte>> records);

    /// <summary>Stored notes of one term, from a number on.</summary>
    Task<IReadOnlyList<LedgerRecord>> ListAsync(NotePlace from, int limit);

    /// <summary>Commits a draft now. False where it is thrown away.</summary>
    Task<bool> SaveAsync(LedgerReplica draft);
}
