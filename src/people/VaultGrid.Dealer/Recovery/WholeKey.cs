using VaultGrid.Crypto.Groups;

namespace VaultGrid.Dealing;

/// <summary>A private key that was put together and fits its public key. It leaves locked memory only as a file's text.</summary>
public abstract class WholeKey : IDisposable
{
    private protected WholeKey() { }

    /// <summary>The key as the root of a BIP-32 tree; null in other groups than secp256k1.</summary>
    public ExtendedPublicKey? Extended => ExtendedAt(DerivationPath.Master);

    /// <summary>The same at a path; also null where the grid has no key there.</summary>
    public virtual ExtendedPublicKey? ExtendedAt(DerivationPath path) => null;

    /// <summary>The whole key, in the form that other programs import.</summary>
    public abstract KeyFileText ToText();

    /// <summary>The private key of one address, in hex.</summary>
    /// <returns>The text, or <c>input.unsupported</c>: the grid has no key at such a path.</returns>
    public Outcome<KeyFileText> ToText(DerivationPath path) => At(path, KeyFileText.Hex);

    /// <summary>The public key at a path, computed from the private key, in its group's encoding.</summary>
    /// <returns>The key, or <c>input.unsupported</c>: the grid has no key at such a path.</returns>
    public Outcome<GroupElement> PublicKeyAt(DerivationPath path) => At(path, secret => secret.TimesGenerator());

    /// <summary>Signs as the grid would have. ECDSA gives r ‖ s ‖ recovery id.</summary>
    /// <param name="path">The account that signs.</param>
    /// <param name="algorithm">A raw algorithm of the key's group, other than P-256's.</param>
    /// <param name="data">The message, or for ECDSA its digest.</param>
    /// <param name="tweak">For Taproot, which key of the account signs.</param>
    public Outcome<byte[]> Sign(DerivationPath path, SigningAlgorithm algorithm, ReadOnlyMemory<byte> data, TaprootTweak? tweak) =>
        At(path, secret => RawSignatures.Make(secret, algorithm, data.Span, tweak ?? TaprootTweak.None));

    /// <summary>Wipes the key.</summary>
    public void Dispose()
    {
        Release();
        GC.SuppressFinalize(this);
    }

    /// <summary>Always the same text.</summary>
    public sealed override string ToString() => "WholeKey(redacted)";

    private protected abstract Outcome<SecretScalar> Derive(DerivationPath path);

    private protected abstract void Release();

    private Outcome<T> At<T>(DerivationPath path, Func<SecretScalar, T> use)
        where T : class
    {
        ArgumentNullException.ThrowIfNull(path);
        if (!Derive(path).Is(out var secret, out var refusal))
            return refusal;
        using (secret)
            return use(secret);
    }
}
