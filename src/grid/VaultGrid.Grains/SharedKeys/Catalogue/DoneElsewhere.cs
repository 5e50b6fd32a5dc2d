using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>Tells whether what a request asks for is in force: another site may have coordinated it.</summary>
internal sealed class DoneElsewhere(SharedKeyDesk desk, IGrainFactory grains)
{
    private const int Namesakes = 16;

    /// <summary>The key that the request made or changed; null where it hasn't.</summary>
    public async Task<Hash256?> FindAsync(Request request, Hash256 hash, CancellationToken cancellationToken)
    {
        if (request is ISharedKeyBirth creation)
            return await FindCreatedAsync(creation.KeyId, hash, cancellationToken);
        if (request.ExistingKey() is not { } key)
            return null;
        var grain = grains.GetGrain<ISharedKeyGrain>(key.ToString());
        if (request is DeleteKeyRequest)
            return (await grain.GetAsync(cancellationToken)).Value is { IsDeleted: true } ? key : null;
        if ((await grain.GetEvidenceAsync(cancellationToken)).Value is not { } known)
            return null;

        // A version doesn't name its request. Of two that ask for the same, either is done by it.
        var version = EnclaveDocuments.Certified(known.Certified.Span).Value.Version;
        var isDone = request switch
        {
            RefreshKeyRequest refresh => version.Previous == refresh.Replaces,
            ReshareKeyRequest reshare => version.Previous == reshare.Replaces && HasHolders(version, reshare),
            RestoreSharedKeyRequest restore => version.Ceremony == CeremonyPlan.OfRestore(restore, hash).Hash(),
            RepairShareRequest replace => FreshDevices
                .HoldersOf(version, known.Replacements)
                .Contains(new KeyHolder(replace.Node, replace.Device)),
            _ => false,
        };
        return isDone ? key : null;
    }

    private static bool HasHolders(KeyVersion version, ReshareKeyRequest request) =>
        version.Faulty == request.Holders.Faulty
        && version.Holders.Select(holder => holder.Node).SequenceEqual(request.Holders.Nodes)
        && request.Devices?.Keys.SequenceEqual(version.Holders.Select(holder => holder.Device)) is not false;

    private async Task<Hash256?> FindCreatedAsync(KeyId name, Hash256 request, CancellationToken cancellationToken)
    {
        await new KeyDiscovery(desk, grains).FindAllAsync(name, cancellationToken);
        var listed = await grains.GetGrain<ISharedKeyListGrain>(IGridGrain.Key).ListAsync(null, name, Namesakes, cancellationToken);
        foreach (var entry in listed.Keys)
        {
            var known = (await grains.GetGrain<ISharedKeyGrain>(entry.Key.ToString()).GetEvidenceAsync(cancellationToken)).Value;
            if (known is not null && Hash256.Sha256(EnclaveDocuments.Evidence(known.Evidence.Span).Value.Birth.Request.Span) == request)
                return entry.Key;
        }

        return null;
    }
}
