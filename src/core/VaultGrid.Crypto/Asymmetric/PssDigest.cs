using System.Security.Cryptography;

namespace VaultGrid.Crypto;

/// <summary>What RSASSA-PSS signs. A digest's length tells its hash, which MGF1 uses too, and the salt is as long.</summary>
public static class PssDigest
{
    /// <summary>The hash of a digest with so many bytes, or <see cref="RefusalCode.InputMalformed"/>.</summary>
    public static Outcome<HashAlgorithmName> HashOf(int length) =>
        length switch
        {
            SHA256.HashSizeInBytes => HashAlgorithmName.SHA256,
            SHA384.HashSizeInBytes => HashAlgorithmName.SHA384,
            SHA512.HashSizeInBytes => HashAlgorithmName.SHA512,
            _ => new Refusal(RefusalCode.InputMalformed, $"rsa-pss signs a digest of 32, 48 or 64 bytes, not {length}"),
        };
}
