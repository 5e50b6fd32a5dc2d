using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Text;
using VaultGrid.Crypto.Native;

namespace VaultGrid.Crypto;

/// <summary>
/// Opens private keys. libcrypto decrypts them, so that whatever OpenSSL writes is read: the platform alone knows neither scrypt nor most
/// ciphers.
/// </summary>
internal static unsafe class KeyDecryption
{
    public static Refusal NeedsPassphrase { get; } = new(RefusalCode.StoreSealed, "it is encrypted: its passphrase is needed");

    public static Refusal WrongPassphrase { get; } = new(RefusalCode.StoreSealed, "it doesn't open: a wrong passphrase, or a damaged file");

    private static Refusal Unsupported { get; } =
        new(
            RefusalCode.InputUnsupported,
            "the private key's encryption is unknown or obsolete, and it didn't open: 'openssl pkcs8 -topk8 -provider legacy -provider default -in OLD -out NEW' writes it anew"
        );

    public static Outcome<AsymmetricAlgorithm> Open(CredentialPart part, ReadOnlySpan<byte> passphrase)
    {
        if (part.Kind == CredentialKind.Pkcs12)
            return Pkcs12Store.Key(part.Der, passphrase);
        if (!part.IsEncrypted)
            return Plain(part.Kind, part.Der);
        if (passphrase.IsEmpty)
            return NeedsPassphrase;

        // Clients also run where there is no libcrypto.
        if (!OperatingSystem.IsLinux())
            return ByPlatform(
                part.Der,
                passphrase,
                new Refusal(RefusalCode.StoreSealed, "it doesn't open: a wrong passphrase, or an encryption that is read on Linux alone")
            );
        try
        {
            if (part.Headers is { } headers)
                return Traditional(part, headers, passphrase);
            var opened = Pkcs8(part.Der, passphrase);
            if (opened.Refusal != WrongPassphrase)
                return opened;

            // Passphrase files that begin with a byte order mark were once taken with it, for new keys too.
            using var marked = Scratch<byte>.Of("\uFEFF"u8, passphrase);
            return Pkcs8(part.Der, marked.Span);
        }
        finally
        {
            OpenSsl.ClearErrors();
        }
    }

    public static Scratch<char> Characters(ReadOnlySpan<byte> utf8)
    {
        var text = new Scratch<char>(utf8.Length);
        text.Length = Encoding.UTF8.GetChars(utf8, text.Span);
        return text;
    }

    private static Outcome<AsymmetricAlgorithm> Pkcs8(ReadOnlySpan<byte> der, ReadOnlySpan<byte> passphrase)
    {
        if (
            !DerParts.TrySplit(der, out var members, out _)
            || !DerParts.TrySplit(members, out _, out var rest)
            || !DerParts.TrySplit(rest, out var encrypted, out _)
        )
            return new Refusal(RefusalCode.InputMalformed, "the private key is damaged");
        using var plain = Crypt(members, passphrase, encrypted, encrypts: false);
        if (plain is not null)
            return Decrypted(CredentialKind.PrivateKey, plain.Span);

        // Encrypting works under any passphrase: where it fails too, the encryption is at fault.
        using var probe = Crypt(members, passphrase, encrypted, encrypts: true);
        if (probe is not null)
            return WrongPassphrase;

        // DES and RC2, which OpenSSL 3 has put aside, the platform still reads.
        return ByPlatform(der, passphrase, Unsupported);
    }

    private static Outcome<AsymmetricAlgorithm> ByPlatform(ReadOnlySpan<byte> der, ReadOnlySpan<byte> passphrase, Refusal otherwise)
    {
        using var typed = Characters(passphrase);
        return Import(der, (key, bytes) => key.ImportEncryptedPkcs8PrivateKey(typed.Span, bytes, out _)) is { } opened ? opened : otherwise;
    }

    private static Scratch<byte>? Crypt(
        ReadOnlySpan<byte> identifier,
        ReadOnlySpan<byte> passphrase,
        ReadOnlySpan<byte> input,
        bool encrypts
    )
    {
        fixed (byte* start = identifier)
        {
            var cursor = start;
            var algorithm = OpenSsl.ReadAlgorithm(0, &cursor, new CLong(identifier.Length));
            if (algorithm == 0)
                return null;
            var output = OpenSsl.Crypt(
                algorithm,
                passphrase,
                passphrase.Length,
                input,
                input.Length,
                out _,
                out var length,
                encrypts ? 1 : 0
            );
            OpenSsl.FreeAlgorithm(algorithm);
            if (output is null)
                return null;
            var copy = Scratch<byte>.Of(new ReadOnlySpan<byte>(output, length));
            OpenSsl.WipeBytes(output, (nuint)length, 0, 0);
            return copy;
        }
    }

    private static Outcome<AsymmetricAlgorithm> Traditional(CredentialPart part, string headers, ReadOnlySpan<byte> passphrase)
    {
        Span<nint> cipher = stackalloc nint[OpenSsl.CipherInfoWords];

        // OpenSSL 3 knows single DES by name, and then fails as for a wrong passphrase.
        if (
            headers.Contains(" DES-CBC,", StringComparison.Ordinal)
            || OpenSsl.ReadPemHeaders(Encoding.ASCII.GetBytes(headers + '\0'), cipher) != 1
        )
            return Unsupported;
        using var ended = Scratch<byte>.Of(passphrase, [0]);
        using var data = Scratch<byte>.Of(part.Der);
        var length = new CLong(data.Length);
        return OpenSsl.DecryptPem(cipher, data.Span, &length, 0, ended.Span) == 1
            ? Decrypted(part.Kind, data.Span[..(int)length.Value])
            : WrongPassphrase;
    }

    // One wrong passphrase in 256 leaves a padding that fits.
    private static Outcome<AsymmetricAlgorithm> Decrypted(CredentialKind kind, ReadOnlySpan<byte> der) =>
        DerParts.KindOf(der) == kind ? Plain(kind, der) : WrongPassphrase;

    private static Outcome<AsymmetricAlgorithm> Plain(CredentialKind kind, ReadOnlySpan<byte> der)
    {
        var opened = Import(der, (key, bytes) =>
        {
            if (kind == CredentialKind.EcPrivateKey && key is ECDsa curve)
                curve.ImportECPrivateKey(bytes, out _);
            else if (kind == CredentialKind.RsaPrivateKey && key is RSA rsa)
                rsa.ImportRSAPrivateKey(bytes, out _);
            else
                key.ImportPkcs8PrivateKey(bytes, out _);
        });
        return opened is null
            ? new Refusal(
                RefusalCode.InputUnsupported,
                "the private key is damaged, or one for neither ECDSA nor RSA; if it used to open, use a backup"
            )
            : opened;
    }

    // The key as the first of the two kinds that takes it; null where neither does.
    private static AsymmetricAlgorithm? Import(ReadOnlySpan<byte> der, Action<AsymmetricAlgorithm, ReadOnlySpan<byte>> import)
    {
        foreach (var create in (Func<AsymmetricAlgorithm>[])[ECDsa.Create, RSA.Create])
        {
            var candidate = create();
            try
            {
                import(candidate, der);
                return candidate;
            }
            catch (Exception refused) when (refused is CryptographicException or ArgumentException or PlatformNotSupportedException)
            {
                candidate.Dispose();
            }
        }

        return null;
    }
}
