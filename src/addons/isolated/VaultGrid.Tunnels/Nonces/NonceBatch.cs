namespace VaultGrid.Tunnels;

/// <summary>
/// One-time X25519 keys of a node for one platform, under one Ed25519 and one Lamport signature. Its number is that of the Lamport key.
/// </summary>
public sealed record NonceBatch(
    uint Number,
    Hash256 Platform,
    DateTimeOffset Expires,
    byte[] Keys,
    byte[] Signature,
    byte[] LamportSignature
) : IWired<NonceBatch>
{
    /// <summary>The most nonces in one.</summary>
    public const int Limit = 1024;

    /// <summary>The most bytes beside the keys.</summary>
    public const int Overhead = 116 + LamportPublicKey.SignatureLimit;

    /// <summary>The same for a batch of a later generation of Lamport keys.</summary>
    public const int RenewedOverhead = 116 + LamportPublicKey.RenewedSignatureLimit;

    public int Count => Keys.Length / X25519.Length;

    public static NonceBatch Sign(
        SecretIdentity node,
        LamportSigner lamport,
        SecretBytes lamportSeed,
        Hash256 platform,
        DateTimeOffset expires,
        byte[] keys
    ) => new NonceBatch(lamport.Next, platform, expires, keys, [], []).Signed(node, digest => lamport.Sign(lamportSeed, digest));

    public static NonceBatch Sign(
        SecretIdentity node,
        RenewingLamportSigner lamport,
        SecretBytes lamportSeed,
        Hash256 platform,
        DateTimeOffset expires,
        byte[] keys
    ) => new NonceBatch(lamport.Next, platform, expires, keys, [], []).Signed(node, digest => lamport.Sign(lamportSeed, digest));

    public static NonceBatch Read(ref WireReader reader) =>
        new(
            reader.U32(),
            reader.Hash(),
            reader.Time(),
            reader.Bytes(Limit * X25519.Length).ToArray(),
            reader.Fixed(Ed25519.SignatureLength).ToArray(),
            reader.Bytes(LamportPublicKey.RenewedSignatureLimit).ToArray()
        );

    public void Write(WireWriter writer) => Terms(writer).Fixed(Signature).Bytes(LamportSignature);

    /// <summary>The batch, where both signatures are the node's and it is this platform's to deal out; else <c>call.invalid</c>.</summary>
    public Outcome<NonceBatch> Verify(NodeCard node, Hash256 platform)
    {
        var statement = Statement(node.Identity);
        return
            Platform == platform
            && node.Identity.Verifies(statement, Signature)
            && node.Lamport.Verifies(Number, Hash256.Sha256(statement), LamportSignature)
            ? this
            : new Refusal(RefusalCode.CallInvalid, $"the node '{node.Name}' did not sign these nonces for this platform");
    }

    /// <summary>A nonce's public key; <c>call.invalid</c>, <c>call.expired</c>.</summary>
    public Outcome<byte[]> KeyOf(NonceId nonce, DateTimeOffset now)
    {
        if (nonce.Batch != Number || nonce.Index >= Count)
            return new Refusal(RefusalCode.CallInvalid, "the nonce is none of those that the node signed");
        return now < Expires
            ? Keys.AsSpan((int)nonce.Index * X25519.Length, X25519.Length).ToArray()
            : new Refusal(RefusalCode.CallExpired, "the nonce has expired, or a clock is wrong");
    }

    private NonceBatch Signed(SecretIdentity node, Func<Hash256, byte[]> lamport)
    {
        var statement = Statement(node.Public);
        return this with { Signature = node.Sign(statement), LamportSignature = lamport(Hash256.Sha256(statement)) };
    }

    private byte[] Statement(PublicIdentity node) => Tagged.Statement("remote-nonces", Terms(new WireWriter().Put(node)).Written);

    private WireWriter Terms(WireWriter writer) => writer.U32(Number).Hash(Platform).Time(Expires).Bytes(Keys);
}
