namespace VaultGrid.Grains.Wallets;

/// <summary>What the journal's grain keeps.</summary>
[GenerateSerializer, Alias("vg.state.wallet-journal.v1")]
internal sealed record JournalState
{
    /// <summary>When the database was found to have gone back.</summary>
    [Id(0)]
    public DateTimeOffset? Noticed { get; init; }

    /// <summary>Where the forgotten notes begin in the merged logs.</summary>
    [Id(1)]
    public ImmutableArray<LogPlace> From { get; init; } = [];

    /// <summary>The nodes whose logs have a gap that was found before. It lasts, and holds the wallet only once.</summary>
    [Id(2)]
    public ImmutableArray<NodeId> Pruned { get; init; } = [];

    /// <summary>The clusters whose nodes are all new, so that their notes are lost.</summary>
    [Id(3)]
    public ImmutableArray<ClusterId> Lost { get; init; } = [];

    /// <summary>Merged logs only grow, so a cluster's first place stands.</summary>
    public JournalState With(LogPlace place) =>
        From.Any(known => known.Cluster == place.Cluster) ? this : this with { From = From.Add(place) };
}

/// <summary>A position in a cluster's merged log.</summary>
[GenerateSerializer, Immutable, Alias("vg.state.log-place.v1")]
internal sealed record LogPlace([property: Id(0)] ClusterId Cluster, [property: Id(1)] ulong Position);
