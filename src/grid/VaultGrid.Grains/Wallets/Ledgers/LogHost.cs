using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Enclaves;

namespace VaultGrid.Grains.Wallets;

/// <summary>Gives an account's replicated log access to the database and to this site's enclaves.</summary>
internal sealed class LogHost(IGrainFactory grains, IWalletStore store, LedgerHolders holders, AccountState row) : ILogHost
{
    private readonly string _name = row.Account.LedgerName();

    public WalletAccount Origin => row.Account.Origin();

    public async Task<ImmutableArray<NodeId>> NodesAsync() => (await grains.AttachedAsync()).Nodes;

    public Task<ImmutableArray<NodeId>> HoldersAsync() => holders.OrVotersAsync(row.Account);

    public Task<Outcome<LedgerPage>> AppendAsync(NodeId node, LedgerPosition at, IReadOnlyList<ReadOnlyMemory<byte>> records) =>
        grains.Enclave(node).AskAsync(new AppendLedgerCall(_name, at, records), CancellationToken.None);

    public Task<IReadOnlyList<LedgerRecord>> ListAsync(NotePlace from, int limit) => store.ListRecordsAsync(row.Account.Name, from, limit);

    public Task<bool> SaveAsync(LedgerReplica replica) => row.SaveReplicaAsync(replica);
}
