using VaultGrid.Model.Json;

namespace VaultGrid.Model.Effects;

/// <summary>
/// Nodes refuse a transaction that expires more than a day ahead, but take it later. Whoever builds it anew after that refusal may pay
/// twice.
/// </summary>
public static class LongExpiry
{
    // With a minute for the builder's clock.
    internal static readonly TimeSpan Bound = TimeSpan.FromDays(1) + TimeSpan.FromMinutes(1);

    /// <summary>The warning about a transaction that is signed at a time; empty where it expires soon enough.</summary>
    public static IEnumerable<string> Of(SigningReading reading, DateTimeOffset time)
    {
        ArgumentNullException.ThrowIfNull(reading);
        return reading.Expires is { } end && end - time > Bound ? [WarningOf(end)] : [];
    }

    internal static string WarningOf(DateTimeOffset end) =>
        $"the transaction expires at {UtcTime.Format(end)}, more than 24 hours ahead: "
        + "nodes refuse it until its last day, and nothing cancels it, so a payment that is built anew may happen twice";
}
