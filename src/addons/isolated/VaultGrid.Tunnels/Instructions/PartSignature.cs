namespace VaultGrid.Tunnels;

/// <summary>A signature and its key. ECDSA: 33 bytes of key, and r, s and the recovery id (65). BIP-340 and Ed25519: 32 and 64.</summary>
public sealed record PartSignature(byte[] PublicKey, byte[] Signature) : IWired<PartSignature>
{
    public static PartSignature Read(ref WireReader reader) => new(reader.Bytes(33).ToArray(), reader.Bytes(65).ToArray());

    public void Write(WireWriter writer) => writer.Bytes(PublicKey).Bytes(Signature);
}
