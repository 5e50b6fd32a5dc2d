namespace VaultGrid.Tunnels;

/// <summary>The public keys of a device, a platform or a part of a node: X25519 for tunnels, Ed25519 for statements.</summary>
public sealed record PublicIdentity : IWired<PublicIdentity>
{
    private readonly byte[] _keys;

    internal PublicIdentity(byte[] keys) => (_keys, Id) = (keys, Hash256.Of("remote-identity", keys));

    public Hash256 Id { get; }

    public ReadOnlySpan<byte> AgreementKey => _keys.AsSpan(0, X25519.Length);

    public static PublicIdentity Read(ref WireReader reader) => new(reader.Fixed(X25519.Length + Ed25519.PublicKeyLength).ToArray());

    public void Write(WireWriter writer) => writer.Fixed(_keys);

    public bool Verifies(ReadOnlySpan<byte> statement, ReadOnlySpan<byte> signature) =>
        Ed25519.Verify(_keys.AsSpan(X25519.Length), statement, signature);

    public bool Equals(PublicIdentity? other) => Id == other?.Id;

    public override int GetHashCode() => Id.GetHashCode();

    public override string ToString() => Id.ToString();
}
