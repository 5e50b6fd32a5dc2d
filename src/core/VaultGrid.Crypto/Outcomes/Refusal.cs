namespace VaultGrid;

/// <summary>Why something was not done: an expected answer, never an exception. Carries no secret, so it may be logged and shown.</summary>
/// <param name="Code">The stable code that callers decide by.</param>
/// <param name="Detail">One lower-case sentence for people: what was wrong, where, and what to do. Nothing decides by it.</param>
public sealed record Refusal(RefusalCode Code, string Detail)
{
    /// <summary>The cluster's number, if a silo refused because that cluster is another site's. REST answers don't carry it.</summary>
    public uint? ForeignCluster { get; init; }

    /// <summary>Compares code and sentence, so that a refusal is the same through every door.</summary>
    public bool Equals(Refusal? other) => other is not null && Code == other.Code && Detail == other.Detail;

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Code, Detail);

    /// <inheritdoc/>
    public override string ToString() => $"{Code.Name()}: {Detail}";
}
