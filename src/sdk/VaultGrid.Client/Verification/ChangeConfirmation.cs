namespace VaultGrid.Client;

/// <summary>The members that have signed that a change is in force on them, and those that haven't.</summary>
/// <param name="Confirmed">The members that signed it.</param>
/// <param name="Unconfirmed">The others. The old state may still count on each of them.</param>
public sealed record ChangeConfirmation(IReadOnlyList<NodeId> Confirmed, IReadOnlyList<UnconfirmedNode> Unconfirmed)
{
    /// <summary>Nodes whose devices a change of members removed. They are not asked: revoke their certificates.</summary>
    public IReadOnlyList<NodeId> Removed { get; init; } = [];

    /// <summary>Clusters that a confirmation of lists left out: they name no devices, and the pins have never seen them.</summary>
    public IReadOnlyList<ClusterId> Skipped { get; init; } = [];

    /// <summary>Clusters that a confirmation of lists left out because the pins know them as other sites'.</summary>
    public IReadOnlyList<ClusterId> Elsewhere { get; init; } = [];
}

/// <summary>A member that has not confirmed a change.</summary>
/// <param name="Node">The member.</param>
/// <param name="Reason">Why not: it is silent, or states something else.</param>
public sealed record UnconfirmedNode(NodeId Node, string Reason);
