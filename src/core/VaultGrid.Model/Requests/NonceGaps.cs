using System.Collections.Immutable;
using System.Globalization;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Json;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>
/// The lower nonces that a transfer of nothing may use up under the approvals of an Ethereum transaction, or under a client's call for
/// one. An earlier payment that is never signed then blocks it no longer (<see cref="Effects.GapFilling"/>).
/// </summary>
public sealed record NonceGaps
{
    /// <summary>The most nonces.</summary>
    public const int Limit = 1024;

    /// <summary>Names 1 to <see cref="Limit"/> nonces, in any order.</summary>
    public NonceGaps(IEnumerable<ulong> nonces, UInt256 fee, DateTimeOffset until)
    {
        (Nonces, Fee, Until) = ([.. nonces.Distinct().Order()], fee, until);
        if (Nonces.Length is 0 or > Limit)
            throw new ArgumentException($"A request names 1 to {Limit} gaps.", nameof(nonces));
    }

    /// <summary>The nonces, ascending.</summary>
    public ImmutableArray<ulong> Nonces { get; }

    /// <summary>The most that the chain may take at each nonce, in wei.</summary>
    public UInt256 Fee { get; }

    /// <summary>The end of the permission. It outlasts the request, since an earlier payment may expire after it.</summary>
    public DateTimeOffset Until { get; }

    /// <summary>The most that the chain may take at all nonces together, in wei.</summary>
    public UInt256 TotalFee => FeeOf(Nonces.Length);

    /// <summary>The nonces for people, such as <c>3-5, 9</c>.</summary>
    public string NoncesText => string.Join(", ", Ranges());

    /// <summary>How many transactions the request has signed: more than one in a batch.</summary>
    internal int Transactions { get; init; } = 1;

    /// <summary>One transaction's part of <see cref="TotalFee"/>, rounded up to whole gaps.</summary>
    internal UInt256 Share => FeeOf((Nonces.Length + Transactions - 1) / Transactions);

    /// <inheritdoc/>
    public bool Equals(NonceGaps? other) =>
        other is not null
        && (Fee, Until, Transactions) == (other.Fee, other.Until, other.Transactions)
        && Nonces.SequenceEqual(other.Nonces);

    /// <inheritdoc/>
    public override int GetHashCode() => HashCode.Combine(Fee, Until, Nonces.Length);

    /// <summary>Reads a request's members; null where they don't fit, which the reader then tells.</summary>
    internal static NonceGaps? Take(DocumentReader reader, DateTimeOffset expires)
    {
        var ranges = reader.All<(ulong First, ulong Last)>("gaps", TryParseRange, Limit);
        var (fee, until) = (reader.Parsed<UInt256>("gapFee", UInt256.TryParse), reader.Time("gapsUntil"));
        var count = ranges.Sum(range => (long)(range.Last - range.First) + 1);
        if (count is 0 or > Limit)
            reader.Fail($"member 'gaps' names 1 to {Limit} nonces");
        if (ranges.Zip(ranges.Skip(1)).Any(pair => pair.Second.First <= pair.First.Last || pair.Second.First - pair.First.Last == 1))
            reader.Fail("the ranges of member 'gaps' ascend, and don't touch");
        if (until < expires || until - expires > Request.LongestLife)
            reader.Fail($"member 'gapsUntil' is from 'expires' to {Request.LongestLife.Days} days after it");
        return reader.Failed ? null : new NonceGaps(ranges.SelectMany(NoncesIn), fee, until);
    }

    /// <summary>The same from a call's parameters.</summary>
    internal static NonceGaps? Take(ref WireReader reader)
    {
        var nonces = reader.List(Limit, (ref WireReader from) => from.U64());
        var (fee, until) = (UInt256.FromBigEndian(reader.Hash().AsSpan()), reader.Time());
        if (nonces.Count == 0 || nonces.Zip(nonces.Skip(1)).Any(pair => pair.First >= pair.Second))
            reader.Fail("their gaps are none, or don't ascend");
        return reader.Failed ? null : new NonceGaps(nonces, fee, until);
    }

    internal WireWriter Write(WireWriter writer)
    {
        Span<byte> fee = stackalloc byte[UInt256.Size];
        Fee.WriteBigEndian(fee);
        return writer.List(Nonces, (to, nonce) => to.U64(nonce)).Fixed(fee).Time(Until);
    }

    internal void WriteMembers(CanonicalWriter writer) => writer.AddAll("gaps", Ranges()).Add("gapFee", Fee).Add("gapsUntil", Until);

    private static IEnumerable<ulong> NoncesIn((ulong First, ulong Last) range) =>
        Enumerable.Range(0, (int)(range.Last - range.First) + 1).Select(step => range.First + (ulong)step);

    private static bool TryParseRange(string text, out (ulong First, ulong Last) range)
    {
        range = default;
        var ends = text.Split('-');
        return Decimals.TryParse(ends[0], out range.First)
            && Decimals.TryParse(ends[^1], out range.Last)
            && range.First <= range.Last
            && range.Last - range.First < Limit
            && text == Spell(range.First, range.Last);
    }

    private static string Spell(ulong first, ulong last) =>
        first == last ? first.ToString(CultureInfo.InvariantCulture) : string.Create(CultureInfo.InvariantCulture, $"{first}-{last}");

    // Neighbours have the same distance from their places.
    private IEnumerable<string> Ranges() =>
        Nonces.Index().GroupBy(one => one.Item - (ulong)one.Index, one => one.Item).Select(run => Spell(run.First(), run.Last()));

    private UInt256 FeeOf(int gaps) => Fee.TryMultiply((ulong)gaps, out var sum) ? sum : UInt256.MaxValue;
}
