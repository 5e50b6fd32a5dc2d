using System.Buffers.Binary;
using VaultGrid.Model.Json;

namespace VaultGrid.Dpk;

internal enum FrameKind : byte
{
    Refusal,
    Hello,
    Challenge,
    Envelope,
    Confirmation,
    Enrolment,
    Stage,
    SimProof,
    Token,
}

/// <summary>Messages on a stream: version (1), kind (1), length (2), body. A refusal may stand in place of any.</summary>
internal static class Frames
{
    private const byte Version = 1;
    private const int HeaderLength = 4,
        BodyLimit = 2048,
        DetailLimit = 600;

    public static async Task SendAsync(this Stream stream, FrameKind kind, byte[] body, CancellationToken cancellationToken)
    {
        await stream.WriteAsync((byte[])[Version, (byte)kind, (byte)(body.Length >> 8), (byte)body.Length, .. body], cancellationToken);
        await stream.FlushAsync(cancellationToken);
    }

    public static Task RefuseAsync(this Stream stream, Refusal refusal, CancellationToken cancellationToken) =>
        stream.SendAsync(
            FrameKind.Refusal,
            new WireWriter()
                .Text(refusal.Code.Name())
                .Text(string.Concat(refusal.Detail.Where(letter => !char.IsSurrogate(letter)).Take(DetailLimit)))
                .ToArray(),
            cancellationToken
        );

    public static async Task<Outcome<byte[]>> ReceiveAsync(this Stream stream, FrameKind expected, CancellationToken cancellationToken) =>
        (await stream.ReceiveAsync(cancellationToken)).Then<byte[]>(frame => frame.Kind == expected ? frame.Body : OutOfTurn);

    public static async Task<Outcome<(FrameKind Kind, byte[] Body)>> ReceiveAsync(this Stream stream, CancellationToken cancellationToken)
    {
        var header = new byte[HeaderLength];
        await stream.ReadExactlyAsync(header, cancellationToken);
        if (header[0] != Version)
            return new Refusal(RefusalCode.FrameVersion, $"the peer doesn't speak version {Version} of DPK");
        var (kind, length) = ((FrameKind)header[1], BinaryPrimitives.ReadUInt16BigEndian(header.AsSpan(2)));
        if (length > BodyLimit)
            return new Refusal(RefusalCode.FrameTooLarge, $"a message of DPK has at most {BodyLimit} bytes");
        var body = new byte[length];
        await stream.ReadExactlyAsync(body, cancellationToken);
        return kind == FrameKind.Refusal ? RefusalIn(body) : (kind, body);
    }

    public static Refusal OutOfTurn => new(RefusalCode.FrameMalformed, "a message came out of turn");

    private static Refusal RefusalIn(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        var (name, detail) = (reader.Text(BodyLimit), reader.Text(BodyLimit));
        return reader.AtEnd && RefusalCodes.TryParse(name, out var code) && PlainText.IsPlain(detail)
            ? new Refusal(code, $"the other side says: {detail}")
            : new Refusal(RefusalCode.FrameMalformed, "the other side refused, for a reason that can't be read");
    }
}
