namespace VaultGrid.Grains.Approvals;

/// <summary>A request that was carried out.</summary>
/// <param name="Node">
/// The node that did; the last participant of a session, the first cluster's node where each cluster did its part.
/// </param>
/// <param name="Signature">The signature, where it asked for one.</param>
/// <param name="Key">The key that it made or changed.</param>
internal sealed record Carried(NodeId Node, SignatureReport? Signature, Hash256? Key)
{
    /// <summary>The signature of a shared key, where it asked for one.</summary>
    public MessageSignatureReport? Message { get; init; }

    /// <summary>The holders of a shared key that failed their part, unless <see cref="Message"/> has them.</summary>
    public ImmutableArray<BlameReport> Blamed { get; init; } = [];

    /// <summary>The ceremony that did it, where one did.</summary>
    public Hash256? Ceremony { get; init; }

    /// <summary>The signatures of a document, where it asked for them.</summary>
    public ImmutableArray<PartSignatureReport> Signatures { get; init; } = [];
}
