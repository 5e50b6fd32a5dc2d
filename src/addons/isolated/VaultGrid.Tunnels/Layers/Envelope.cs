namespace VaultGrid.Tunnels;

/// <summary>The inner layer as platforms see it: the nonce that it spends, its sender, and the one packet for the node.</summary>
public sealed record Envelope(NonceId Nonce, PublicIdentity Device, byte[] Ephemeral, byte[] Packet) : IWired<Envelope>
{
    /// <summary>The most bytes of what is sealed in one.</summary>
    public const int ContentLimit = 100 * 1024;

    private const int Head = 108;

    /// <summary>Bytes of its encoding.</summary>
    public int Size => Head + Packet.Length;

    /// <summary>Seals for a node; the tunnel opens its answer.</summary>
    public static Outcome<(Envelope Envelope, Tunnel Tunnel)> Seal(
        SecretIdentity device,
        SecretBytes ephemeral,
        PublicIdentity node,
        NonceId nonce,
        byte[] nonceKey,
        byte[] content
    )
    {
        var handshake = new Handshake(TunnelLayer.Inner, device.Public, node, X25519.PublicKey(ephemeral), nonceKey);
        return Tunnel
            .Initiate(handshake, device, ephemeral)
            .Then<(Envelope, Tunnel)>(tunnel =>
                (new Envelope(nonce, device.Public, handshake.InitiatorEphemeral, tunnel.Seal(content, isLast: true)), tunnel)
            );
    }

    public static Envelope Read(ref WireReader reader) =>
        new(
            NonceId.Read(ref reader),
            PublicIdentity.Read(ref reader),
            reader.Fixed(X25519.Length).ToArray(),
            reader.Bytes(ContentLimit + Tunnel.Overhead).ToArray()
        );

    /// <summary>The node's end, from the nonce's private key.</summary>
    public Outcome<Tunnel> Accept(SecretIdentity node, SecretBytes nonce) =>
        Tunnel.Respond(new Handshake(TunnelLayer.Inner, Device, node.Public, Ephemeral, X25519.PublicKey(nonce)), node, nonce);

    public void Write(WireWriter writer) => writer.Put(Nonce).Put(Device).Fixed(Ephemeral).Bytes(Packet);
}
