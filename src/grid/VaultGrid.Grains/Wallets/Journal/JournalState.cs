namespace VaultGrid.Grains.Wallets;

/// <summary>What the journal's grain keeps.</summary>
[GenerateSerializer, Alias("vg.state.wallet-journal.v1")]
internal sealed record JournalState
{
    /// <summary>When the database was found to have gone back; null unless the wallet is held for that.</summary>
    [Id(0)]
    public DateTimeOffset? Noticed { get; init; }

    /// <summary>Where the forgotten notes begin in the merged logs.</summary>
    [Id(1)]
    public ImmutableArray<LogPlace> From { get; init; } = [];

    /// <summary>The clusters with too many new nodes to have all notes. They hold the wallet once it has an account.</summary>
    [Id(2)]
    public ImmutableArray<ClusterId> Lost { get; init; } = [];

    /// <summary>The nodes that an operator has accepted to do without, until they answer again.</summary>
    [Id(3)]
    public ImmutableArray<NodeId> Absent { get; init; } = [];

    /// <summary>The rescans that a repair has found needed, and that have not begun.</summary>
    [Id(4)]
    public ImmutableArray<DueRescan> Rescans { get; init; } = [];

    /// <summary>Drawn anew with each write, so that no earlier state of the database has it.</summary>
    [Id(5)]
    public Guid Mark { get; init; }

    /// <summary>Counts the notes of these clusters as lost.</summary>
    public JournalState WithLost(IEnumerable<ClusterId> clusters) => this with { Lost = [.. Lost.Union(clusters)] };

    /// <summary>Merged logs only grow, so a cluster's first place stands.</summary>
    public JournalState With(LogPlace place) =>
        From.Any(known => known.Cluster == place.Cluster) ? this : this with { From = From.Add(place) };

    /// <summary>What callers and the alarm say while it is held.</summary>
    public string WhyHeld()
    {
        var cause = this is { From: [], Lost: [var cluster, ..] }
            ? $"most nodes of cluster {cluster} are new or were down: the logs can't tell which paid ids the database lacks"
            : "its database went back: enclaves have noted what it lacks";
        return $"the wallet stands still, since {cause}; an operator runs 'vaultgrid wallet repair'";
    }
}

/// <summary>A position in a cluster's merged log.</summary>
[GenerateSerializer, Immutable, Alias("vg.state.log-place.v1")]
internal sealed record LogPlace([property: Id(0)] ClusterId Cluster, [property: Id(1)] ulong Position);

/// <summary>An account has an address whose first blocks the watcher has passed without it.</summary>
[GenerateSerializer, Immutable, Alias("vg.state.due-rescan.v1")]
internal sealed record DueRescan([property: Id(0)] string Account, [property: Id(1)] ulong From);
