using System.Security.Cryptography;

namespace VaultGrid.Agent.Kms;

/// <summary>A signing algorithm of KMS for one type of key.</summary>
/// <param name="Name">Its name in KMS.</param>
/// <param name="Algorithm">The SDK's algorithm.</param>
/// <param name="Hash">The hash of a <c>RAW</c> message; null where the message itself is signed.</param>
internal sealed record KmsAlgorithm(string Name, KeyAlgorithm Algorithm, HashAlgorithmName? Hash)
{
    private static readonly KmsAlgorithm[] All =
    [
        new("ECDSA_SHA_256", SigningAlgorithm.EcdsaSecp256k1, HashAlgorithmName.SHA256),
        new("ECDSA_SHA_256", KeyAlgorithm.EcdsaP256, HashAlgorithmName.SHA256),
        new("ED25519_SHA_512", SigningAlgorithm.Ed25519, null),
        new("RSASSA_PKCS1_V1_5_SHA_256", KeyAlgorithm.RsaPkcs1, HashAlgorithmName.SHA256),
        new("RSASSA_PKCS1_V1_5_SHA_384", KeyAlgorithm.RsaPkcs1, HashAlgorithmName.SHA384),
        new("RSASSA_PKCS1_V1_5_SHA_512", KeyAlgorithm.RsaPkcs1, HashAlgorithmName.SHA512),
        new("RSASSA_PSS_SHA_256", KeyAlgorithm.RsaPss, HashAlgorithmName.SHA256),
        new("RSASSA_PSS_SHA_384", KeyAlgorithm.RsaPss, HashAlgorithmName.SHA384),
        new("RSASSA_PSS_SHA_512", KeyAlgorithm.RsaPss, HashAlgorithmName.SHA512),
    ];

    /// <summary>The algorithms of a key. Some clients take the first.</summary>
    public static IEnumerable<KmsAlgorithm> Of(KeyDescription key) => All.Where(each => key.Algorithms.Contains(each.Algorithm));

    /// <summary>The digest that is signed, or for Ed25519 the message.</summary>
    public KmsResult<byte[]> DigestOf(byte[] message, string? messageType)
    {
        if (messageType is null or "RAW")
            return Hash is { } raw ? CryptographicOperations.HashData(raw, message) : message;
        if (messageType != "DIGEST")
            return KmsError.Validation("MessageType must be RAW or DIGEST");
        if (Hash is not { } hash)
            return KmsError.Validation($"{Name} needs the MessageType RAW");
        var length =
            hash == HashAlgorithmName.SHA256 ? SHA256.HashSizeInBytes
            : hash == HashAlgorithmName.SHA384 ? SHA384.HashSizeInBytes
            : SHA512.HashSizeInBytes;
        return message.Length == length ? message : KmsError.Validation($"a DIGEST for {Name} has {length} bytes, not {message.Length}");
    }

    public SignInput InputOf(byte[] digest) =>
        new(Algorithm, Algorithm == KeyAlgorithm.RsaPkcs1 ? DigestInfo.Encode(Hash!.Value, digest) : digest);
}
