using System.Security.Cryptography;
using VaultGrid.Crypto.Groups;

namespace VaultGrid.Protocols;

/// <summary>
/// Scalars that stay unpredictable if the generator is broken and never repeat if only the state is: HKDF over 32 fresh bytes and a secret,
/// bound to what they are for; 512 bits modulo q. So of two copies of a memory that go on with the same generator neither uses a nonce of
/// the other's for something else.
/// </summary>
internal static class HedgedScalars
{
    private const int FreshLength = 32;

    /// <summary>Draws one, never 0.</summary>
    /// <param name="what">The kind of scalar, a tag.</param>
    /// <param name="secret">A long-lived secret; the scalar is one of its group.</param>
    /// <param name="context">What it is for.</param>
    /// <param name="random">Where the fresh bytes come from.</param>
    public static SecretScalar Draw(string what, SecretScalar secret, ReadOnlySpan<byte> context, RandomNumberGenerator random)
    {
        while (true)
        {
            using var wide = Bytes(what, secret, context, 2 * PrimeGroup.ScalarLength, random);
            var scalar = secret.Group.ReduceSecret(wide.Span);
            if (!scalar.IsZero())
                return scalar; // else one in 2^252
            scalar.Dispose();
        }
    }

    /// <summary>Draws bytes in the same way.</summary>
    public static SecretBytes Bytes(string what, SecretScalar secret, ReadOnlySpan<byte> context, int length, RandomNumberGenerator random)
    {
        using var fresh = SecretBytes.Random(FreshLength, random);
        using var material = new SecretBuffer(FreshLength + PrimeGroup.ScalarLength);
        material.Write(fresh);
        secret.WriteTo(material);
        using var input = material.ToSecret();
        return HkdfSha256.Derive(input, [], Tagged.Statement(what, context), length);
    }
}
