namespace VaultGrid.Grains.SharedKeys;

/// <summary>What a ceremony grain remembers: enough to go on after a silo's death. Messages are asked for again.</summary>
[GenerateSerializer, Alias("vg.ceremony.state.v1")]
internal sealed record CeremonyState
{
    /// <summary>What is to be done.</summary>
    [Id(0)]
    public CeremonyOrder? Order { get; init; }

    /// <summary>The plan that enclaves were given, in their encoding.</summary>
    [Id(1)]
    public ReadOnlyMemory<byte> Plan { get; init; }

    /// <summary>What new holders are brought beside it.</summary>
    [Id(2)]
    public ReadOnlyMemory<byte> Document { get; init; }

    /// <summary>How far it has come.</summary>
    [Id(3)]
    public CeremonyReport? Report { get; init; }

    /// <summary>Nodes that failed in earlier plans of the same ceremony, the latest last: a repair goes on with other helpers.</summary>
    [Id(4)]
    public ImmutableArray<NodeId> Avoid { get; init; } = [];

    /// <summary>What was proposed to the members; null for nothing.</summary>
    [Id(5)]
    public ProposedDealers? Proposed { get; init; }
}
