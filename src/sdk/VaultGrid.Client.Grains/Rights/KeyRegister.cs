namespace VaultGrid.Client.Grains;

/// <summary>Names and clusters of keys: requests and calls name a key by its hash, grants by its name.</summary>
internal sealed class KeyRegister(IGrainFactory grains, TimeProvider time)
{
    private const int Limit = 16_384;

    // A resharing takes a key to other clusters, and one that is unknown may just be arriving.
    private static readonly TimeSpan KnownFor = TimeSpan.FromSeconds(5),
        UnknownFor = TimeSpan.FromMilliseconds(500);

    private readonly RecentlyUsed<(Hash256 Key, ClusterId? Cluster), (Outcome<PlacedKey> Found, long At)> _known = new(Limit);

    /// <summary>A key that nodes share, wherever they are, or one of these clusters'; <c>key.unknown</c>.</summary>
    public async ValueTask<Outcome<PlacedKey>> FindAsync(Hash256 key, IEnumerable<ClusterId> clusters, CancellationToken cancellationToken)
    {
        var found = await FindInAsync(key, null, cancellationToken).ConfigureAwait(false);
        foreach (var cluster in clusters)
        {
            if (found.Refusal?.Code != RefusalCode.KeyUnknown)
                break;
            found = await FindInAsync(key, cluster, cancellationToken).ConfigureAwait(false);
        }

        return found;
    }

    private async ValueTask<Outcome<PlacedKey>> FindInAsync(Hash256 key, ClusterId? cluster, CancellationToken cancellationToken)
    {
        if (
            _known.TryFind((key, cluster), out var known)
            && time.GetElapsedTime(known.At) < (known.Found.Refusal is null ? KnownFor : UnknownFor)
        )
            return known.Found;
        var found = cluster is { } holder
            ? (await new GrainDoors(grains).FindKeyAsync(holder, key, cancellationToken).ConfigureAwait(false)).Then<PlacedKey>(status =>
                PlacedKey.Of(status)
            )
            : (await new GrainSharedKeys(grains).GetAsync(key, cancellationToken).ConfigureAwait(false)).Then<PlacedKey>(status =>
                PlacedKey.Of(status)
            );
        if (found.Refusal is { } refusal)
        {
            if (refusal.Code.IsRetriable())
                return found;
            found = new Refusal(RefusalCode.KeyUnknown, $"the grid has no key {key}");
        }

        _known.Set((key, cluster), (found, time.GetTimestamp()));
        return found;
    }
}

/// <summary>A key's name and the clusters that hold it.</summary>
internal sealed record PlacedKey(Hash256 Hash, KeyId Name, IReadOnlyList<ClusterId> Clusters)
{
    public static PlacedKey Of(KeyStatus key) => new(key.Key, key.KeyId, key.Threshold?.Clusters ?? [key.Cluster]);

    public static PlacedKey Of(SharedKeyStatus key) =>
        new(key.Key, key.KeyId, [.. key.Holders.Select(holder => holder.Node.Cluster).Distinct()]);

    /// <summary>A right in one of its clusters is a right on the key.</summary>
    public bool Allows(CallerRights rights, Right right) =>
        Clusters.Any(cluster => rights.Has(right, new RightsScope.OfKey(cluster, Name)));
}
