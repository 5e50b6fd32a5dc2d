using System.Globalization;
using System.Text.Json.Nodes;

namespace VaultGrid.Tunnels;

/// <summary>One line of a statement; days are those of UTC.</summary>
public sealed record DayOfUse(DateTimeOffset Day, Usage Usage, decimal Cost) : IWired<DayOfUse>
{
    public static DayOfUse Read(ref WireReader reader) =>
        new(
            reader.Time(),
            new Usage(reader.U64(), reader.U64(), reader.U64(), reader.U64(), reader.U64(), reader.U64()),
            Money.Of((long)reader.U64())
        );

    public void Write(WireWriter writer) =>
        writer
            .Time(Day)
            .U64(Usage.Requests)
            .U64(Usage.Keys)
            .U64(Usage.Signatures)
            .U64(Usage.Bytes)
            .U64(Usage.Failures)
            .U64(Usage.Recordings)
            .U64((ulong)Money.Millionths(Cost));

    internal JsonObject ToJson() =>
        new()
        {
            ["day"] = Day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
            ["requests"] = Usage.Requests,
            ["keys"] = Usage.Keys,
            ["signatures"] = Usage.Signatures,
            ["bytes"] = Usage.Bytes,
            ["failures"] = Usage.Failures,
            ["recordings"] = Usage.Recordings,
            ["cost"] = Cost,
        };
}

/// <summary>What a platform counts.</summary>
public readonly record struct Usage(
    ulong Requests = 0,
    ulong Keys = 0,
    ulong Signatures = 0,
    ulong Bytes = 0,
    ulong Failures = 0,
    ulong Recordings = 0
);
