using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols.Dkls;

/// <summary>The source of a party's random values. Each has a name, so that a test can supply the values of a vector.</summary>
internal interface IDraws
{
    /// <summary>Draws bytes.</summary>
    /// <param name="name">The value's name in Dkls/SPEC.md.</param>
    /// <param name="length">How many.</param>
    /// <param name="index">The peer's place or the column, for a value of which there are several.</param>
    SecretBytes Bytes(string name, int length, int? index = null);

    /// <summary>Draws a scalar other than 0.</summary>
    SecretScalar Scalar(string name, PrimeGroup group, int? index = null);
}

/// <summary>
/// Random values that a broken generator doesn't make predictable: HKDF of fresh bytes and the share, under the value's name, the session
/// and the index. A peer that could predict b or Δ would learn the key.
/// </summary>
internal sealed class HedgedDraws(KeyShare share, Hash256 session, RandomNumberGenerator random) : IDraws
{
    public SecretBytes Bytes(string name, int length, int? index = null)
    {
        byte[] context = index is { } number ? [.. session.AsSpan(), checked((byte)number)] : session.ToArray();
        return HedgedScalars.Bytes("dkls-draw-" + name, share.Secret, context, length, random);
    }

    public SecretScalar Scalar(string name, PrimeGroup group, int? index = null)
    {
        while (true)
        {
            using var wide = Bytes(name, 2 * PrimeGroup.ScalarLength, index);
            var scalar = group.ReduceSecret(wide.Span);
            if (!scalar.IsZero())
                return scalar; // else one in 2^252
            scalar.Dispose();
        }
    }
}
