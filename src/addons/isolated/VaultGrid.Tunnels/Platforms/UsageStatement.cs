using System.Globalization;
using System.Text.Json.Nodes;

namespace VaultGrid.Tunnels;

/// <summary>
/// What a user has used of a platform in a month, and what is left of prepaid credit (null where the user is billed afterwards).
/// </summary>
public sealed record UsageStatement(string User, string Currency, decimal? Credit, IReadOnlyList<DayOfUse> Days) : IWired<UsageStatement>
{
    public static IReadOnlyList<string> Columns { get; } =
    ["user", "day", "requests", "keys", "signatures", "bytes", "failures", "recordings", "cost", "currency"];

    public decimal Total => Days.Sum(day => day.Cost);

    /// <summary>One row for each day, under <see cref="Columns"/>.</summary>
    public IEnumerable<IReadOnlyList<string>> Rows =>
        Days.Select(day => (IReadOnlyList<string>)[User, .. day.ToJson().Select(cell => $"{cell.Value}"), Currency]);

    public static UsageStatement Read(ref WireReader reader) =>
        new(
            reader.Name(),
            reader.Name()?.ToUpperInvariant() ?? "",
            reader.Flag() ? Money.Of((long)reader.U64()) : null,
            reader.All<DayOfUse>(31)
        );

    // No cell needs quotes or can be a formula: names begin with a letter or digit.
    public static string ToCsv(IEnumerable<UsageStatement> statements) =>
        string.Concat(statements.SelectMany(one => one.Rows).Prepend(Columns).Select(row => string.Join(',', row) + "\r\n"));

    /// <summary>Reads a month such as <c>2026-12</c>.</summary>
    public static Outcome<DateTimeOffset> ParseMonth(string text) =>
        DateTimeOffset.TryParseExact(text, "yyyy-MM", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var month)
        && month >= DateTimeOffset.UnixEpoch
            ? month
            : new Refusal(RefusalCode.InputMalformed, "a month is written as 2026-12");

    public void Write(WireWriter writer)
    {
        writer.Text(User).Text(Currency.ToLowerInvariant()).Flag(Credit is not null);
        if (Credit is { } credit)
            writer.U64((ulong)Money.Millionths(credit));
        writer.All(Days);
    }

    public JsonObject ToJson() =>
        new()
        {
            ["user"] = User,
            ["currency"] = Currency,
            ["total"] = Total,
            ["credit"] = Credit,
            ["days"] = new JsonArray([.. Days.Select(day => day.ToJson())]),
        };
}
