namespace VaultGrid.Crypto;

/// <summary>The blocks of a PEM text (RFC 7468), in one pass however hostile it is. Text between them is passed over.</summary>
internal static class PemParts
{
    private const string Begin = "-----BEGIN",
        End = "-----END",
        Dashes = "-----",
        CipherHeader = "DEK-Info:";

    /// <summary>Adds the blocks; false at one that is cut or damaged, which must not pass for text.</summary>
    public static bool TryAdd(ReadOnlySpan<char> text, List<CredentialPart> parts)
    {
        while (TryCut(ref text, Begin, out _))
        {
            if (
                !TryCut(ref text, Dashes, out var label)
                || !TryCut(ref text, End, out var body)
                || !TryCut(ref text, Dashes, out var closing)
            )
                return false;
            if (label is not [' ', .. var name] || !label.Equals(closing, StringComparison.Ordinal))
                return false;
            var headers =
                TryCut(ref body, CipherHeader, out _) && TryCut(ref body, "\n", out var cipher)
                    ? $"Proc-Type: 4,ENCRYPTED\n{CipherHeader} {cipher.Trim()}\n"
                    : null;
            var der = new Scratch<byte>(body.Length);
            parts.Add(new CredentialPart(KindOf(name), der, headers));
            if (!Convert.TryFromBase64Chars(body, der.Span, out var length))
                return false;
            der.Length = length;
        }

        return true;
    }

    private static bool TryCut(scoped ref ReadOnlySpan<char> text, string mark, out ReadOnlySpan<char> before)
    {
        var at = text.IndexOf(mark, StringComparison.Ordinal);
        before = at < 0 ? default : text[..at];
        if (at >= 0)
            text = text[(at + mark.Length)..];
        return at >= 0;
    }

    private static CredentialKind KindOf(ReadOnlySpan<char> label) =>
        label switch
        {
            "CERTIFICATE" => CredentialKind.Certificate,
            "X509 CRL" => CredentialKind.RevocationList,
            "CERTIFICATE REQUEST" or "NEW CERTIFICATE REQUEST" => CredentialKind.CertificateRequest,
            "PUBLIC KEY" => CredentialKind.PublicKey,
            "PRIVATE KEY" => CredentialKind.PrivateKey,
            "EC PRIVATE KEY" => CredentialKind.EcPrivateKey,
            "RSA PRIVATE KEY" => CredentialKind.RsaPrivateKey,
            "ENCRYPTED PRIVATE KEY" => CredentialKind.EncryptedPrivateKey,
            _ => CredentialKind.Other,
        };
}
