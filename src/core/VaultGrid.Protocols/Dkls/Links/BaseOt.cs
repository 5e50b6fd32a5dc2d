using System.Diagnostics;
using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols.Dkls;

/// <summary>One side of the base OTs that make a link, between its message and the peer's (Dkls/SPEC.md, "Link").</summary>
[DebuggerDisplay("BaseOt(redacted)")]
internal sealed class BaseOt : IDisposable
{
    /// <summary>Bytes of Y ‖ P[0,0] ‖ P[0,1] ‖ …</summary>
    public const int BodyLength = PointLength + (Columns * PairLength);

    private const int Columns = LinkSecrets.Columns;
    private const int PointLength = 32;
    private const int PairLength = 2 * PointLength;

    private static readonly PrimeGroup Group = PrimeGroup.Ristretto255;

    private readonly Hash256 _session;
    private readonly int _place;
    private readonly byte[] _body = new byte[BodyLength];
    private readonly SecretScalar _y;
    private readonly SecretBytes _delta;

    // All r_c in one block: a block for each would be 128 objects to finalise.
    private readonly SecretBytes _r = new(Columns * PrimeGroup.ScalarLength);

    /// <param name="session">sid.</param>
    /// <param name="place">0 or 1.</param>
    /// <param name="draws">Draws y, Δ, the r_c and the mapped bytes.</param>
    public BaseOt(Hash256 session, int place, IDraws draws)
    {
        (_session, _place) = (session, place);
        _y = draws.Scalar("y", Group);
        _delta = draws.Bytes("delta", LinkSecrets.DeltaLength);
        _y.TimesGenerator().Bytes.CopyTo(_body);
        for (var c = 0; c < Columns; c++)
            Choose(c, draws);
    }

    /// <summary>What is sent to the peer.</summary>
    public ReadOnlySpan<byte> Body => _body;

    /// <summary>Derives the seeds from the peer's body; null if that has not the form of one.</summary>
    public LinkSecrets? Finish(ReadOnlySpan<byte> peer)
    {
        if (peer.Length != BodyLength || !Group.Decode(peer[..PointLength]).Is(out var peerY, out _) || Keys(peer) is not { } keys)
            return null;
        var id = DklsHash.Of("link", _session.AsSpan(), _place == 0 ? [.. _body, .. peer] : [.. peer, .. _body]);
        var link = new LinkSecrets(id, _delta.Clone());
        for (var c = 0; c < Columns; c++)
        {
            using var r = Group.DecodeSecret(_r.Slice(c * PrimeGroup.ScalarLength, PrimeGroup.ScalarLength)).Value;
            var chosen = SeedKey(_place, peerY.Bytes, Pair(_body, c));
            Seed(chosen, c, Bits.At(_delta.Span, c), peerY, r, link.Own);

            var offered = SeedKey(1 - _place, _body.AsSpan(0, PointLength), Pair(peer, c));
            Seed(offered, c, 0, keys[2 * c], _y, link.Zeros);
            Seed(offered, c, 1, keys[(2 * c) + 1], _y, link.Ones);
        }
        return link;
    }

    public void Dispose()
    {
        _y.Dispose();
        _delta.Dispose();
        _r.Dispose();
    }

    private static ReadOnlySpan<byte> Pair(ReadOnlySpan<byte> body, int c) => body.Slice(PointLength + (c * PairLength), PairLength);

    // F(key, 2c + d, scalar·point). F takes its number as data: a secret d causes no branch and no index.
    private static void Seed(Hash256 key, int c, int d, GroupElement point, SecretScalar scalar, SecretBytes seeds)
    {
        using var product = SecretElement.Of(point, scalar);
        using var encoded = product.ToSecret();
        KeyedShake.Expand(key, (2 * c) + d, 1, encoded.Span, seeds.Span.Slice(c * LinkSecrets.SeedLength, LinkSecrets.SeedLength));
    }

    // P[c,1−d] is random, and P[c,d] = r_c·B − Map(p, c, d, P[c,1−d]). The pair stays in locked memory until its order is hidden.
    private void Choose(int c, IDraws draws)
    {
        var d = Bits.At(_delta.Span, c);
        using var r = draws.Scalar("r", Group, c);
        using var uniform = draws.Bytes("p", Ristretto255Group.UniformLength, c);
        using var scratch = new SecretBytes(PairLength + PointLength);
        var chosen = scratch.Span[..PointLength];
        var other = scratch.Span[PointLength..PairLength];
        var mapped = scratch.Span[PairLength..];

        Ristretto255Group.MapUniformInto(uniform.Span, other);
        Map(_place, c, d, other, mapped);
        using var product = SecretElement.TimesGenerator(r);
        product.Subtract(mapped, chosen);
        Bits.SwapIf(d, chosen, other);

        scratch.Span[..PairLength].CopyTo(_body.AsSpan(PointLength + (c * PairLength)));
        r.Bytes.CopyTo(_r.Span.Slice(c * PrimeGroup.ScalarLength, PrimeGroup.ScalarLength));
    }

    // K[c,d] = P′[c,d] + Map(p′, c, d, P′[c,1−d]) at 2c + d, all public; null if a P′ is no point or a K is the identity.
    private GroupElement[]? Keys(ReadOnlySpan<byte> peer)
    {
        var keys = new GroupElement[2 * Columns];
        Span<byte> mapped = stackalloc byte[PointLength];
        for (var at = 0; at < keys.Length; at++)
        {
            var (c, d) = Math.DivRem(at, 2);
            var pair = Pair(peer, c);
            Map(1 - _place, c, d, pair.Slice((1 - d) * PointLength, PointLength), mapped);
            if (!Group.Decode(pair.Slice(d * PointLength, PointLength)).Is(out var point, out _))
                return null;
            keys[at] = Group.Decode(mapped).Is(out var offset, out _) ? point + offset : point;
            if (keys[at].IsIdentity)
                return null;
        }
        return keys;
    }

    // Map(p, c, d, P). The key is chosen by a mask, since a hash of a secret d would pass through the heap.
    private void Map(int place, int c, int d, ReadOnlySpan<byte> point, Span<byte> mapped)
    {
        using var scratch = new SecretBytes((2 * Hash256.Length) + Ristretto255Group.UniformLength);
        var key = scratch.Span[..Hash256.Length];
        var otherKey = scratch.Span.Slice(Hash256.Length, Hash256.Length);
        var uniform = scratch.Span[(2 * Hash256.Length)..];
        DklsHash.Of("map", _session.AsSpan(), [(byte)place, 0]).CopyTo(key);
        DklsHash.Of("map", _session.AsSpan(), [(byte)place, 1]).CopyTo(otherKey);
        Bits.SwapIf(d, key, otherKey);
        KeyedShake.Expand(new Hash256(key), c, 1, point, uniform);
        Ristretto255Group.MapUniformInto(uniform, mapped);
    }

    private Hash256 SeedKey(int chooser, ReadOnlySpan<byte> y, ReadOnlySpan<byte> pair) =>
        DklsHash.Of("seed", [.. _session.AsSpan(), (byte)chooser, .. y], pair);
}
