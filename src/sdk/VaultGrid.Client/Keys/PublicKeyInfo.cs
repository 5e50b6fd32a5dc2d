namespace VaultGrid.Client;

/// <summary>The public key at one path of a key.</summary>
/// <param name="Type">Its curve.</param>
/// <param name="Bytes">The key, encoded as <see cref="KeyType"/> says.</param>
/// <param name="Extended">The same with its chain code (BIP-32); null unless it is a secp256k1 key with children.</param>
public sealed record PublicKeyInfo(KeyType Type, ReadOnlyMemory<byte> Bytes, ExtendedPublicKey? Extended = null)
{
    internal static Outcome<PublicKeyInfo> Of(ExtendedPublicKey key) =>
        new PublicKeyInfo(KeyType.Secp256k1, key.PublicKey.Compressed.ToArray(), key);
}
