using FsCheck;
using FsCheck.Fluent;
using VaultGrid.Channels;

namespace VaultGrid.Relay.Tests;

/// <summary>Frames in a stream of bytes: whatever happens to the bytes, only frames that were sent come out.</summary>
public sealed class SerialFramingTests
{
    // Half of them are SLIP's own bytes.
    private static readonly Gen<byte> Bytes = Gen.OneOf(
        Gen.Elements<byte>(0xC0, 0xDB, 0xDC, 0xDD),
        Gen.Choose(0, 255).Select(value => (byte)value)
    );

    private static readonly Gen<SerialFrame> Frames =
        from kind in Gen.Elements(Enum.GetValues<SerialFrameKind>())
        from sequence in Gen.Choose(0, int.MaxValue - 1)
        from offset in Gen.Choose(0, ChannelMessage.Limit)
        from size in Gen.OneOf(Gen.Choose(0, 40), Gen.Constant(SerialFrame.DataMax))
        from data in Bytes.ArrayOf(size)
        select new SerialFrame(kind)
        {
            Sequence = (uint)sequence,
            Subject = Hash256.Sha256(data),
            Offset = offset,
            Data = data,
        };

    [Fact]
    public void The_bytes_of_a_frame_are_frozen()
    {
        var frame = new SerialFrame(SerialFrameKind.Push)
        {
            Sequence = 7,
            Subject = new Hash256(Enumerable.Repeat((byte)0x11, 32).ToArray()),
            Digest = new Hash256(Enumerable.Repeat((byte)0x22, 32).ToArray()),
            Length = 0x300,
            Offset = 0x100,
            Data = new byte[] { 0xC0, 0xDB, 0x0A },
        };
        Assert.Equal(
            $"0xc0010100000007{new string('1', 64)}{new string('2', 64)}000003000000010000000003dbdcdbdd0abdc67e9da9cac7dec0",
            Hex.Encode(SerialFraming.Encode(frame))
        );
    }

    [Fact]
    public void Frames_arrive_however_the_stream_is_divided() =>
        Frames
            .ArrayOf(3)
            .Zip(Gen.Choose(1, 3000))
            .Holds(sample =>
            {
                var (frames, size) = sample;
                var framing = new SerialFraming();
                var received = frames.SelectMany(SerialFraming.Encode).Chunk(size).SelectMany(bytes => framing.Take(bytes));
                Assert.Equal(frames.Select(Text), received.Select(Text).ToList());
            });

    [Fact]
    public void Noise_between_frames_costs_no_frame() =>
        Frames
            .ArrayOf(3)
            .Zip(Bytes.ArrayOf())
            .Holds(sample =>
            {
                var (frames, noise) = sample;
                byte[] line = [.. frames.SelectMany(frame => noise.Concat(SerialFraming.Encode(frame)))];
                Assert.Equal(frames.Select(Text), new SerialFraming().Take(line).Select(Text));
            });

    [Fact]
    public void Changed_lost_or_repeated_bytes_cost_only_their_frame() =>
        (
            from frames in Frames.ArrayOf(3)
            let sent = SerialFraming.Encode(frames[1])
            from at in Gen.Choose(1, sent.Length - 2)
            from count in Gen.Choose(1, Math.Min(20, sent.Length - 1 - at))
            from mask in Gen.Choose(1, 255)
            from damaged in Gen.Elements<byte[]>(
                [.. sent[..at], (byte)(sent[at] ^ mask), .. sent[(at + 1)..]],
                [.. sent[..at], .. sent[(at + count)..]],
                [.. sent[..(at + count)], .. sent[at..]]
            )
            select (frames, damaged)
        ).Holds(sample =>
        {
            var (frames, damaged) = sample;
            byte[] line = [.. SerialFraming.Encode(frames[0]), .. damaged, .. SerialFraming.Encode(frames[2])];
            Assert.Equal([Text(frames[0]), Text(frames[2])], new SerialFraming().Take(line).Select(Text));
        });

    [Fact]
    public void A_frame_without_end_takes_no_memory()
    {
        var (framing, endless) = (new SerialFraming(), new byte[1 << 20]);
        var before = GC.GetAllocatedBytesForCurrentThread();
        var frames = framing.Take(endless);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1 << 16);
        Assert.Empty(frames);
        Assert.Single(framing.Take(SerialFraming.Encode(new SerialFrame(SerialFrameKind.Close))));
    }

    [Theory]
    [InlineData(5, 0, 0)]
    [InlineData(1, ChannelMessage.Limit + 1, 0)]
    [InlineData(1, -1, 0)]
    [InlineData(2, 0, -1)]
    public void A_frame_of_unknown_kind_or_beyond_the_largest_message_is_ignored(byte kind, int length, int offset) =>
        Assert.Empty(
            new SerialFraming().Take(SerialFraming.Encode(new SerialFrame((SerialFrameKind)kind) { Length = length, Offset = offset }))
        );

    private static string Text(SerialFrame frame) => Hex.Encode(frame.ToBytes());
}
