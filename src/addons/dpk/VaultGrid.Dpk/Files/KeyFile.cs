using System.Security.Cryptography;

namespace VaultGrid.Dpk;

/// <summary>
/// A secret in a file that its owner alone may read: version, secret, SHA-256 of both. Any bytes would pass for a key, so damage has to be
/// looked for.
/// </summary>
internal static class KeyFile
{
    private const byte Version = 1;

    public static void Write(string path, SecretBytes secret)
    {
        Span<byte> bytes = stackalloc byte[1 + secret.Length + Hash256.Length];
        try
        {
            bytes[0] = Version;
            secret.CopyTo(bytes[1..^Hash256.Length]);
            SHA256.HashData(bytes[..^Hash256.Length], bytes[^Hash256.Length..]);
            DurableFile.Write(path, bytes);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(bytes);
        }
    }

    /// <exception cref="IOException">It is missing or damaged.</exception>
    public static SecretBytes Read(string path, int length = Secrets.Length)
    {
        using var file = File.OpenHandle(path);
        Span<byte> bytes = stackalloc byte[1 + length + Hash256.Length];
        try
        {
            return
                RandomAccess.Read(file, bytes, 0) == bytes.Length
                && bytes[0] == Version
                && CryptographicOperations.FixedTimeEquals(SHA256.HashData(bytes[..^Hash256.Length]), bytes[^Hash256.Length..])
                ? SecretBytes.Take(bytes[1..^Hash256.Length])
                : throw new IOException($"The key file {path} is damaged.");
        }
        finally
        {
            CryptographicOperations.ZeroMemory(bytes);
        }
    }

    /// <summary>Reads a key of either curve, and draws it first where there is none.</summary>
    public static SecretBytes ReadOrDraw(string path)
    {
        if (File.Exists(path))
            return Read(path);
        DurableFile.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(path))!);

        // The order of P-256 is below that of secp256k1.
        using var key = P256AgreementKey.Generate();
        using var scalar = key.Export();
        Write(path, scalar);
        return scalar.Clone();
    }
}
