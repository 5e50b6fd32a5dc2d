using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.Custodies;

/// <summary>What came of having a request carried out once.</summary>
/// <param name="Outcome">Done, or why not.</param>
/// <param name="Parts">How far each cluster has come, where each does a part of its own.</param>
/// <param name="Session">The session that was held for it, if one was.</param>
internal sealed record Attempt(Outcome<Carried> Outcome, ImmutableArray<ClusterPart> Parts, Hash256? Session = null)
{
    /// <summary>The ceremony that was held for it, if one was.</summary>
    public Hash256? Ceremony { get; init; }

    /// <summary>The signatures that a document has so far, where it takes more of them.</summary>
    public ImmutableArray<PartSignatureReport> Signatures { get; init; } = [];
}
