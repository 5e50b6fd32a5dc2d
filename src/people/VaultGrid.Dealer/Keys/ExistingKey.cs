using System.Diagnostics;
using System.Security.Cryptography;

namespace VaultGrid.Dealing;

/// <summary>
/// A private key on secp256k1 that exists already and is to be sharded: 32 raw bytes, their hex digits, or a <see cref="CredentialFile"/>.
/// It moves into locked memory; what it was read from is wiped.
/// </summary>
/// <remarks>An encrypted file is opened by the platform's crypto library, which holds the key for a moment and wipes it.</remarks>
[DebuggerDisplay("ExistingKey(redacted)")]
public static class ExistingKey
{
    /// <summary>The largest file, in bytes.</summary>
    public const int Limit = 16 * 1024;

    private const string Name = "the key to import";
    private const string Secp256k1Oid = "1.3.132.0.10";

    /// <summary>True where the file can't be read without a passphrase.</summary>
    public static bool IsEncrypted(ReadOnlySpan<byte> file)
    {
        if (file.Length == PrivateKey.Length || !CredentialFile.Of(file, Name).Is(out var read, out _))
            return false;
        using (read)
            return read.IsEncrypted;
    }

    /// <summary>Reads a key and wipes the buffer that it came in.</summary>
    /// <param name="file">The file's bytes; zero afterwards.</param>
    /// <param name="passphrase">UTF-8; null where the file isn't encrypted.</param>
    /// <returns>
    /// The key, or <c>input.malformed</c>: none of these forms, or no key of secp256k1; <c>store.sealed</c>: a wrong or missing passphrase.
    /// </returns>
    public static Outcome<PrivateKey> Take(Span<byte> file, SecretBytes? passphrase)
    {
        try
        {
            if (file.Length == PrivateKey.Length)
                return PrivateKey.Take(file);
            Span<byte> key = stackalloc byte[PrivateKey.Length];
            return TryHex(file, key) ? PrivateKey.Take(key) : FromCredential(file, passphrase);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(file);
        }
    }

    // As wallets export it: 64 hex digits of either case, perhaps 0x before them, blanks around them. No branch on a digit.
    private static bool TryHex(ReadOnlySpan<byte> file, Span<byte> key)
    {
        if (file.Length > Limit)
            return false;
        Span<char> room = stackalloc char[file.Length];
        ReadOnlySpan<char> text = room[..SavedText.CopyTo(file, room)].Trim();
        if (text.StartsWith("0x", StringComparison.OrdinalIgnoreCase))
            text = text[2..];
        var isHex =
            text.Length == 2 * PrivateKey.Length && Convert.FromHexString(text, key, out _, out _) == System.Buffers.OperationStatus.Done;
        CryptographicOperations.ZeroMemory(System.Runtime.InteropServices.MemoryMarshal.AsBytes(room));
        return isHex;
    }

    private static Outcome<PrivateKey> FromCredential(ReadOnlySpan<byte> bytes, SecretBytes? passphrase)
    {
        if (!CredentialFile.Of(bytes, Name).Is(out var file, out var refusal))
            return refusal;
        using (file)
        {
            if (!file.Kinds.Any())
                return new Refusal(
                    RefusalCode.InputMalformed,
                    "a key to import is a file of 32 raw bytes, 64 hex digits, or a private key in PEM, DER or PKCS#12"
                );
            if (passphrase is not null)
                file.UsePassphrase(passphrase);
            if (!file.OpenKey().Is(out var key, out refusal))
                return refusal;
            using (key)
                return key is ECDsa curve ? Scalar(curve) : Foreign();
        }
    }

    private static Refusal Foreign() => new(RefusalCode.InputMalformed, $"{Name} is not one of secp256k1");

    private static Outcome<PrivateKey> Scalar(ECDsa platform)
    {
        var parameters = platform.ExportParameters(includePrivateParameters: true);
        try
        {
            return parameters.Curve.Oid?.Value == Secp256k1Oid || parameters.Curve.Oid?.FriendlyName == "secp256k1"
                ? PrivateKey.Take(parameters.D)
                : Foreign();
        }
        finally
        {
            CryptographicOperations.ZeroMemory(parameters.D);
        }
    }
}
