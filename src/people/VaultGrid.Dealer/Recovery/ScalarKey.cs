using VaultGrid.Crypto.Groups;
using VaultGrid.Protocols;
using VaultGrid.Protocols.Frost;

namespace VaultGrid.Dealing;

/// <summary>A shared key in another group than secp256k1. Only Ed25519 has children.</summary>
/// <param name="kind">Its kind.</param>
/// <param name="shared">Its public side.</param>
/// <param name="secret">It belongs to this object.</param>
internal sealed class ScalarKey(KeyKind kind, SharedKey shared, SecretScalar secret) : WholeKey
{
    public override KeyFileText ToText() => shared.Group == PrimeGroup.P256 ? KeyFileText.Pkcs8(secret) : KeyFileText.Hex(secret);

    private protected override Outcome<SecretScalar> Derive(DerivationPath path)
    {
        if (path.Depth == 0)
            return secret.Clone();
        return kind.HasChildKeys()
            ? SigningKey.Of(FrostSuite.Ed25519, shared).Derive(path.Steps).Then<SecretScalar>(child => child.SecretOf(secret))
            : new Refusal(RefusalCode.InputUnsupported, $"a key of kind {kind.Name()} has no children");
    }

    private protected override void Release() => secret.Dispose();
}
