namespace VaultGrid.Grains.Custodies;

/// <summary>The signature of one part of a document.</summary>
internal sealed record SignedPart(
    NodeId Node,
    ReadOnlyMemory<byte> PublicKey,
    ReadOnlyMemory<byte> Bytes,
    SignatureReport? Signature,
    ImmutableArray<BlameReport> Blamed
);

/// <summary>What came of asking for one part, and the session that has a journal of it, if any.</summary>
internal sealed record PartAttempt(Outcome<SignedPart> Outcome, Hash256? Session);
