using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Protocols.Dkls;

/// <summary>What a session signs, as each signer computes it for itself. All public.</summary>
/// <param name="Approved">The hash of the <see cref="ApprovedMessage"/>.</param>
/// <param name="Digest">h.</param>
/// <param name="Tweak">τ.</param>
/// <param name="Account">X′ = X + τ·G.</param>
internal sealed record SigningTarget(Hash256 Approved, PublicScalar Digest, PublicScalar Tweak, GroupElement Account)
{
    /// <summary>Derives the account of a key on secp256k1 by BIP-32. A key on P-256 has no accounts.</summary>
    /// <returns>The target; refused: a message that is no digest, a Taproot tweak, or a step that the key doesn't have.</returns>
    public static Outcome<SigningTarget> Of(SharedKey key, ApprovedMessage approved)
    {
        if (approved.Message.Length != Hash256.Length || approved.Variant.Length != 0)
            return new Refusal(RefusalCode.InputUnsupported, "ECDSA signs a digest of 32 bytes, without a Taproot tweak");
        var digest = key.Group.Reduce(approved.Message);
        if (key.ExtendedPublicKey is not { } root)
            return approved.Path.Depth == 0
                ? new SigningTarget(approved.Hash, digest, key.Group.Zero, key.PublicKey)
                : new Refusal(
                    RefusalCode.InputUnsupported,
                    $"a key on {key.Group} has no children: expected the path m, not {approved.Path}"
                );

        if (!ChildKeys.Derive(root, approved.Path).Is(out var child, out var refusal))
            return refusal;
        var account = key.Group.Decode(child.PublicKey.Compressed).Value;
        return new SigningTarget(approved.Hash, digest, child.Tweak, account);
    }
}
