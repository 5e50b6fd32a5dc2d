namespace VaultGrid.Channels;

/// <summary>
/// The frames of a serial line (Serial/SPEC.md, "Queries and replies"). The outer side asks and the inner side replies. Every query
/// can be repeated without harm.
/// </summary>
internal enum SerialFrameKind : byte
{
    /// <summary>A part of a request.</summary>
    Push = 1,

    /// <summary>Asks for a part of a request's answer: from the offset, and at most of the length.</summary>
    Pull = 2,

    /// <summary>The answer has arrived, so the inner side may drop it and its request.</summary>
    Drop = 3,

    /// <summary>Nothing is left to carry.</summary>
    Close = 4,

    /// <summary>The query was taken. After a push, the offset is the number of the request's bytes that have arrived.</summary>
    Taken = 0x81,

    /// <summary>A part of an answer.</summary>
    Part = 0x82,

    /// <summary>The request has no answer yet.</summary>
    Waiting = 0x83,

    /// <summary>The inner side doesn't take this request, or no longer has it.</summary>
    Refused = 0x84,
}

/// <summary>A query or a reply. Members that its kind doesn't use are zero.</summary>
internal sealed record SerialFrame(SerialFrameKind Kind)
{
    public const int DataMax = 1024;

    public const int Limit = HeaderLength + DataMax;

    private const int HeaderLength = 2 + (4 * sizeof(uint)) + (2 * Hash256.Length);
    private const byte Version = 1;

    /// <summary>Numbers the queries. A reply has the number of its query.</summary>
    public uint Sequence { get; init; }

    /// <summary>The name of the request in its channel.</summary>
    public Hash256 Subject { get; init; }

    /// <summary>SHA-256 of the whole request, or in a <see cref="SerialFrameKind.Part"/> of the whole answer.</summary>
    public Hash256 Digest { get; init; }

    /// <summary>The length of the whole message, or in a <see cref="SerialFrameKind.Pull"/> of the part that is wanted.</summary>
    public int Length { get; init; }

    public int Offset { get; init; }

    public ReadOnlyMemory<byte> Data { get; init; }

    public bool IsReply => Kind >= SerialFrameKind.Taken;

    /// <summary>The reply to a pull: as much of an answer as it asks for.</summary>
    public SerialFrame PartOf(ReadOnlyMemory<byte> answer, Hash256 digest)
    {
        var offset = Math.Min(Offset, answer.Length);
        return new SerialFrame(SerialFrameKind.Part)
        {
            Digest = digest,
            Length = answer.Length,
            Offset = offset,
            Data = answer.Slice(offset, Math.Min(Math.Min(Length, DataMax), answer.Length - offset)),
        };
    }

    public byte[] ToBytes() =>
        new WireWriter(HeaderLength + Data.Length)
            .U8(Version)
            .U8((byte)Kind)
            .U32(Sequence)
            .Hash(Subject)
            .Hash(Digest)
            .U32((uint)Length)
            .U32((uint)Offset)
            .Bytes(Data.Span)
            .ToArray();

    public static Outcome<SerialFrame> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        if (reader.U8() != Version)
            reader.Fail($"it is not of version {Version}");
        var frame = new SerialFrame((SerialFrameKind)reader.U8())
        {
            Sequence = reader.U32(),
            Subject = reader.Hash(),
            Digest = reader.Hash(),
            Length = (int)reader.U32(),
            Offset = (int)reader.U32(),
            Data = reader.Bytes(DataMax).ToArray(),
        };
        if (!Enum.IsDefined(frame.Kind))
            reader.Fail("its kind is unknown");
        if ((uint)frame.Length > ChannelMessage.Limit || (uint)frame.Offset > ChannelMessage.Limit)
            reader.Fail($"a message has at most {ChannelMessage.Limit} bytes");
        return reader.End("a serial frame", out var refusal) ? frame : refusal;
    }
}
