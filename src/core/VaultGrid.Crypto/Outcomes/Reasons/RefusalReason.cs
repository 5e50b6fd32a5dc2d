using System.Text.Json.Serialization;

namespace VaultGrid;

/// <summary>Why a call is refused or a payment waits, for programs. Every fact beside name and remedy is optional.</summary>
/// <param name="Name">The stable name, such as <c>total-exhausted</c>. Later releases add names; for those, go by the remedy.</param>
/// <param name="Remedy">What ends the reason: <c>retry</c>, <c>time</c>, <c>person</c> or <c>nothing</c>.</param>
[method: JsonConstructor]
public sealed record RefusalReason(string Name, string Remedy)
{
    /// <summary>A refusal reason with the name and the remedy from its row in <see cref="ReasonKinds"/>.</summary>
    public RefusalReason(ReasonKind kind)
        : this(kind.Name(), kind.Remedy()) { }

    /// <summary>The enum value for this refusal reason's name; null for a name that a later release has added.</summary>
    [JsonIgnore]
    public ReasonKind? Kind => ReasonKinds.Find(Name);

    /// <summary>When the policy's signing delay ends, or the spending limit allows the amount again.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>The spending limit that the amount would exceed.</summary>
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

    /// <summary>The error message without the spending limit's figures, for callers who may not see them. Not in REST responses.</summary>
    [JsonIgnore]
    public string? RedactedDetail { get; init; }

    /// <summary>A refusal reason with only its name and remedy, and none of the optional details.</summary>
    public static implicit operator RefusalReason(ReasonKind kind) => new(kind);

    /// <summary>Compares two refusal reasons by the fields that REST responses carry, and their lists of screeners by content.</summary>
    public bool Equals(RefusalReason? other) =>
        other is not null
        && (Name, Remedy, Until, Total) == (other.Name, other.Remedy, other.Until, other.Total)
        && (Transaction, Payment, Nonce, Payout, Cause) == (other.Transaction, other.Payment, other.Nonce, other.Payout, other.Cause)
        && (Screeners ?? []).SequenceEqual(other.Screeners ?? []);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Name, Until, Total);
}
