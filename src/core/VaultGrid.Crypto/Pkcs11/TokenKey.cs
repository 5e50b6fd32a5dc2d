using System.Security.Cryptography;

namespace VaultGrid.Crypto.Pkcs11;

/// <summary>
/// A P-256 or RSA private key on a PKCS#11 token: it signs and decrypts there. Safe for several threads. Each signature is verified before
/// it is returned.
/// </summary>
public sealed class TokenKey : IDisposable
{
    private readonly TokenLogin _login;
    private readonly P256PublicKey? _p256;

    private TokenKey(Pkcs11Uri uri, TokenLogin login, byte[] spki, P256PublicKey? p256) =>
        (Uri, _login, SubjectPublicKeyInfo, _p256) = (uri, login, spki, p256);

    /// <summary>Where the key is.</summary>
    public Pkcs11Uri Uri { get; }

    /// <summary>The public key, DER.</summary>
    public ReadOnlyMemory<byte> SubjectPublicKeyInfo { get; }

    // DigestInfo of SHA-256, up to the hash (RFC 8017, 9.2).
    private static ReadOnlySpan<byte> Sha256DigestInfo =>
        [0x30, 0x31, 0x30, 0x0D, 0x06, 0x09, 0x60, 0x86, 0x48, 0x01, 0x65, 0x03, 0x04, 0x02, 0x01, 0x05, 0x00, 0x04, 0x20];

    /// <summary>Logs in to the one token that a URI selects, and finds its one private key.</summary>
    /// <param name="uri">The key.</param>
    /// <param name="ask">Asked where the URI has no <c>pin-source</c>.</param>
    /// <returns>The key, or <c>store.sealed</c>: module, token, PIN or key is missing or wrong.</returns>
    public static Outcome<TokenKey> Open(Pkcs11Uri uri, AskForPin? ask = null)
    {
        ArgumentNullException.ThrowIfNull(uri);
        return CryptokiModule.Load(uri.ModulePath).Then(module => Open(module, uri, ask));
    }

    /// <summary>Signs with SHA-256: ECDSA as DER, or RSA with this padding (for PSS a salt of 32 bytes).</summary>
    /// <exception cref="IOException">The token refuses, or is gone.</exception>
    public byte[] Sign(ReadOnlySpan<byte> message, RSASignaturePadding padding) => SignHash(SHA256.HashData(message), padding);

    /// <summary>Opens a <see cref="SealedBox"/> by ECDH, or RSA-OAEP with SHA-256.</summary>
    /// <param name="box">What was sealed.</param>
    /// <param name="header">Transcript and additional data of a sealed box.</param>
    /// <returns>The plaintext; <c>input.malformed</c>: it doesn't open; <c>input.unsupported</c>: the token refuses to decrypt.</returns>
    public Outcome<SecretBytes> Decrypt(ReadOnlySpan<byte> box, ReadOnlySpan<byte> header)
    {
        try
        {
            if (_p256 is not null)
                return SealedBox.Open(_p256, peer => Use((session, key, _) => session.Agree(key, peer)), header, header, box);
            var ciphertext = box.ToArray();
            return Use((session, key, pin) => session.DecryptOaep(key, ciphertext, pin));
        }
        catch (CryptokiException refused) when (!Cryptoki.IsLost(refused.Returned))
        {
            var needed = _p256 is null ? "RSA-OAEP with SHA-256 (CKA_DECRYPT)" : "ECDH (CKA_DERIVE)";
            return new Refusal(RefusalCode.InputUnsupported, $"{Uri} can only sign: the token refuses {needed}: {refused.Message}");
        }
    }

    /// <summary>
    /// The key in the form that <c>SslStream</c> takes. The result owns this object, and disposes of it once OpenSSL holds it no more.
    /// </summary>
    /// <returns>The key, or <c>input.unsupported</c>: it is RSA, or this isn't Linux. This object then stays the caller's.</returns>
    public Outcome<ECDsa> ForTls() =>
        _p256 is not null && OperatingSystem.IsLinux()
            ? OpenSslTokenKey.Wrap(this, _p256)
            : new Refusal(RefusalCode.InputUnsupported, $"{Uri}: TLS takes a key on a token only if it is P-256, and only on Linux");

    /// <summary>Closes the session and wipes the PIN.</summary>
    public void Dispose() => _login.Dispose();

    /// <summary>The URI without its query.</summary>
    public override string ToString() => Uri.ToString();

    internal static Outcome<TokenKey> Open(CryptokiModule module, Pkcs11Uri uri, AskForPin? ask)
    {
        TokenLogin? login = null;
        try
        {
            login = TokenLogin.Open(module, uri, ask);
            var (spki, p256) = login.Use(session => PublicKeyOf(session, PrivateKey(session, uri)));
            return new TokenKey(uri, login, spki, p256);
        }
        catch (IOException failed)
        {
            login?.Dispose();
            return new Refusal(RefusalCode.StoreSealed, $"{uri}: {failed.Message}");
        }
    }

    internal byte[] SignHash(byte[] hash, RSASignaturePadding padding)
    {
        var mechanism =
            _p256 is not null ? Cryptoki.Ecdsa
            : padding == RSASignaturePadding.Pss ? Cryptoki.RsaPss
            : Cryptoki.RsaPkcs1;
        byte[] input = mechanism == Cryptoki.RsaPkcs1 ? [.. Sha256DigestInfo, .. hash] : hash;
        var signature = Use((session, key, pin) => session.Sign(key, mechanism, input, pin));

        // A faulty signature could give the key away, and the token's public key object may be another key's.
        return Verifies(hash, signature, padding)
            ? signature
            : throw new IOException($"a signature of {Uri} does not verify under its public key");
    }

    private static nuint PrivateKey(CryptokiSession session, Pkcs11Uri uri)
    {
        var found = Find(session, Cryptoki.PrivateKeyClass, uri.Id, uri.Label);
        return found is [var only]
            ? only
            : throw new IOException($"{found.Length} private keys match, expected one: select it by object= or id=");
    }

    // The two halves of a pair have the same CKA_ID; where that is empty, the same label.
    private static (byte[] Spki, P256PublicKey? P256) PublicKeyOf(CryptokiSession session, nuint key)
    {
        if (session.PublicKeyInfo(key, rsa: true) is { } rsa)
            return (rsa, null);
        var found = session.Attribute(key, Cryptoki.Id) is { Length: > 0 } id
            ? Find(session, Cryptoki.PublicKeyClass, id, null)
            : Find(session, Cryptoki.PublicKeyClass, null, session.Attribute(key, Cryptoki.Label));
        if (found is not [var only])
            throw new IOException($"{found.Length} public key objects have the private key's id, expected one");
        return session.PublicKeyInfo(only, rsa: false) is { } spki && P256PublicKey.ParseSubjectPublicKeyInfo(spki).Is(out var p256, out _)
            ? (spki, p256)
            : throw new IOException("the key is neither P-256 nor RSA");
    }

    private static nuint[] Find(CryptokiSession session, nuint kind, byte[]? id, byte[]? label)
    {
        using var template = new CryptokiTemplate().Number(Cryptoki.Class, kind);
        if (id is not null)
            template.Bytes(Cryptoki.Id, id);
        if (label is not null)
            template.Bytes(Cryptoki.Label, label);
        return session.Find(template);
    }

    // The key is found at each use: its handle ends with the session.
    private T Use<T>(Func<CryptokiSession, nuint, SecretBytes?, T> work) =>
        _login.Use(session =>
        {
            var key = PrivateKey(session, Uri);
            return work(session, key, session.Attribute(key, Cryptoki.AlwaysAuthenticate) is [1] ? _login.Pin : null);
        });

    private bool Verifies(byte[] hash, byte[] signature, RSASignaturePadding padding)
    {
        using AsymmetricAlgorithm key = _p256 is null ? RSA.Create() : ECDsa.Create();
        key.ImportSubjectPublicKeyInfo(SubjectPublicKeyInfo.Span, out _);
        return key is RSA rsa
            ? rsa.VerifyHash(hash, signature, HashAlgorithmName.SHA256, padding)
            : ((ECDsa)key).VerifyHash(hash, signature, DSASignatureFormat.Rfc3279DerSequence);
    }
}
