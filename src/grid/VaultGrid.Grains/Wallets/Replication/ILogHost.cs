using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Wallets;

/// <summary>The replicated log's storage and transport: the database and the nodes.</summary>
internal interface ILogHost
{
    /// <summary>The account's definition (name, chain, address, key) as the database has it.</summary>
    WalletAccount Origin { get; }

    /// <summary>All nodes of this site. Any of them may have a copy of the ledger.</summary>
    Task<ImmutableArray<NodeId>> NodesAsync();

    /// <summary>The nodes that should hold the ledger now, according to the enclaves' records.</summary>
    Task<ImmutableArray<NodeId>> HoldersAsync();

    /// <summary>Appends records if the node's log ends at the position. Otherwise returns the records after the position.</summary>
    Task<Outcome<LedgerPage>> AppendAsync(NodeId node, LedgerPosition at, IReadOnlyList<ReadOnlyMemory<byte>> records);

    /// <summary>The database's entries of one term, from an index on.</summary>
    Task<IReadOnlyList<LedgerRecord>> ListAsync(NotePlace from, int limit);

    /// <summary>Saves the replica in the account's database row. False if the row has changed, which makes the replica obsolete.</summary>
    Task<bool> SaveAsync(LedgerReplica replica);
}
