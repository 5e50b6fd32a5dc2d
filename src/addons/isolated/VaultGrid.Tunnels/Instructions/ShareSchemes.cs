namespace VaultGrid.Tunnels;

/// <summary>What keys in shares sign with. A key has one scheme: ECDSA by DKLs, or Schnorr by FROST.</summary>
public static class ShareSchemes
{
    /// <summary>True for a key in shares that signs by <see cref="EcdsaExchange"/>s.</summary>
    public static bool IsSharedEcdsa(this KeyView key) => key is { IsShared: true, Algorithm: SigningAlgorithm.EcdsaSecp256k1 };

    /// <summary>The number of a node's share; 0 for a node that has none.</summary>
    public static int ShareOf(this KeyView key, Hash256 node) => key.Holders.ToList().IndexOf(node) + 1;

    /// <summary>Why no such key is made: it could take funds and never sign.</summary>
    public static Refusal? Misfit(SigningAlgorithm algorithm, int signers) =>
        algorithm switch
        {
            SigningAlgorithm.Taproot or SigningAlgorithm.Ed25519 => null,
            SigningAlgorithm.EcdsaSecp256k1 when signers == EcdsaExchange.SignerCount => null,
            SigningAlgorithm.EcdsaSecp256k1 => new Refusal(
                RefusalCode.InputUnsupported,
                $"an ECDSA key in shares has {EcdsaExchange.SignerCount} signers, not {signers}"
            ),
            _ => new Refusal(RefusalCode.InputUnsupported, "keys in shares sign with ecdsa, taproot or ed25519"),
        };

    /// <summary>Why a key in shares doesn't sign this.</summary>
    public static Refusal? Misfit(KeyView key, Signable subject) =>
        !subject.Explain().Is(out var reading, out var unread) ? unread
        : key.IsSharedEcdsa() ? EcdsaExchange.PartOf(key, subject, reading).Refusal
        : FrostPart.Of(key, subject, reading).Refusal;
}
