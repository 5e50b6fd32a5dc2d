namespace VaultGrid.Model;

/// <summary>How a key signs, as requests and policies name it.</summary>
public enum SigningAlgorithm
{
    /// <summary>ECDSA on secp256k1 over a raw 32-byte digest: <c>ecdsa-secp256k1</c>.</summary>
    EcdsaSecp256k1,

    /// <summary>An Ethereum transaction, decoded by the enclave: <c>ethereum-transaction</c>.</summary>
    EthereumTransaction,

    /// <summary>Schnorr on secp256k1 as FROST(secp256k1, SHA-256) of RFC 9591 has it, over a message: <c>schnorr</c>.</summary>
    Schnorr,

    /// <summary>BIP-340 over a message, under a key, a child of it or a taproot output: <c>taproot</c>.</summary>
    Taproot,

    /// <summary>Ed25519 (RFC 8032) over a message: <c>ed25519</c>.</summary>
    Ed25519,

    /// <summary>
    /// BLS as Ethereum's consensus has it (<c>BLS_SIG_BLS12381G2_XMD:SHA-256_SSWU_RO_POP_</c>) over a message: <c>bls</c>.
    /// </summary>
    Bls,

    /// <summary>Typed data of Ethereum (EIP-712), decoded by the enclave: <c>ethereum-typed-data</c>.</summary>
    EthereumTypedData,

    /// <summary>A personal message of Ethereum (EIP-191): <c>ethereum-message</c>.</summary>
    EthereumMessage,

    /// <summary>All inputs of a PSBT that an account can spend: <c>bitcoin-transaction</c>.</summary>
    BitcoinTransaction,

    /// <summary>A message for an address of segwit or taproot (BIP-322): <c>bitcoin-message</c>.</summary>
    BitcoinMessage,

    /// <summary>
    /// A message as older programs verify it, for addresses of a key from before taproot (BIP-137): <c>bitcoin-message-bip137</c>.
    /// </summary>
    BitcoinMessageLegacy,

    /// <summary>ECDSA on P-256 over a raw 32-byte digest, which is the message; the signature is in DER: <c>ecdsa-p256</c>.</summary>
    EcdsaP256,
}

/// <summary>The names and properties of <see cref="SigningAlgorithm"/>.</summary>
public static class SigningAlgorithms
{
    /// <summary>The name in documents.</summary>
    public static string Name(this SigningAlgorithm algorithm) =>
        algorithm switch
        {
            SigningAlgorithm.EcdsaSecp256k1 => "ecdsa-secp256k1",
            SigningAlgorithm.EthereumTransaction => "ethereum-transaction",
            SigningAlgorithm.Schnorr => "schnorr",
            SigningAlgorithm.Taproot => "taproot",
            SigningAlgorithm.Ed25519 => "ed25519",
            SigningAlgorithm.Bls => "bls",
            SigningAlgorithm.EthereumTypedData => "ethereum-typed-data",
            SigningAlgorithm.EthereumMessage => "ethereum-message",
            SigningAlgorithm.BitcoinTransaction => "bitcoin-transaction",
            SigningAlgorithm.BitcoinMessage => "bitcoin-message",
            SigningAlgorithm.BitcoinMessageLegacy => "bitcoin-message-bip137",
            SigningAlgorithm.EcdsaP256 => "ecdsa-p256",
            _ => throw new ArgumentOutOfRangeException(nameof(algorithm), algorithm, "Not a signing algorithm."),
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
}
