namespace VaultGrid.Agent.Kms;

/// <summary>A key of the catalogue in the terms of KMS.</summary>
/// <param name="Key">The key.</param>
/// <param name="Scope">The region and account under which the caller knows it.</param>
internal sealed record KmsKey(AgentKey Key, KmsArn Scope)
{
    public const string Symmetric = "SYMMETRIC_DEFAULT",
        RsaOaep = "RSAES_OAEP_SHA_256";

    public string Arn => Scope.OfKey(Key.Id);

    public KeyType Type => Key.Description.Type;

    public string Spec =>
        Type switch
        {
            KeyType.Secp256k1 => "ECC_SECG_P256K1",
            KeyType.P256 => "ECC_NIST_P256",
            KeyType.Ed25519 => "ECC_NIST_EDWARDS25519",
            KeyType.Rsa2048 => "RSA_2048",
            KeyType.Rsa3072 => "RSA_3072",
            KeyType.Symmetric => Symmetric,
            _ => throw new InvalidOperationException($"A key of type {Type} is not offered."),
        };

    /// <summary>AWS gives a key one usage. An RSA key here does both, and clients that check the usage are those that sign.</summary>
    public string Usage => Type == KeyType.Symmetric ? "ENCRYPT_DECRYPT" : "SIGN_VERIFY";

    /// <summary>Null for a key that only signs.</summary>
    public string? EncryptionAlgorithm =>
        Type switch
        {
            KeyType.Symmetric => Symmetric,
            KeyType.Rsa2048 or KeyType.Rsa3072 => RsaOaep,
            _ => null,
        };

    public IEnumerable<KmsAlgorithm> SigningAlgorithms => KmsAlgorithm.Of(Key.Description);

    /// <summary>False for keys that KMS can't use: BLS, Schnorr, and those whose policy allows no plain digest.</summary>
    public static bool IsOffered(AgentKey key) => key.Description.Type == KeyType.Symmetric || KmsAlgorithm.Of(key.Description).Any();
}
