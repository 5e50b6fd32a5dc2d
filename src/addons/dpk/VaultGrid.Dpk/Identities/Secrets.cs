using System.Security.Cryptography;

namespace VaultGrid.Dpk;

/// <summary>Plaintexts that begin with secrets and end in what is public.</summary>
internal static class Secrets
{
    /// <summary>Of nonces and keys.</summary>
    public const int Length = 32;

    public static SecretBytes Join(ReadOnlySpan<SecretBytes> secrets, ReadOnlySpan<byte> publicPart = default)
    {
        using var joined = new SecretBuffer();
        foreach (var secret in secrets)
            joined.Write(secret);
        joined.Write(publicPart);
        return joined.ToSecret();
    }

    /// <summary>What follows the secrets; nothing where the plaintext is too short.</summary>
    public static byte[] PublicPart(this SecretBytes plaintext, int start)
    {
        if (plaintext.Length <= start)
            return [];
        using var part = plaintext.Slice(start, plaintext.Length - start);
        var bytes = new byte[part.Length];
        part.CopyTo(bytes);
        return bytes;
    }

    public static bool BeginsWith(this SecretBytes plaintext, SecretBytes nonce)
    {
        if (plaintext.Length < Length)
            return false;
        using var head = plaintext.Slice(0, Length);
        Span<byte> both = stackalloc byte[2 * Length];
        head.CopyTo(both[..Length]);
        nonce.CopyTo(both[Length..]);
        var isEqual = CryptographicOperations.FixedTimeEquals(both[..Length], both[Length..]);
        CryptographicOperations.ZeroMemory(both);
        return isEqual;
    }

    public static SecretBytes Derive(this SecretBytes secret, string what, ReadOnlySpan<byte> context, int length = Length) =>
        HkdfSha256.Derive(secret, salt: [], Tagged.Statement(what, context), length);

    /// <summary>A value that is shown, to prove that one has the secret.</summary>
    public static byte[] Proof(this SecretBytes secret, string what, ReadOnlySpan<byte> context)
    {
        using var derived = secret.Derive(what, context);
        return derived.PublicPart(0);
    }
}
