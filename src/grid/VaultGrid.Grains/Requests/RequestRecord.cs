namespace VaultGrid.Grains.Approvals;

/// <summary>All that is kept of a request: one row of the history.</summary>
public sealed record RequestRecord
{
    /// <summary>Of a request that was never filed.</summary>
    public static RequestRecord None { get; } = new();

    /// <summary>The request and where it stands; null before it is filed.</summary>
    public RequestReport? Report { get; init; }

    /// <summary>The approvals gathered, each as far as could be told a good one.</summary>
    public ImmutableArray<GivenApproval> Approvals { get; init; } = [];

    /// <summary>Whether the row that this was read from has further approvals, which count no more. Never stored.</summary>
    public bool HasLapsed { get; init; }

    /// <summary>The node that was about to carry it out: asked first after a crash, because it may have done so.</summary>
    public NodeId? Tried { get; init; }

    /// <summary>The version of the row that this was read from, and that alone it replaces; 0 where there was none.</summary>
    public long Version { get; init; }

    /// <summary>Whether that row is counted among its key's signatures.</summary>
    public bool IsCounted { get; init; }

    /// <summary>Whether that row is one of 0.1.0, which has the report for listings only: the request itself is in grain state.</summary>
    public bool IsListingOnly { get; init; }

    /// <summary>The types of the events to write with it. Empty once it is stored.</summary>
    public ImmutableArray<string> Events { get; init; } = [];
}
