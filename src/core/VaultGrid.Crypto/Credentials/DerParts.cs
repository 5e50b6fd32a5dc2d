using System.Formats.Asn1;

namespace VaultGrid.Crypto;

/// <summary>
/// The values of a binary file, one behind the other. They have no labels: the tags of its first members tell what each is.
/// </summary>
internal static class DerParts
{
    private const byte Integer = 0x02,
        Bits = 0x03,
        Octets = 0x04,
        Sequence = 0x30;

    /// <summary>Adds the values; false at one that is cut or damaged.</summary>
    public static bool TryAdd(ReadOnlySpan<byte> file, List<CredentialPart> parts)
    {
        while (!file.TrimStart("\r\n"u8).IsEmpty)
        {
            if (!TrySplit(file, out _, out var rest))
                return false;
            parts.Add(new CredentialPart(KindOf(file), Scratch<byte>.Of(file[..^rest.Length])));
            file = rest;
        }

        return true;
    }

    /// <summary>True where a file begins as such a value does, and as no text that begins with the digit 0.</summary>
    public static bool Begins(ReadOnlySpan<byte> file) =>
        file is [Sequence, >= 0x80 and <= 0x84, ..] || KindOf(file) != CredentialKind.Other;

    public static CredentialKind KindOf(ReadOnlySpan<byte> der)
    {
        if (
            der is not [Sequence, ..]
            || !TrySplit(der, out var members, out _)
            || !TrySplit(members, out var first, out var others)
            || others.IsEmpty
        )
            return CredentialKind.Other;
        return (members[0], others[0]) switch
        {
            (Integer, Sequence) => first is [3] ? CredentialKind.Pkcs12 : CredentialKind.PrivateKey,
            (Integer, Octets) => CredentialKind.EcPrivateKey,
            (Integer, Integer) when first.Length == 1 => CredentialKind.RsaPrivateKey,
            (Sequence, Octets) => CredentialKind.EncryptedPrivateKey,
            (Sequence, Bits) => CredentialKind.PublicKey,
            (Sequence, Sequence) => first switch
            {
                [Integer, 1, 0, ..] => CredentialKind.CertificateRequest,
                [Integer, 1, 1, ..] => CredentialKind.RevocationList,
                _ => CredentialKind.Certificate,
            },
            _ => CredentialKind.Other,
        };
    }

    /// <summary>The content of the first value, and what follows it. BER, in which some programs write PKCS#12.</summary>
    public static bool TrySplit(ReadOnlySpan<byte> values, out ReadOnlySpan<byte> content, out ReadOnlySpan<byte> rest)
    {
        content = rest = default;
        try
        {
            if (!AsnDecoder.TryReadEncodedValue(values, AsnEncodingRules.BER, out _, out var start, out var length, out var whole))
                return false;
            content = values.Slice(start, length);
            rest = values[whole..];
            return true;
        }
        catch (AsnContentException)
        {
            return false;
        }
    }
}
