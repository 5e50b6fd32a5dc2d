using System.Buffers;

namespace VaultGrid.Channels;

/// <summary>The message that is arriving in parts. There is one at a time, so a line holds at most one message's memory.</summary>
internal sealed class IncomingMessage
{
    private ArrayBufferWriter<byte> _bytes = new();
    private int _length;

    public Hash256 Digest { get; private set; }

    /// <summary>How many bytes have arrived, which is where the next part must begin.</summary>
    public int Count => _bytes.WrittenCount;

    /// <summary>Adds a part if it is the next one. A part of another message takes this one's place.</summary>
    /// <returns>Null while parts are missing; then the message, which nobody has verified.</returns>
    public Outcome<ChannelMessage>? Add(SerialFrame part) => AddBytes(part)?.Then(whole => ChannelMessage.Parse(whole.Span));

    /// <summary>The same for any bytes.</summary>
    public Outcome<ReadOnlyMemory<byte>>? AddBytes(SerialFrame part)
    {
        if (part.Digest != Digest || part.Length != _length)
            Begin(part.Digest, part.Length);
        if (part.Offset == Count)
            _bytes.Write(part.Data.Span);
        if (Count < _length)
            return null;

        var whole = _bytes.WrittenMemory;
        Begin(default, 0);
        if (Hash256.Sha256(whole.Span) != part.Digest)
            return new Refusal(RefusalCode.InputMalformed, "the parts of the message don't match its digest");
        return whole;
    }

    // The buffer grows with what arrives, not with what is announced.
    private void Begin(Hash256 digest, int length) => (Digest, _length, _bytes) = (digest, length, new());
}
