using System.Buffers.Binary;
using System.Formats.Asn1;
using System.Numerics;
using System.Runtime.InteropServices;
using System.Security.Cryptography;
using VaultGrid.Crypto.Native;

namespace VaultGrid.Crypto;

/// <summary>
/// RSAES-PKCS1-v1_5 with implicit rejection (draft-irtf-cfrg-rsa-guidance). A wrong padding gives bytes that follow from the key and the
/// ciphertext, in the same time as a right one. So neither an error nor a delay is Bleichenbacher's oracle.
/// </summary>
public static class RsaPkcs1Decryption
{
    // 0x00 0x02 and eight bytes of padding stand before the separator.
    private const int FirstSeparator = 10;
    private const int LengthCandidates = 128;

    /// <summary>Decrypts, into locked memory.</summary>
    /// <param name="pkcs8">An RSA key's PrivateKeyInfo in DER; stays the caller's.</param>
    /// <param name="ciphertext">A number below the modulus, and as long.</param>
    /// <returns>The plaintext, or <see cref="RefusalCode.InputMalformed"/> for what the public key alone tells from a ciphertext.</returns>
    public static Outcome<SecretBytes> Decrypt(SecretBytes pkcs8, ReadOnlySpan<byte> ciphertext)
    {
        ArgumentNullException.ThrowIfNull(pkcs8);
        ReadNumbers(pkcs8.Span, out var modulus, out var exponent);
        if (ciphertext.Length != modulus.Length || ciphertext.SequenceCompareTo(modulus) >= 0)
            return new Refusal(RefusalCode.InputMalformed, "the ciphertext is not one of RSA for this key");

        using var key = RejectionKey(exponent, ciphertext);
        using var message = Expand(key, "message"u8, ciphertext.Length);
        var substitute = message.Length - SubstituteLength(key, message.Length);
        using var padded = Exponentiate(pkcs8, ciphertext);
        var isValid = FindMessage(padded.Span, out var start);
        for (var at = 0; at < message.Length; at++)
            message.Span[at] = (byte)Select(isValid, padded.Span[at], message.Span[at]);
        start = Select(isValid, start, substitute);
        return message.Slice(start, message.Length - start);
    }

    // A mask is all ones for true, and zero for false.
    private static int IsLess(int left, int right) => (left - right) >> 31;

    private static int IsZero(int value) => IsLess(value, 1);

    private static int Select(int mask, int ifSet, int otherwise) => (ifSet & mask) | (otherwise & ~mask);

    // RFC 8017, 7.2.2, step 3. Returns a mask.
    private static int FindMessage(ReadOnlySpan<byte> padded, out int start)
    {
        var (separator, isFound) = (0, 0);
        for (var at = 2; at < padded.Length; at++)
        {
            var isFirstZero = IsZero(padded[at]) & ~isFound;
            separator = Select(isFirstZero, at, separator);
            isFound |= isFirstZero;
        }

        start = separator + 1;
        return IsZero(padded[0]) & IsZero(padded[1] ^ 2) & ~IsLess(separator, FirstSeparator);
    }

    private static SecretBytes RejectionKey(ReadOnlySpan<byte> exponent, ReadOnlySpan<byte> ciphertext)
    {
        using var padded = new SecretBytes(ciphertext.Length);
        padded.Span.Clear();
        exponent.CopyTo(padded.Span[^exponent.Length..]);
        using var hashed = new SecretBytes(SHA256.HashSizeInBytes);
        SHA256.HashData(padded.Span, hashed.Span);
        var key = new SecretBytes(HMACSHA256.HashSizeInBytes);
        HMACSHA256.HashData(hashed.Span, ciphertext, key.Span);
        return key;
    }

    // The last candidate that a message could have.
    private static int SubstituteLength(SecretBytes key, int modulusLength)
    {
        using var candidates = Expand(key, "length"u8, LengthCandidates * sizeof(ushort));
        var (bound, length) = (modulusLength - FirstSeparator, 0);
        var mask = (int)BitOperations.RoundUpToPowerOf2((uint)bound + 1) - 1;
        for (var at = 0; at < candidates.Length; at += sizeof(ushort))
        {
            var candidate = BinaryPrimitives.ReadUInt16BigEndian(candidates.Span[at..]) & mask;
            length = Select(IsLess(candidate, bound), candidate, length);
        }

        return length;
    }

    // The draft's IRPRF, for whole blocks: HMAC(key, u16 block ‖ label ‖ u16 bits).
    private static SecretBytes Expand(SecretBytes key, ReadOnlySpan<byte> label, int length)
    {
        var output = new SecretBytes(length);
        Span<byte> input = [0, 0, .. label, 0, 0];
        BinaryPrimitives.WriteUInt16BigEndian(input[^2..], (ushort)(length * 8));
        for (ushort block = 0; block * HMACSHA256.HashSizeInBytes < length; block++)
        {
            BinaryPrimitives.WriteUInt16BigEndian(input, block);
            HMACSHA256.HashData(key.Span, input, output.Span[(block * HMACSHA256.HashSizeInBytes)..]);
        }

        return output;
    }

    private static unsafe SecretBytes Exponentiate(SecretBytes pkcs8, ReadOnlySpan<byte> ciphertext)
    {
        nint key;
        fixed (byte* der = pkcs8.Span)
        {
            var position = der;
            key = OpenSsl.ReadPrivateKey(0, &position, new CLong(pkcs8.Length));
        }

        NativeCallException.ThrowUnless(key != 0, 0, "d2i_AutoPrivateKey");
        var context = OpenSsl.NewKeyContext(key, 0);
        try
        {
            using var padded = new SecretBytes(ciphertext.Length);
            var length = (nuint)padded.Length;
            var isDone =
                context != 0
                && OpenSsl.BeginDecryption(context) == 1
                && OpenSsl.SetKeyOption(context, "rsa_padding_mode\0"u8, "none\0"u8) == 1
                && OpenSsl.Decrypt(context, padded.Span, ref length, ciphertext, (nuint)ciphertext.Length) == 1;
            NativeCallException.ThrowUnless(isDone && length == (nuint)padded.Length, 0, "EVP_PKEY_decrypt");
            return padded.Clone();
        }
        finally
        {
            OpenSsl.FreeKeyContext(context);
            OpenSsl.FreePrivateKey(key);
        }
    }

    // n and d of RFC 8017, A.1.2, inside RFC 5208, 5. They are not copied.
    private static void ReadNumbers(ReadOnlySpan<byte> pkcs8, out ReadOnlySpan<byte> modulus, out ReadOnlySpan<byte> exponent)
    {
        var key = Member(Member(Member(pkcs8, 0), 2), 0);
        modulus = Member(key, 1).TrimStart((byte)0);
        exponent = Member(key, 3).TrimStart((byte)0);
    }

    private static ReadOnlySpan<byte> Member(ReadOnlySpan<byte> members, int index)
    {
        AsnDecoder.ReadEncodedValue(members, AsnEncodingRules.DER, out var offset, out var length, out var whole);
        return index == 0 ? members.Slice(offset, length) : Member(members[whole..], index - 1);
    }
}
