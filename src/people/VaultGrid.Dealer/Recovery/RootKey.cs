using VaultGrid.Crypto.Groups;

namespace VaultGrid.Dealing;

/// <summary>A key on secp256k1: the root of a BIP-32 tree, whatever it signed with.</summary>
/// <param name="root">It belongs to this object.</param>
/// <param name="hasHardened">True for a cluster key. The grid never derived a hardened child of any other.</param>
internal sealed class RootKey(ExtendedPrivateKey root, bool hasHardened) : WholeKey
{
    /// <summary>Takes a root of a cluster key or a dealt key, if it is the one that the creation record names.</summary>
    public static Outcome<WholeKey> Of(ExtendedPrivateKey root, BackupSet set)
    {
        var extended = root.ToPublic();
        if (BirthRecord.FingerprintOf(extended.PublicKey.Compressed, extended.ChainCode) == set.Birth!.Fingerprint)
            return new RootKey(root, hasHardened: set.Birth.Kind.Custody() == KeyCustody.Copied);
        root.Dispose();
        return new Refusal(RefusalCode.InputMalformed, "the key in the backups is not the one that their creation record names");
    }

    public static ExtendedPrivateKey Extend(SecretScalar secret, ReadOnlySpan<byte> chainCode) =>
        ExtendedPrivateKey.Root(PrivateKey.From(secret.ToSecret()).Value, chainCode);

    public override KeyFileText ToText() => KeyFileText.Xprv(root);

    public override ExtendedPublicKey? ExtendedAt(DerivationPath path)
    {
        if (!ChildAt(path).Is(out var child, out _))
            return null;
        using (child)
            return child.ToPublic();
    }

    private protected override Outcome<SecretScalar> Derive(DerivationPath path)
    {
        if (!ChildAt(path).Is(out var child, out var refusal))
            return refusal;
        using (child)
        {
            Span<byte> scalar = stackalloc byte[PrivateKey.Length];
            child.PrivateKey.CopyTo(scalar);
            return PrimeGroup.Secp256k1.DecodeSecret(SecretBytes.Take(scalar));
        }
    }

    private protected override void Release() => root.Dispose();

    private Outcome<ExtendedPrivateKey> ChildAt(DerivationPath path)
    {
        // A wallet would derive it, and show an address that never had the funds.
        if (!hasHardened && path.Steps.ContainsAnyInRange(DerivationPath.Hardened, uint.MaxValue))
            return new Refusal(RefusalCode.InputUnsupported, $"this key has no hardened children: write {path} without the ' marks");
        return root.Derive(path);
    }
}
