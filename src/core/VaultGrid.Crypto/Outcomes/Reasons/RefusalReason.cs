using System.Text.Json.Serialization;

namespace VaultGrid;

/// <summary>Why a call is refused or a payment waits, for programs. Every fact beside name and remedy is optional.</summary>
/// <param name="Name">The stable name, such as <c>total-exhausted</c>. Later releases add names; for those, go by the remedy.</param>
/// <param name="Remedy">What ends the reason: <c>retry</c>, <c>time</c>, <c>person</c> or <c>nothing</c>.</param>
[method: JsonConstructor]
public sealed record RefusalReason(string Name, string Remedy)
{
    /// <summary>A reason with the name and the remedy from its row in <see cref="ReasonKinds"/>.</summary>
    public RefusalReason(ReasonKind kind)
        : this(kind.Name(), kind.Remedy()) { }

    /// <summary>The kind with this name; null for a name from a later release.</summary>
    [JsonIgnore]
    public ReasonKind? Kind => ReasonKinds.Find(Name);

    /// <summary>When the delay ends, or the total has enough room.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>The total that lacks room.</summary>
    public TotalShortage? Total { get; init; }

    /// <summary>The screeners whose verdicts are awaited.</summary>
    public IReadOnlyList<string>? Screeners { get; init; }

    /// <summary>The hash of the transaction that may have paid the order.</summary>
    public string? Transaction { get; init; }

    /// <summary>The id of the payment that must go first.</summary>
    public string? Payment { get; init; }

    /// <summary>The lower nonce that must be used first.</summary>
    public long? Nonce { get; init; }

    /// <summary>The id of the payout for which a batch is refused.</summary>
    public string? Payout { get; init; }

    /// <summary>The code with which the caller's certificate was refused, such as <c>certificate.revoked</c>.</summary>
    public string? Cause { get; init; }

    /// <summary>The refusal's sentence for callers who may not see the <see cref="Total"/>. REST answers don't carry it.</summary>
    [JsonIgnore]
    public string? RedactedDetail { get; init; }

    /// <summary>A reason without facts.</summary>
    public static implicit operator RefusalReason(ReasonKind kind) => new(kind);

    /// <summary>Compares all that a REST answer carries, and the screeners by their names.</summary>
    public bool Equals(RefusalReason? other) =>
        other is not null
        && (Name, Remedy, Until, Total) == (other.Name, other.Remedy, other.Until, other.Total)
        && (Transaction, Payment, Nonce, Payout, Cause) == (other.Transaction, other.Payment, other.Nonce, other.Payout, other.Cause)
        && (Screeners ?? []).SequenceEqual(other.Screeners ?? []);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Name, Until, Total);
}
