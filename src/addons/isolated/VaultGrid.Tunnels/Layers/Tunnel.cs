using System.Buffers.Binary;

namespace VaultGrid.Tunnels;

/// <summary>
/// One end of a tunnel (SPEC.md): a key for each direction, packets counted, the last one marked. One caller at a time in each direction.
/// </summary>
public sealed class Tunnel : IDisposable
{
    /// <summary>Bytes that a packet has more than its content.</summary>
    public const int Overhead = 1 + XSalsa20Poly1305.TagLength;

    private const int KeyLength = XSalsa20Poly1305.KeyLength;

    private readonly SecretBytes _sending;
    private readonly SecretBytes _receiving;
    private ulong _sent;
    private ulong _received;
    private bool _hasSentLast;

    private Tunnel(SecretBytes sending, SecretBytes receiving) => (_sending, _receiving) = (sending, receiving);

    /// <summary>True once the peer's last packet has come: nothing was cut off.</summary>
    public bool HasEnded { get; private set; }

    /// <summary>The end of whoever asks. The ephemeral key stays the caller's, who uses it for nothing else.</summary>
    public static Outcome<Tunnel> Initiate(Handshake handshake, SecretIdentity own, SecretBytes ephemeral) =>
        Derive(
            handshake,
            isInitiator: true,
            X25519.Agree(ephemeral, handshake.ResponderEphemeral),
            X25519.Agree(ephemeral, handshake.Responder.AgreementKey),
            own.Agree(handshake.ResponderEphemeral),
            own.Agree(handshake.Responder.AgreementKey)
        );

    /// <summary>The end of whoever answers.</summary>
    public static Outcome<Tunnel> Respond(Handshake handshake, SecretIdentity own, SecretBytes ephemeral) =>
        Derive(
            handshake,
            isInitiator: false,
            X25519.Agree(ephemeral, handshake.InitiatorEphemeral),
            own.Agree(handshake.InitiatorEphemeral),
            X25519.Agree(ephemeral, handshake.Initiator.AgreementKey),
            own.Agree(handshake.Initiator.AgreementKey)
        );

    public byte[] Seal(ReadOnlySpan<byte> content, bool isLast = false)
    {
        if (_hasSentLast)
            throw new InvalidOperationException("The last packet was sent.");
        _hasSentLast = isLast;
        var mark = (byte)(isLast ? 1 : 0);
        return [mark, .. XSalsa20Poly1305.Seal(_sending, NonceOf(_sent++, mark), content)];
    }

    /// <summary>Opens the next packet; <c>call.invalid</c> for any other.</summary>
    public Outcome<byte[]> Open(ReadOnlySpan<byte> packet)
    {
        if (
            HasEnded
            || packet is not [0 or 1, ..]
            || XSalsa20Poly1305.Open(_receiving, NonceOf(_received, packet[0]), packet[1..]) is not { } content
        )
            return new Refusal(
                RefusalCode.CallInvalid,
                "a packet is not the next of this tunnel: it was changed, repeated, or sealed by somebody else"
            );
        (_received, HasEnded) = (_received + 1, packet[0] == 1);
        return content;
    }

    public void Dispose()
    {
        _sending.Dispose();
        _receiving.Dispose();
    }

    private static Outcome<Tunnel> Derive(Handshake handshake, bool isInitiator, params Outcome<SecretBytes>[] agreed)
    {
        using var joined = new SecretBuffer(agreed.Length * X25519.Length);
        foreach (var each in agreed.Where(each => each.Refusal is null))
        {
            using var shared = each.Value;
            joined.Write(shared);
        }

        if (agreed.Any(each => each.Refusal is not null))
            return new Refusal(RefusalCode.CallInvalid, "a key of the handshake has small order");
        using var material = joined.ToSecret();
        using var keys = HkdfSha256.Derive(material, handshake.Transcript.ToArray(), "VaultGrid/v1/tunnel-keys\0"u8, 2 * KeyLength);
        var (forth, back) = (keys.Slice(0, KeyLength), keys.Slice(KeyLength, KeyLength));
        return isInitiator ? new Tunnel(forth, back) : new Tunnel(back, forth);
    }

    private static byte[] NonceOf(ulong counter, byte mark)
    {
        var nonce = new byte[XSalsa20Poly1305.NonceLength];
        nonce[0] = mark;
        BinaryPrimitives.WriteUInt64BigEndian(nonce.AsSpan(^sizeof(ulong)), counter);
        return nonce;
    }
}
