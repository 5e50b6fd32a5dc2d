namespace VaultGrid.Client;

/// <summary>What your own blockchain node says of an event.</summary>
/// <param name="Kind">Book the event only where this is <see cref="VerdictKind.Confirmed"/>.</param>
/// <param name="Reason">Why, for people.</param>
public sealed record Verdict(VerdictKind Kind, string Reason)
{
    /// <summary>
    /// The chain's transfers that a confirmed event accounts for. Store them with its booking, under a unique index: the grid chooses ids,
    /// and could tell one transfer under two. Both SDKs spell them alike.
    /// </summary>
    public IReadOnlyList<string> Transfers { get; init; } = [];

    internal static Verdict Confirmed(string reason, params IReadOnlyList<string> transfers) =>
        new(VerdictKind.Confirmed, reason) { Transfers = transfers };

    internal static Verdict Contradicted(string reason) => new(VerdictKind.Contradicted, reason);

    internal static Verdict Pending(string reason) => new(VerdictKind.Pending, reason);

    internal static Verdict Unprovable(string reason) => new(VerdictKind.Unprovable, reason);
}

/// <summary>The kinds of a <see cref="Verdict"/>.</summary>
public enum VerdictKind
{
    /// <summary>The block isn't final at your node, or the node fails. Ask again. An invented event can stay so for ever.</summary>
    Pending,

    /// <summary>A final block bears the event out.</summary>
    Confirmed,

    /// <summary>The event differs from a final block or from your books. Book nothing, and have a person look.</summary>
    Contradicted,

    /// <summary>The chain shows neither: the event is the grid's word.</summary>
    Unprovable,
}
