using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>Lets a client's own call also cover the speed-ups and the cancellation of its transaction, as approvals do.</summary>
/// <param name="FeeCeiling">The most that the chain may take for a replacement, in smallest units.</param>
/// <param name="Until">The end of the permission, at most <see cref="Request.LongestLife"/> after the call expires.</param>
public sealed record ReplacementTerms(UInt256 FeeCeiling, DateTimeOffset Until)
{
    internal static ReplacementTerms Read(ref WireReader reader) => new(UInt256.FromBigEndian(reader.Hash().AsSpan()), reader.Time());

    internal WireWriter Write(WireWriter writer)
    {
        Span<byte> ceiling = stackalloc byte[UInt256.Size];
        FeeCeiling.WriteBigEndian(ceiling);
        return writer.Fixed(ceiling).Time(Until);
    }
}
