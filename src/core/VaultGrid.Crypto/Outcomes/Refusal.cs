namespace VaultGrid;

/// <summary>Why something was not done: an expected answer, never an exception. Carries no secret, so it may be logged and shown.</summary>
/// <param name="Code">The stable code that callers decide by.</param>
/// <param name="Detail">One lower-case sentence for people: what was wrong, where, and what to do. Programs go by the reason.</param>
public sealed record Refusal(RefusalCode Code, string Detail)
{
    /// <summary>
    /// Why, as data: the reason that was stated, or else the one that <see cref="ErrorMessageParser"/> finds in code and sentence. Null
    /// where the code says all, as for malformed input.
    /// </summary>
    public RefusalReason? Reason
    {
        get => field ?? ErrorMessageParser.ParseRefusalReason(Code, Detail);
        init;
    }

    /// <summary>How the key's policy holds up the signature. Only the code decides, so no reason can get a payment cancelled.</summary>
    public SigningHold Hold =>
        Code switch
        {
            RefusalCode.ApprovalQuorum => SigningHold.Approvals,
            RefusalCode.PolicyWaiting or RefusalCode.ScreeningWaits or RefusalCode.KeyFrozen => SigningHold.Deferred,
            RefusalCode.PolicyRules or RefusalCode.ScreeningHeld => SigningHold.Blocked,
            RefusalCode.ScreeningRefused or RefusalCode.CallDenied or RefusalCode.WalletSignature => SigningHold.Final,
            _ => SigningHold.None,
        };

    /// <summary>True where a client of several sites could ask only its home site. REST answers don't carry it.</summary>
    public bool IsFromHomeSite { get; init; }

    /// <summary>The cluster's number, if a silo refused because that cluster is another site's. REST answers don't carry it.</summary>
    public uint? ForeignCluster { get; init; }

    /// <summary>The reason of a payment that waits behind this refusal. Never null, so that nobody searches its sentence later.</summary>
    public RefusalReason WaitReason() => Reason ?? (Code == RefusalCode.PhaseRefused ? ReasonKind.Outage : ReasonKind.Other);

    /// <summary>The refusal of a whole batch, because one of its payouts is refused like this.</summary>
    public Refusal ForPayout(string id)
    {
        var prefix = $"payout '{id}': ";
        var reason = Reason ?? ReasonKind.PayoutRefused;
        var redacted = reason.RedactedDetail is { } detail ? prefix + detail : null;
        return this with { Detail = prefix + Detail, Reason = reason with { Payout = id, RedactedDetail = redacted } };
    }

    /// <summary>Compares code and sentence, so that a refusal is the same through every door.</summary>
    public bool Equals(Refusal? other) => other is not null && Code == other.Code && Detail == other.Detail;

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Code, Detail);

    /// <inheritdoc/>
    public override string ToString() => $"{Code.Name()}: {Detail}";
}
