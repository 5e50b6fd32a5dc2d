namespace VaultGrid.Model;

/// <summary>The names and properties of <see cref="SigningAlgorithm"/>.</summary>
public static class SigningAlgorithms
{
    /// <summary>The name in documents.</summary>
    public static string Name(this SigningAlgorithm algorithm) =>
        algorithm switch
        {
            SigningAlgorithm.EcdsaSecp256k1 => "ecdsa-secp256k1",
            SigningAlgorithm.Schnorr => "schnorr",
            SigningAlgorithm.Taproot => "taproot",
            SigningAlgorithm.Ed25519 => "ed25519",
            SigningAlgorithm.Bls => "bls",
            SigningAlgorithm.EcdsaP256 => "ecdsa-p256",
            _ => algorithm.Form()?.Name ?? throw new ArgumentOutOfRangeException(nameof(algorithm), algorithm, "Not a signing algorithm."),
        };

    /// <summary>True if it signs bytes whose meaning no enclave can read.</summary>
    public static bool IsRaw(this SigningAlgorithm algorithm) =>
        algorithm.SignsDigest()
        || algorithm is SigningAlgorithm.Schnorr or SigningAlgorithm.Taproot or SigningAlgorithm.Ed25519 or SigningAlgorithm.Bls;

    /// <summary>True if it signs a digest of 32 bytes that the caller computed.</summary>
    public static bool SignsDigest(this SigningAlgorithm algorithm) =>
        algorithm is SigningAlgorithm.EcdsaSecp256k1 or SigningAlgorithm.EcdsaP256;

    /// <summary>Reads a name.</summary>
    public static bool TryParse(string text, out SigningAlgorithm algorithm)
    {
        foreach (var candidate in Enum.GetValues<SigningAlgorithm>())
        {
            if (candidate.Name() != text)
                continue;
            algorithm = candidate;
            return true;
        }

        algorithm = default;
        return false;
    }

    /// <summary>True for the algorithm of a document whose signatures a raw one makes.</summary>
    internal static bool IsSignedWith(this SigningAlgorithm algorithm, SigningAlgorithm raw) =>
        algorithm.Form()?.SignedWith.Contains(raw) is true;
}
