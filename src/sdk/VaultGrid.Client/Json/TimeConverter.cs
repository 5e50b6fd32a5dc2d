using System.Globalization;
using System.Text.RegularExpressions;

namespace VaultGrid.Client.Json;

/// <summary>Times are written in UTC with <c>Z</c>. They are read with any offset, and to a tenth of a microsecond.</summary>
internal sealed partial class TimeConverter()
    : TextConverter<DateTimeOffset>("a time in RFC 3339, such as \"2026-01-31T12:00:00Z\" or \"2026-01-31T13:00:00+01:00\"")
{
    /// <summary>The date and time, the fraction that is kept, and the offset. Go and Java write nanoseconds.</summary>
    public const string Pattern = @"^([0-9]{4}-[0-9]{2}-[0-9]{2}[Tt][0-9:]{8})(?:(\.[0-9]{1,7})[0-9]*)?([Zz]|[+-][0-9]{2}:[0-9]{2})$";

    private const string Form = "yyyy-MM-dd'T'HH:mm:ss.FFFFFFFK";

    protected override bool TryParse(string text, out DateTimeOffset value)
    {
        value = default;
        return Rfc3339().Match(text) is { Success: true } time
            && DateTimeOffset.TryParseExact(
                time.Result("$1$2$3").ToUpperInvariant(),
                Form,
                CultureInfo.InvariantCulture,
                DateTimeStyles.AdjustToUniversal,
                out value
            );
    }

    protected override string Format(DateTimeOffset value) => value.UtcDateTime.ToString(Form, CultureInfo.InvariantCulture);

    [GeneratedRegex(Pattern)]
    private static partial Regex Rfc3339();
}
