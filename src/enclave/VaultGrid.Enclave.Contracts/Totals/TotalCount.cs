using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;
using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>One holder's count of one total, and the terms on which it counts.</summary>
/// <param name="Name">The total's name, by <see cref="NameOf"/>.</param>
/// <param name="Most">The limit; of a dealt key, this node's fixed part.</param>
/// <param name="Period">The length of time that it is for.</param>
/// <param name="Parts">How often an amount weighs that not all holders count.</param>
/// <param name="Tally">What it counts.</param>
public sealed record TotalCount(Hash256 Name, UInt256 Most, TimeSpan Period, uint Parts, Tally Tally)
{
    /// <summary>Until then it admits nothing, because it can't answer for the past.</summary>
    public DateTimeOffset BlindUntil { get; init; } = DateTimeOffset.UnixEpoch;

    /// <summary>Until then it admits nothing unless it has taken over the other holders' counts.</summary>
    public DateTimeOffset NewUntil { get; init; } = DateTimeOffset.UnixEpoch;

    /// <summary>The name under which a limit of a key is counted.</summary>
    public static Hash256 NameOf(Hash256 key, RuleLimit limit)
    {
        ArgumentNullException.ThrowIfNull(limit);
        return Hash256.Of("limit", new WireWriter().Hash(key).Text(limit.Name).Written);
    }

    /// <summary>False while the holder admits nothing.</summary>
    public bool Admits(DateTimeOffset time) => time > BlindUntil && time > NewUntil;

    /// <summary>The most that the holder would admit without the others.</summary>
    public UInt256 RoomAlone(DateTimeOffset time) =>
        Admits(time) && Tally.Room(Most, Parts, time) is { } room ? room.Divide(Parts, out _) : UInt256.Zero;

    internal static void Write(WireWriter writer, TotalCount count)
    {
        writer.Hash(count.Name).Amount(count.Most).U32((uint)count.Period.TotalSeconds).U32(count.Parts);
        count.Tally.Write(writer);
        writer.Time(count.BlindUntil).Time(count.NewUntil);
    }

    internal static TotalCount Read(ref WireReader reader)
    {
        var count = new TotalCount(reader.Hash(), reader.Amount(), TimeSpan.FromSeconds(reader.U32()), reader.U32(), Tally.Read(ref reader))
        {
            BlindUntil = LimitTimes.ReadTime(ref reader),
            NewUntil = LimitTimes.ReadTime(ref reader),
        };
        if (count.Parts == 0 || count.Period > RuleTotal.Longest)
            reader.Fail("a total without parts, or with too long a period");
        return count;
    }
}
