namespace VaultGrid.Client.Grains;

/// <summary>Shared keys over the grains.</summary>
internal sealed class GrainSharedKeys(IGrainFactory grains) : ISharedKeyGrid
{
    private ISharedKeyBridgeGrain Door => grains.GetGrain<ISharedKeyBridgeGrain>(IGridGrain.Key);

    public async Task<Outcome<Page<SharedKeyStatus>>> ListAsync(SharedKeyQuery query, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(query);
        if (Paging.CheckLimit(query.Limit) is { } invalid)
            return invalid;
        if (query.After is { } after && !Hash256.TryParse(after, out _))
            return Paging.InvalidCursor;
        return await GrainDoor
            .AskAsync(() => Door.ListAsync(query.After, query.Name, query.Limit, cancellationToken), Mapping.ToPage)
            .ConfigureAwait(false);
    }

    public Task<Outcome<SharedKeyStatus>> GetAsync(Hash256 key, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.GetAsync(key, cancellationToken), Mapping.ToStatus);

    public Task<Outcome<SharedKeyEvidence>> GetEvidenceAsync(Hash256 key, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.GetEvidenceAsync(key, cancellationToken), Mapping.ToStatus);

    public Task<Outcome<MessageSignatureStatus>> SignAsync(Hash256 key, KeyCall call, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(call);
        var document = new CallDocument(new SignedCall(call.Body, call.Certificate, call.Signature), call.Parameters);
        return GrainDoor.AskAsync(() => Door.SignAsync(key, new SignMessage(document.ToBytes(), []), cancellationToken), Mapping.ToStatus);
    }

    public Task<Outcome<KeyEvaluations>> EvaluateAsync(Hash256 key, KeyCall call, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(call);
        var command = Mapping.ToCommand(call);
        return GrainDoor.AskAsync(() => Door.EvaluateAsync(key, command, cancellationToken), Mapping.ToStatus);
    }

    public Task<Outcome<KeyBackup>> BackupAsync(Hash256 key, BackupOrder order, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(order);
        return GrainDoor.AskAsync(() => Door.BackupAsync(key, Mapping.ToCommand(order), cancellationToken), Mapping.ToStatus);
    }

    public Task<Outcome<CeremonyStatus>> RefreshAsync(Hash256 key, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.RefreshAsync(key, cancellationToken), Mapping.ToStatus);

    public Task<Outcome<CeremonyStatus>> RepairAsync(Hash256 key, NodeId holder, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.RepairAsync(key, holder, cancellationToken), Mapping.ToStatus);

    public Task<Outcome<CeremonyStatus>> GetCeremonyAsync(Hash256 ceremony, CancellationToken cancellationToken) =>
        GrainDoor.AskAsync(() => Door.GetCeremonyAsync(ceremony, cancellationToken), Mapping.ToStatus);
}
