using System.Globalization;

namespace VaultGrid.Channels;

/// <summary>
/// A message as short lines of capital letters, digits and a few signs (the alphanumeric mode of QR codes, ISO/IEC 18004): each says to
/// which message it belongs, which part of how many it is, and carries a checksum. Lines may come in any order, and more than once.
/// <c>VGC1:&lt;message&gt;:&lt;part&gt;/&lt;parts&gt;:&lt;checksum&gt;:&lt;bytes in Base32&gt;</c>; the lines of a parcel begin with
/// <c>VGC2</c>.
/// </summary>
public static class ChunkText
{
    /// <summary>Bytes of a message in one line: a QR code that a camera reads from a screen or from paper.</summary>
    public const int PayloadLength = 600;

    /// <summary>The most parts of a message.</summary>
    public const int MostParts = (ChannelMessage.Limit / PayloadLength) + 1;

    internal const string Prefix = "VGC1";
    internal const string ParcelPrefix = "VGC2";
    internal const int ParcelPayloadLength = 1000;
    internal const int NameLength = 16;
    internal const int ChecksumLength = 5;

    /// <summary>Cuts a message into lines.</summary>
    public static IReadOnlyList<string> Split(ReadOnlySpan<byte> message) => Split(message, Prefix, PayloadLength);

    /// <summary>Cuts a <see cref="Parcel"/> into as few lines as hold it, all about as long.</summary>
    public static IReadOnlyList<string> SplitParcel(ReadOnlySpan<byte> parcel)
    {
        var parts = ((parcel.Length - 1) / ParcelPayloadLength) + 1;
        return Split(parcel, ParcelPrefix, (parcel.Length + parts - 1) / parts);
    }

    /// <summary>
    /// Whether a line holds a part of a message, be it a damaged one. Readers of pictures also see bar codes of other kinds where there are
    /// none.
    /// </summary>
    public static bool IsIn(string line)
    {
        ArgumentNullException.ThrowIfNull(line);
        return line.Contains(Prefix + ":", StringComparison.Ordinal) || line.Contains(ParcelPrefix + ":", StringComparison.Ordinal);
    }

    /// <summary>The first 16 bytes of the message's SHA-256: its name in its lines.</summary>
    internal static byte[] NameOf(ReadOnlySpan<byte> message) => Hash256.Sha256(message).ToArray()[..NameLength];

    internal static byte[] Checksum(string head, ReadOnlySpan<byte> payload) =>
        Hash256.Sha256([.. System.Text.Encoding.ASCII.GetBytes(head), (byte)':', .. payload]).ToArray()[..ChecksumLength];

    private static string[] Split(ReadOnlySpan<byte> message, string prefix, int length)
    {
        if (message.IsEmpty || message.Length > ChannelMessage.Limit)
            throw new ArgumentException($"A message has 1 to {ChannelMessage.Limit} bytes.", nameof(message));
        var name = Base32.Encode(NameOf(message));
        var parts = (message.Length + length - 1) / length;
        var lines = new string[parts];
        for (var i = 0; i < parts; i++)
        {
            var payload = message[(i * length)..Math.Min((i + 1) * length, message.Length)];
            var head = string.Create(CultureInfo.InvariantCulture, $"{prefix}:{name}:{i + 1}/{parts}");
            lines[i] = $"{head}:{Base32.Encode(Checksum(head, payload))}:{Base32.Encode(payload)}";
        }

        return lines;
    }
}
