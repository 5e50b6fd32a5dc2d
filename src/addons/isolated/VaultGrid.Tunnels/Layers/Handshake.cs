namespace VaultGrid.Tunnels;

/// <summary>The public side of a tunnel: its layer, both parties and their one-time keys.</summary>
public sealed record Handshake(
    TunnelLayer Layer,
    PublicIdentity Initiator,
    PublicIdentity Responder,
    byte[] InitiatorEphemeral,
    byte[] ResponderEphemeral
)
{
    public Hash256 Transcript =>
        Hash256.Of(
            "tunnel",
            new WireWriter().U8((byte)Layer).Put(Initiator).Put(Responder).Fixed(InitiatorEphemeral).Fixed(ResponderEphemeral).Written
        );
}

/// <summary>Where a tunnel ends.</summary>
public enum TunnelLayer
{
    /// <summary>At a platform, from a device or from a node's outer part.</summary>
    Outer,

    /// <summary>At a node's inner part, from a device.</summary>
    Inner,
}
