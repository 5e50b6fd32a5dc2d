namespace VaultGrid.Grains.SharedKeys;

/// <summary>The list of shared keys.</summary>
internal sealed class SharedKeyListGrain([Kept("shared-keys")] Kept<SharedKeyListState> kept) : Grain, ISharedKeyListGrain
{
    private static readonly Comparer<SharedKeyEntry> ByName = Comparer<SharedKeyEntry>.Create(
        (one, other) =>
            string.CompareOrdinal(one.KeyId.ToString(), other.KeyId.ToString()) is not 0 and var order
                ? order
                : string.CompareOrdinal(one.Key.ToString(), other.Key.ToString())
    );

    public Task AddAsync(SharedKeyEntry entry, CancellationToken cancellationToken) =>
        kept.WriteAsync(
            state =>
                state.Keys.BinarySearch(entry, ByName) is < 0 and var place
                    ? state with
                    {
                        Keys = state.Keys.Insert(~place, entry),
                    }
                    : state,
            cancellationToken
        );

    public Task<SharedKeyEntries> ListAsync(string? after, KeyId? name, int limit, CancellationToken cancellationToken)
    {
        IEnumerable<SharedKeyEntry> keys = kept.State.Keys;
        if (after is not null)
            keys = keys.SkipWhile(key => key.Key.ToString() != after).Skip(1);
        if (name is { } wanted)
            keys = keys.Where(key => key.KeyId == wanted);
        var rest = keys.Take(limit + 1).ToList();
        return Task.FromResult(new SharedKeyEntries([.. rest.Take(limit)], rest.Count > limit));
    }
}

/// <summary>What the list remembers.</summary>
[GenerateSerializer, Alias("vg.shared-list.state.v1")]
internal sealed record SharedKeyListState
{
    /// <summary>The keys, by name.</summary>
    [Id(0)]
    public ImmutableArray<SharedKeyEntry> Keys { get; init; } = [];
}
