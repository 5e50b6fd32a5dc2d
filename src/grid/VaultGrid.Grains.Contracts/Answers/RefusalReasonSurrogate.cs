namespace VaultGrid.Grains;

/// <summary>How a <see cref="RefusalReason"/> is stored, and travels between grains.</summary>
[GenerateSerializer, Immutable, Alias("vg.answer.reason.v1")]
public readonly record struct RefusalReasonSurrogate(
    [property: Id(0)] string Name,
    [property: Id(1)] string Remedy,
    [property: Id(2)] DateTimeOffset? Until,
    [property: Id(3)] TotalShortage? Total,
    [property: Id(4)] ImmutableList<string>? Screeners,
    [property: Id(5)] string? Transaction,
    [property: Id(6)] string? Payment,
    [property: Id(7)] string? Payout,
    [property: Id(8)] string? Cause,
    [property: Id(9)] string? RedactedDetail,
    [property: Id(10)] long? Nonce
);

/// <summary>Serialises <see cref="RefusalReason"/> for Orleans, which the core does not reference.</summary>
[RegisterConverter]
public sealed class RefusalReasonConverter : IConverter<RefusalReason, RefusalReasonSurrogate>
{
    /// <inheritdoc/>
    public RefusalReason ConvertFromSurrogate(in RefusalReasonSurrogate surrogate) =>
        new(surrogate.Name, surrogate.Remedy)
        {
            Until = surrogate.Until,
            Total = surrogate.Total,
            Screeners = surrogate.Screeners,
            Transaction = surrogate.Transaction,
            Payment = surrogate.Payment,
            Payout = surrogate.Payout,
            Cause = surrogate.Cause,
            RedactedDetail = surrogate.RedactedDetail,
            Nonce = surrogate.Nonce,
        };

    /// <inheritdoc/>
    public RefusalReasonSurrogate ConvertToSurrogate(in RefusalReason value) =>
        new(
            value.Name,
            value.Remedy,
            value.Until,
            value.Total,
            value.Screeners?.ToImmutableList(),
            value.Transaction,
            value.Payment,
            value.Payout,
            value.Cause,
            value.RedactedDetail,
            value.Nonce
        );
}
