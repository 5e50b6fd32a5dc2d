namespace VaultGrid.Client.Operations;

/// <summary>Sends each method of <see cref="ISharedKeyGrid"/> as its operation.</summary>
internal sealed class SharedKeyClient(IOperationTransport transport) : ISharedKeyGrid
{
    public GridSites Sites => transport.Sites;

    public Task<Outcome<Page<SharedKeyStatus>>> ListAsync(SharedKeyQuery query, CancellationToken cancellationToken) =>
        transport.SendAsync(SharedKeyOperations.ListSharedKeys, query, cancellationToken);

    public Task<Outcome<SharedKeyStatus>> GetAsync(Hash256 key, CancellationToken cancellationToken) =>
        transport.SendAsync(SharedKeyOperations.GetSharedKey, key, cancellationToken);

    public Task<Outcome<SharedKeyEvidence>> GetEvidenceAsync(Hash256 key, CancellationToken cancellationToken) =>
        transport.SendAsync(SharedKeyOperations.GetSharedKeyEvidence, key, cancellationToken);

    public Task<Outcome<MessageSignatureStatus>> SignAsync(Hash256 key, KeyCall call, CancellationToken cancellationToken) =>
        transport.SendAsync(SharedKeyOperations.SignMessage, (key, call), cancellationToken);

    public Task<Outcome<KeyEvaluations>> EvaluateAsync(Hash256 key, KeyCall call, CancellationToken cancellationToken) =>
        transport.SendAsync(SharedKeyOperations.EvaluateKey, (key, call), cancellationToken);

    public Task<Outcome<KeyBackup>> BackupAsync(Hash256 key, BackupOrder order, CancellationToken cancellationToken) =>
        transport.SendAsync(SharedKeyOperations.BackupSharedKey, (key, order), cancellationToken);

    public Task<Outcome<CeremonyStatus>> RefreshAsync(Hash256 key, CancellationToken cancellationToken) =>
        transport.SendAsync(SharedKeyOperations.RefreshSharedKey, key, cancellationToken);

    public Task<Outcome<CeremonyStatus>> RepairAsync(Hash256 key, NodeId holder, CancellationToken cancellationToken) =>
        transport.SendAsync(SharedKeyOperations.RepairShare, (key, holder), cancellationToken);

    public Task<Outcome<CeremonyStatus>> GetCeremonyAsync(Hash256 ceremony, CancellationToken cancellationToken) =>
        transport.SendAsync(SharedKeyOperations.GetCeremony, ceremony, cancellationToken);
}
