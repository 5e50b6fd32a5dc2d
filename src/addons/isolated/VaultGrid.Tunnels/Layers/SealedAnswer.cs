namespace VaultGrid.Tunnels;

/// <summary>
/// A node's answer to an envelope. Without a packet where it could not open that: the nonce is spent or expired, or the envelope was
/// changed.
/// </summary>
public sealed record SealedAnswer(NonceId Nonce, byte[] Packet, Meter Meter = default) : IWired<SealedAnswer>
{
    /// <summary>The most bytes of an encoding.</summary>
    public const int Limit = 32 * 1024;

    private const int Head = 18;

    /// <summary>Bytes of its encoding.</summary>
    public int Size => Head + Packet.Length;

    public static SealedAnswer Read(ref WireReader reader) =>
        new(NonceId.Read(ref reader), reader.Bytes(Limit - Head).ToArray(), new Meter(reader.U8(), reader.U32(), reader.Flag()));

    public void Write(WireWriter writer) => writer.Put(Nonce).Bytes(Packet).U8(Meter.Keys).U32(Meter.Signatures).Flag(Meter.IsRefused);
}

/// <summary>What a metered node tells the platform beside an answer, for its accounts.</summary>
public readonly record struct Meter(byte Keys = 0, uint Signatures = 0, bool IsRefused = false);
