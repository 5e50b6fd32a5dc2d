namespace VaultGrid.Channels;

/// <summary>
/// Finds frames in a stream of bytes that may be damaged: SLIP (RFC 1055) around the frame and its checksum. Damage costs the frames that
/// it touches and no others, and never more memory than one frame.
/// </summary>
internal sealed class SerialFraming
{
    /// <summary>The most bytes of one frame on the line, if every byte is escaped.</summary>
    public const int EncodedMax = 2 + (2 * (SerialFrame.Limit + ChecksumLength));

    private const int ChecksumLength = 8;
    private const byte End = 0xC0;
    private const byte Escape = 0xDB;
    private const byte EscapedEnd = 0xDC;
    private const byte EscapedEscape = 0xDD;

    private readonly byte[] _frame = new byte[SerialFrame.Limit + ChecksumLength];
    private int _length;
    private bool _isEscaped;
    private bool _isDamaged;

    public static byte[] Encode(SerialFrame frame)
    {
        var bytes = frame.ToBytes();

        // The first End cuts off whatever noise came before.
        var encoded = new List<byte>(2 * bytes.Length) { End };
        foreach (var value in bytes.Concat(Checksum(bytes)))
        {
            if (value is End or Escape)
                encoded.AddRange([Escape, value == End ? EscapedEnd : EscapedEscape]);
            else
                encoded.Add(value);
        }

        return [.. encoded, End];
    }

    /// <summary>Takes the next bytes from the line, and returns the intact frames that they complete.</summary>
    public List<SerialFrame> Take(ReadOnlySpan<byte> bytes)
    {
        var frames = new List<SerialFrame>();
        foreach (var value in bytes)
        {
            if (value != End)
                Append(value);
            else if (Finish() is { } frame)
                frames.Add(frame);
        }

        return frames;
    }

    private static byte[] Checksum(ReadOnlySpan<byte> frame) => Hash256.Sha256(frame).ToArray()[..ChecksumLength];

    private void Append(byte value)
    {
        if (_isEscaped)
        {
            _isEscaped = false;
            _isDamaged |= value is not (EscapedEnd or EscapedEscape);
            value = value == EscapedEnd ? End : Escape;
        }
        else if (value == Escape)
        {
            _isEscaped = true;
            return;
        }

        if (_length == _frame.Length)
            _isDamaged = true;
        else
            _frame[_length++] = value;
    }

    private SerialFrame? Finish()
    {
        var received = _frame.AsSpan(0, _isDamaged || _isEscaped ? 0 : _length);
        (_length, _isEscaped, _isDamaged) = (0, false, false);
        if (received.Length <= ChecksumLength)
            return null;
        var content = received[..^ChecksumLength];
        return PublicBytes.Equal(Checksum(content), received[^ChecksumLength..]) && SerialFrame.Parse(content).Is(out var frame, out _)
            ? frame
            : null;
    }
}
