namespace VaultGrid.Grains.Grid;

/// <summary>Each silo's enclaves by the silo's name.</summary>
[GenerateSerializer, Alias("vg.grid.state.v1")]
internal sealed record GridState
{
    [Id(0)]
    public ImmutableSortedDictionary<string, ImmutableArray<NodeId>> Silos { get; init; } =
        ImmutableSortedDictionary.Create<string, ImmutableArray<NodeId>>(StringComparer.Ordinal);
}
