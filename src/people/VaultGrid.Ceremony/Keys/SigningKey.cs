using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Pkcs11;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Ceremony.Keys;

/// <summary>A person's or a CA's private key, P-256 or RSA, in memory or on a token. Keys of vaults never come here.</summary>
public abstract class SigningKey : IDisposable
{
    private protected SigningKey(CertificateKey publicKey) => Public = publicKey;

    /// <summary>The public half.</summary>
    public CertificateKey Public { get; }

    /// <summary>Where the key is, if on a token; else null.</summary>
    public virtual Pkcs11Uri? Token => null;

    /// <summary>Draws a new key.</summary>
    public static SigningKey Generate(SigningKeyKind kind) =>
        SoftwareSigningKey
            .Own(
                kind switch
                {
                    SigningKeyKind.P256 => ECDsa.Create(ECCurve.NamedCurves.nistP256),
                    SigningKeyKind.Rsa3072 => RSA.Create(3072),
                    _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "Not a kind of key."),
                }
            )
            .Value;

    /// <summary>Finds a key on a token: the refusals of <see cref="TokenKey"/>, and <c>certificate.weak</c>.</summary>
    public static Outcome<SigningKey> OnToken(Pkcs11Uri uri, AskForPin? askForPin) =>
        TokenKey.Open(uri, askForPin).Then(TokenSigningKey.Own);

    /// <summary>Signs a tagged statement: ECDSA with SHA-256 as DER, or RSA-PSS with SHA-256 and a salt of 32 bytes.</summary>
    public abstract byte[] SignStatement(ReadOnlySpan<byte> statement);

    /// <summary>
    /// Opens what was sealed to this key as an administrator's: to a P-256 key a sealed box with the header as transcript and additional
    /// data, to an RSA key OAEP with SHA-256. <c>input.unsupported</c>: the key can only sign.
    /// </summary>
    /// <param name="box">What was sealed.</param>
    /// <param name="header">What it is bound to.</param>
    public abstract Outcome<SecretBytes> Open(ReadOnlySpan<byte> box, ReadOnlySpan<byte> header);

    /// <summary>Seals a random value to this key and opens it: null where that works, else why the key can't open a backup.</summary>
    public Refusal? TryOpening()
    {
        using var probe = SecretBytes.Random(Hash256.Length);
        if (Open(Public.Seal([], probe), []).Is(out var opened, out var refusal))
            opened.Dispose();
        return refusal;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Release();
        GC.SuppressFinalize(this);
    }

    internal abstract X509SignatureGenerator CertificateSigner();

    private protected abstract void Release();
}
