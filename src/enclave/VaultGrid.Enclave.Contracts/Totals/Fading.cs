using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>An amount that falls in steps, as payments leave a total's period. Immutable.</summary>
public sealed class Fading : IEquatable<Fading>
{
    private const int MaxLevels = 48;

    // Times rise, and amounts fall.
    private readonly ImmutableArray<Level> _levels;

    private Fading(ImmutableArray<Level> levels) => _levels = levels;

    /// <summary>Nothing at any time.</summary>
    public static Fading Zero { get; } = new([]);

    /// <summary>True for <see cref="Zero"/>.</summary>
    public bool IsZero => _levels.IsEmpty;

    /// <summary>The first second after each step.</summary>
    internal IEnumerable<DateTimeOffset> Falls => _levels.Select(level => level.Until.AddSeconds(1));

    /// <summary>An amount that counts up to and including a time.</summary>
    public static Fading Of(UInt256 amount, DateTimeOffset until) => amount.IsZero ? Zero : new([new Level(amount, until)]);

    /// <summary>The amount that still counts at a time.</summary>
    public UInt256 At(DateTimeOffset time)
    {
        foreach (var level in _levels)
        {
            if (level.Until >= time)
                return level.Amount;
        }

        return UInt256.Zero;
    }

    /// <inheritdoc/>
    public bool Equals(Fading? other) => other is not null && _levels.SequenceEqual(other._levels);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as Fading);

    /// <inheritdoc/>
    public override int GetHashCode() => _levels.FirstOrDefault().GetHashCode();

    internal Fading Plus(Fading other) => Combine(other, Amounts.Sum);

    internal Fading Max(Fading other) => Equals(other) ? this : Combine(other, Amounts.Max);

    internal Fading Min(Fading other) => Equals(other) ? this : Combine(other, Amounts.Min);

    internal Fading From(DateTimeOffset now) =>
        IsZero || _levels[0].Until >= now ? this : new(_levels.RemoveAll(level => level.Until < now));

    /// <summary>Few enough steps to be written, and never less.</summary>
    internal Fading RoundedUp() => _levels.Length <= MaxLevels ? this : RoundedDown().Max(Of(_levels[0].Amount, _levels[^MaxLevels].Until));

    /// <summary>Few enough steps to be written, and never more.</summary>
    internal Fading RoundedDown() => _levels.Length <= MaxLevels ? this : new(_levels[^MaxLevels..]);

    internal void Write(WireWriter writer) => writer.List(_levels, (to, level) => to.Amount(level.Amount).Time(level.Until));

    internal static Fading Read(ref WireReader reader)
    {
        var levels = reader.List(MaxLevels, (ref WireReader from) => new Level(from.Amount(), LimitTimes.ReadTime(ref from)));
        var falls = levels.Zip(levels.Skip(1)).All(pair => pair.First.Amount > pair.Second.Amount && pair.First.Until < pair.Second.Until);
        if (!falls || levels is [.., { Amount.IsZero: true }])
            reader.Fail("a count that doesn't fall with time");
        return new([.. levels]);
    }

    private Fading Combine(Fading other, Func<UInt256, UInt256, UInt256> combine)
    {
        var levels = ImmutableArray.CreateBuilder<Level>();
        var later = UInt256.Zero;
        foreach (var until in _levels.Concat(other._levels).Select(level => level.Until).OrderDescending())
        {
            var amount = combine(At(until), other.At(until));
            if (amount > later)
                levels.Add(new Level(amount, until));
            later = amount;
        }

        levels.Reverse();
        return new(levels.ToImmutable());
    }

    private readonly record struct Level(UInt256 Amount, DateTimeOffset Until);
}
