using System.Security.Cryptography;

namespace VaultGrid.Crypto;

/// <summary>
/// A file of certificates, revocation lists and keys as people have it: PEM in any order and text encoding, DER, or PKCS#12. Its content
/// says which, not its name. A private key in it never becomes a string, and is wiped on dispose.
/// </summary>
public sealed class CredentialFile : IDisposable
{
    /// <summary>The largest file, in bytes: every CA of a grid with a long list.</summary>
    public const int Limit = 32 << 20;

    private readonly List<CredentialPart> _parts = [];
    private Scratch<byte>? _passphrase;
    private bool? _isEncrypted;

    private CredentialFile(string name) => Name = name;

    /// <summary>What refusals call it.</summary>
    public string Name { get; }

    /// <summary>What it holds, in its order.</summary>
    public IEnumerable<CredentialKind> Kinds => _parts.Select(part => part.Kind);

    /// <summary>True where its private key takes a passphrase.</summary>
    public bool IsEncrypted => _isEncrypted ??= Key?.IsEncrypted ?? false;

    /// <summary>True where its certificates take one too.</summary>
    public bool HidesCertificates => Key?.Kind == CredentialKind.Pkcs12 && IsEncrypted;

    /// <summary>What the owner of a private key that isn't encrypted is to be told; else null.</summary>
    public string? Warning =>
        Key is null || IsEncrypted
            ? null
            : $"the private key in {Name} isn't encrypted: whoever reads the file has it ('openssl pkey -aes256 -in OLD -out NEW' encrypts it)";

    private CredentialPart? Key => _parts.Find(part => part.IsKey);

    private ReadOnlySpan<byte> Passphrase => _passphrase is not null && IsEncrypted ? _passphrase.Span : default;

    /// <summary>Reads a file: <c>input.malformed</c> where a part of it is damaged, <c>input.too-large</c>.</summary>
    /// <exception cref="IOException">It can't be read.</exception>
    public static Outcome<CredentialFile> Load(string path)
    {
        using var stream = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.Read, bufferSize: 0);
        return Load(stream, path);
    }

    /// <summary>The same from a stream, which may be a pipe.</summary>
    public static Outcome<CredentialFile> Load(Stream stream, string name)
    {
        ArgumentNullException.ThrowIfNull(stream);
        var (room, length) = (new Scratch<byte>(16 << 10), 0);
        try
        {
            while (length <= Limit && stream.Read(room.Span[length..]) is > 0 and var count)
            {
                if ((length += count) < room.Length)
                    continue;
                using var full = room;
                room = new Scratch<byte>(2 * length);
                full.Span.CopyTo(room.Span);
            }

            return Of(room.Span[..length], name);
        }
        finally
        {
            room.Dispose();
        }
    }

    /// <summary>The same from its bytes, which stay the caller's to wipe.</summary>
    public static Outcome<CredentialFile> Of(ReadOnlySpan<byte> bytes, string name)
    {
        if (bytes.Length > Limit)
            return TooLarge(name);
        if (DerParts.Begins(bytes))
        {
            var file = new CredentialFile(name);
            return file.Whole(DerParts.TryAdd(bytes, file._parts), "its DER is damaged or cut short");
        }

        using var text = new Scratch<char>(bytes.Length);
        text.Length = SavedText.CopyTo(bytes, text.Span);
        return OfPem(text.Span, name);
    }

    /// <summary>The same from a PEM text.</summary>
    public static Outcome<CredentialFile> OfPem(ReadOnlySpan<char> text, string name)
    {
        if (text.Length > Limit)
            return TooLarge(name);
        var file = new CredentialFile(name);
        return file.Whole(PemParts.TryAdd(text, file._parts), "it has a damaged PEM block");
    }

    /// <summary>Gives it the passphrase, UTF-8, which is looked at only where it <see cref="IsEncrypted"/>.</summary>
    public void UsePassphrase(ReadOnlySpan<byte> passphrase)
    {
        _passphrase?.Dispose();
        _passphrase = Scratch<byte>.Of(passphrase);
    }

    /// <inheritdoc cref="UsePassphrase(ReadOnlySpan{byte})"/>
    public void UsePassphrase(SecretBytes passphrase)
    {
        ArgumentNullException.ThrowIfNull(passphrase);
        UsePassphrase(passphrase.Span);
        GC.KeepAlive(passphrase);
    }

    /// <summary>The DER of all parts of one kind; never of a private key.</summary>
    public IReadOnlyList<ReadOnlyMemory<byte>> All(CredentialKind kind) =>
        [.. _parts.Where(part => part.Kind == kind && !part.IsKey).Select(part => (ReadOnlyMemory<byte>)part.Der.ToArray())];

    /// <summary>The DER of its certificates, those inside PKCS#12 too: <c>store.sealed</c>, <c>input.unsupported</c>.</summary>
    public Outcome<List<ReadOnlyMemory<byte>>> Certificates()
    {
        if (Key is not { Kind: CredentialKind.Pkcs12 } store)
            return All(CredentialKind.Certificate).ToList();
        return Pkcs12Store.Certificates(store.Der, Passphrase).Is(out var all, out var refusal) ? all : Named(refusal);
    }

    /// <summary>Opens its first private key.</summary>
    /// <returns>
    /// An <see cref="ECDsa"/> or <see cref="RSA"/> of the caller's own; <c>input.malformed</c>: there is none, or it is damaged;
    /// <c>input.unsupported</c>: its encryption isn't read, or it is of another kind; <c>store.sealed</c>: the passphrase is wrong or
    /// missing.
    /// </returns>
    public Outcome<AsymmetricAlgorithm> OpenKey()
    {
        if (Key is not { } part)
            return Named(new Refusal(RefusalCode.InputMalformed, "it holds no private key in PEM, DER or PKCS#12"));
        if (!KeyDecryption.Open(part, Passphrase).Is(out var key, out var refusal))
            return Named(refusal);
        if (key is not ECDsa pair || HalvesMatch(pair))
            return key;
        key.Dispose();
        return Named(new Refusal(RefusalCode.InputMalformed, "the private key doesn't match its public key: it is damaged, use a backup"));
    }

    /// <summary>A refusal that names this file as the one at fault.</summary>
    public Refusal Named(Refusal refusal)
    {
        ArgumentNullException.ThrowIfNull(refusal);
        return refusal with { Detail = $"{Name}: {refusal.Detail}" };
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _parts.ForEach(part => part.Dispose());
        _passphrase?.Dispose();
    }

    private static Refusal TooLarge(string name) => new(RefusalCode.InputTooLarge, $"{name} has more than {Limit} bytes");

    // The platform imports both halves unchecked, so a damaged scalar would pass for another key.
    private static bool HalvesMatch(ECDsa pair)
    {
        try
        {
            var probe = "key pair check"u8;
            return pair.VerifyData(probe, pair.SignData(probe, HashAlgorithmName.SHA256), HashAlgorithmName.SHA256);
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    private Outcome<CredentialFile> Whole(bool isWhole, string fault)
    {
        if (isWhole)
            return this;
        Dispose();
        return Named(new Refusal(RefusalCode.InputMalformed, fault));
    }
}
