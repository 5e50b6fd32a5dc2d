using System.Globalization;

namespace VaultGrid.Client;

/// <summary>The time that a statement covers. An end that is null is open.</summary>
internal sealed record StatementPeriod(DateTimeOffset? Since, DateTimeOffset? Before, DateTimeOffset Now)
{
    /// <summary>Reads the first and the last day, in UTC, as a query names them.</summary>
    public static Outcome<StatementPeriod> OfDays(string? from, string? through, DateTimeOffset now)
    {
        var (first, last) = (Day(from), Day(through));
        if ((from is not null && first is null) || (through is not null && last is null) || first > last)
            return new Refusal(RefusalCode.InputMalformed, "from and through are days such as 2027-01-31, and from is not the later one");
        return new StatementPeriod(first, last > now ? null : last?.AddDays(1), now);
    }

    /// <summary>What isn't booked yet belongs to the period that is running.</summary>
    public bool Contains(DateTimeOffset? booked) => booked is { } time ? !(time < Since) && !(time >= Before) : !(Before <= Now);

    private static DateTimeOffset? Day(string? text) =>
        DateTimeOffset.TryParseExact(text, "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var day)
            ? day
            : null;
}
