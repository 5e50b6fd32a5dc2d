namespace VaultGrid.Tunnels;

/// <summary>A party's two private keys, derived from one seed, which stays the caller's.</summary>
public sealed class SecretIdentity : IDisposable
{
    public const int SeedLength = 32;

    private readonly SecretBytes _agreement;
    private readonly SecretBytes _signing;

    public SecretIdentity(SecretBytes seed)
    {
        _agreement = HkdfSha256.Derive(seed, [], "VaultGrid/v1/remote-x25519\0"u8, X25519.Length);
        _signing = HkdfSha256.Derive(seed, [], "VaultGrid/v1/remote-ed25519\0"u8, Ed25519.SeedLength);
        Public = new PublicIdentity([.. X25519.PublicKey(_agreement), .. Ed25519.PublicKey(_signing)]);
    }

    public PublicIdentity Public { get; }

    /// <summary>Signs a statement, which starts with its tag.</summary>
    public byte[] Sign(ReadOnlySpan<byte> statement) => Ed25519.Sign(_signing, statement);

    /// <inheritdoc cref="X25519.Agree"/>
    public Outcome<SecretBytes> Agree(ReadOnlySpan<byte> peer) => X25519.Agree(_agreement, peer);

    public void Dispose()
    {
        _agreement.Dispose();
        _signing.Dispose();
    }
}
