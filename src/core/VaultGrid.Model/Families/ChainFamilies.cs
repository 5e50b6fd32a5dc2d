using System.Collections.Immutable;

namespace VaultGrid.Model;

/// <summary>
/// The chain families. A new one is a folder beside this file, a row here, and its members of <see cref="SigningAlgorithm"/> below.
/// </summary>
public static class ChainFamilies
{
    /// <summary>All families, in the order in which key kinds list their algorithms.</summary>
    public static ImmutableArray<ChainFamily> All { get; } =
    [EvmFamily.Instance, BitcoinFamily.Instance, SolanaFamily.Instance, TronFamily.Instance];

    /// <summary>The family of a chain such as <c>eip155:1</c>, by its namespace; <c>input.unsupported</c> for an unknown one.</summary>
    public static Outcome<ChainFamily> Of(string chain) =>
        Find(chain) is { } family
            ? family
            : new Refusal(
                RefusalCode.InputUnsupported,
                $"unknown chain '{BriefText.Line(chain, limit: 64)}': expected {string.Join(" or ", All.Select(one => $"{one.Namespace}:…"))}"
            );

    /// <summary>The family whose documents an algorithm signs; null for a raw algorithm.</summary>
    public static ChainFamily? Family(this SigningAlgorithm algorithm) =>
        All.FirstOrDefault(family => family.FormOf(algorithm) is not null);

    /// <summary>An address of any family as people type it, in its one spelling; <c>input.malformed</c> names the cause.</summary>
    public static Outcome<string> ReadAddress(string? text) =>
        All.Select(family => family.ReadAddress(text)).Where(read => read.Refusal is null).Select(read => read.Value).FirstOrDefault()
            is { } address
            ? address
            : All.FirstOrDefault(family => family.LooksLikeAddress(PastedText.Trim(text)))?.ReadAddress(text).Refusal
                ?? WrittenAddress.Normalize(text).Refusal!;

    /// <summary>As <see cref="Of"/>, with null for an unknown family and for no chain.</summary>
    internal static ChainFamily? Find(string chain)
    {
        ArgumentNullException.ThrowIfNull(chain);
        foreach (var family in All)
        {
            if (family.Has(chain))
                return family;
        }

        return null;
    }

    /// <summary>How an algorithm's documents travel; null for a raw algorithm.</summary>
    internal static DocumentForm? Form(this SigningAlgorithm algorithm) => algorithm.Family()?.FormOf(algorithm);
}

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

    /// <summary>A message of Solana, decoded by the enclave, for one or several of its signers: <c>solana-transaction</c>.</summary>
    SolanaTransaction,

    /// <summary>The <c>raw_data</c> of a Tron transaction, decoded by the enclave: <c>tron-transaction</c>.</summary>
    TronTransaction,
}
