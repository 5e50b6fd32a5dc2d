namespace VaultGrid.Grains.Rights;

/// <summary>The rights in force, and how they came to be.</summary>
[GenerateSerializer, Alias("vg.rights.state.v1")]
internal sealed record RightsState
{
    /// <summary>Whether the grid is older than rights and has approved none; null until the grid is first asked.</summary>
    [Id(0)]
    public bool? IsOpen { get; init; }

    /// <summary>The document; empty for none.</summary>
    [Id(1)]
    public ReadOnlyMemory<byte> Document { get; init; }

    /// <summary>The hash of the request that brought it; null where nobody approved it.</summary>
    [Id(2)]
    public Hash256? Request { get; init; }

    /// <summary>What that request was answered.</summary>
    [Id(3)]
    public PerformedApproved? Performed { get; init; }
}
