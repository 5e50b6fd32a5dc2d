using System.Diagnostics;
using VaultGrid.Channels;
using VaultGrid.Relay.Tests.Grid;

namespace VaultGrid.Relay.Tests;

/// <summary>Requests and answers cross a serial line, whatever the line does, and each is executed once.</summary>
public sealed class SerialLinkTests(ChannelFixture fixture) : IClassFixture<ChannelFixture>, IDisposable
{
    // No reply is late for a busy machine's sake.
    private static readonly SerialOptions Patient = new()
    {
        Device = "cable",
        Latency = TimeSpan.FromMinutes(1),
        Poll = TimeSpan.FromMilliseconds(10),
        Rest = TimeSpan.FromHours(1),
    };

    private static readonly SerialOptions Hasty = Patient with { BaudRate = 4_000_000, Latency = TimeSpan.FromMilliseconds(20) };

    private readonly SerialGap _gap = new(fixture.Site);
    private readonly MemoryCable _cable = new();

    [Fact]
    public async Task The_device_is_open_only_while_a_request_waits()
    {
        _gap.Queue(_gap.Request(1, age: TimeSpan.FromHours(2)));
        Assert.Equal((0, 0), await CarryAsync(Patient));
        Assert.Equal(0, _cable.OuterOpenings);

        var subject = _gap.Queue(_gap.Request(2));
        Assert.Equal((1, 0), await CarryAsync(Patient));
        _gap.AssertAnswered(subject);
        Assert.Empty(_gap.Inside.Requests);
        Assert.Empty(_gap.Inside.Answers);

        Assert.Equal((0, 0), await CarryAsync(Patient));
        Assert.Equal(1, _cable.OuterOpenings);
    }

    [Fact]
    public async Task A_transfer_resumes_where_the_line_was_cut()
    {
        var writes = 0;
        _cable.Carries = bytes => ++writes % 5 == 0 || writes % 7 == 0 ? null : bytes;
        var subject = _gap.Queue(_gap.Request(1));

        Assert.Equal((1, 0), await CarryAsync(Patient));

        _gap.AssertAnswered(subject);
        Assert.Equal(1, _gap.Executed);
        Assert.InRange(_cable.OuterOpenings, 4, int.MaxValue);
        Assert.All([SerialFrameKind.Push, SerialFrameKind.Part], kind =>
        {
            var offsets = _cable.Sent.Where(frame => frame.Kind == kind).Select(frame => frame.Offset).ToList();
            Assert.Equal(offsets.Order(), offsets);
        });
    }

    [Fact]
    public async Task Requests_cross_a_bad_line_and_are_executed_once()
    {
        var random = Seeded.New(out var seed);
        TestContext.Current.TestOutputHelper?.WriteLine(seed);
        _cable.Carries = bytes =>
        {
            var at = random.Next(bytes.Length);
            return random.Next(30) switch
            {
                0 => null,
                1 => [],
                2 => [.. bytes[..at], .. bytes[(at + 1)..]],
                3 => [.. bytes[..(at + 1)], .. bytes[at..]],
                4 => [.. bytes[..at], (byte)~bytes[at], .. bytes[(at + 1)..]],
                5 or 6 => [.. bytes, .. bytes],
                7 or 8 => [.. random.GetItems<byte>([0xC0, 0xDB, 0, 1], 50), .. bytes],
                _ => bytes,
            };
        };
        var subjects = Enumerable.Range(1, 3).Select(number => _gap.Queue(_gap.Request((byte)number))).ToList();

        Assert.Equal((3, 0), await CarryAsync(Hasty));

        subjects.ForEach(_gap.AssertAnswered);
        Assert.Equal(3, _gap.Executed);
    }

    [Fact]
    public async Task Parts_shrink_until_they_get_through()
    {
        _cable.Carries = bytes => bytes.Length > 700 ? [] : bytes;
        var subject = _gap.Queue(_gap.Request(1));
        await CarryAsync(Hasty);
        _gap.AssertAnswered(subject);
    }

    [Fact]
    public async Task A_request_that_crosses_again_gets_the_remembered_answer()
    {
        var request = _gap.Request(1);
        _gap.Queue(request);
        await CarryAsync(Patient);

        var subject = _gap.Queue(request);
        Assert.Equal((1, 0), await CarryAsync(Patient));
        _gap.AssertAnswered(subject);
        Assert.Equal(1, _gap.Executed);
    }

    [Fact]
    public async Task A_request_that_the_server_refuses_frees_the_line()
    {
        _gap.Queue(_gap.Request(1, to: "vaultgrid://relay/another"));
        Assert.Equal((0, 1), await CarryAsync(Patient));
        Assert.Equal(0, _gap.Executed);
    }

    [Fact]
    public async Task The_answer_to_an_earlier_request_of_the_same_subject_is_not_handed_out()
    {
        var (earlier, later) = (_gap.Request(1), _gap.Request(1));
        var replies = new SerialReplies(_gap.Inside, _gap.Reports.Enqueue);
        Push(replies, earlier);
        await _gap.ServeAsync();
        Assert.Equal(SerialFrameKind.Part, replies.To(About(earlier, SerialFrameKind.Pull)).Kind);

        Push(replies, later);
        Assert.Equal(SerialFrameKind.Waiting, replies.To(About(later, SerialFrameKind.Pull)).Kind);
        replies.To(About(earlier, SerialFrameKind.Drop));
        Assert.Single(_gap.Inside.Requests);
    }

    [Fact]
    public async Task The_inner_side_takes_only_whole_requests_under_their_own_names()
    {
        var subject = _gap.Queue(_gap.Request(1));
        await CarryAsync(Patient);
        var (replies, other) = (new SerialReplies(_gap.Inside, _gap.Reports.Enqueue), Hash256.Sha256("other"u8));

        Assert.Equal(SerialFrameKind.Refused, Push(replies, _gap.Outside.Answer(subject)!.Value.Value));
        Assert.Equal(SerialFrameKind.Refused, Push(replies, _gap.Request(2), part => part with { Subject = other }));
        Assert.Equal(SerialFrameKind.Refused, Push(replies, _gap.Request(2), part => part with { Digest = other }));
        Assert.Empty(_gap.Inside.Requests);
        Assert.Empty(_gap.Inside.Answers);
    }

    [Fact]
    public void A_full_channel_takes_no_request()
    {
        for (var i = 0; i < ChannelDirectory.MostFiles; i++)
            File.Create(Path.Combine(_gap.Inside.Path, "requests", $"{i:x64}.vgm")).Dispose();
        Assert.Equal(SerialFrameKind.Refused, Push(new SerialReplies(_gap.Inside, _gap.Reports.Enqueue), _gap.Request(1)));
    }

    [Fact]
    public async Task The_outer_side_takes_no_request_for_an_answer()
    {
        var request = _gap.Request(1);
        var subject = _gap.Queue(request);
        var planted = _gap.Request(1).ToBytes();
        _cable.Carries = bytes =>
        {
            var frame = new SerialFraming().Take(bytes).Single();
            if (frame.Kind is not (SerialFrameKind.Waiting or SerialFrameKind.Part))
                return bytes;
            var offset = _cable.Sent.Last(query => query.Kind == SerialFrameKind.Pull).Offset;
            var part = frame with
            {
                Kind = SerialFrameKind.Part,
                Digest = Hash256.Sha256(planted),
                Length = planted.Length,
                Offset = offset,
            };
            return SerialFraming.Encode(part with { Data = planted.Skip(offset).Take(SerialFrame.DataMax).ToArray() });
        };

        Assert.Equal((0, 1), await CarryAsync(Patient));
        Assert.Equal(request.ToBytes(), _gap.Outside.Request(subject)!.Value.Value.ToBytes());
    }

    [Fact]
    public async Task A_request_crosses_pseudo_terminals_that_vanish_and_return()
    {
        var (outside, inside) = (Path.Combine(_gap.Folder, "tty-outside"), Path.Combine(_gap.Folder, "tty-inside"));
        var options = Patient with { BaudRate = 57_600, Latency = TimeSpan.FromMilliseconds(200) };
        using var outer = new OuterSerialLink(_gap.Outside, options with { Device = outside }, _gap.Reports.Enqueue, TimeProvider.System);
        using var inner = new InnerSerialLink(_gap.Inside, options with { Device = inside }, _gap.Reports.Enqueue, TimeProvider.System);
        var subject = _gap.Queue(_gap.Request(1));

        // The terminals translate line ends and wait for whole lines, until the links make them raw. The first two pairs end after 2,500
        // bytes: within the request, then within the answer.
        var carrying = _gap.CarryAsync(outer, inner);
        await ConnectAsync($"{outside},readbytes=2500", inside, until: carrying);
        await ConnectAsync(outside, $"{inside},readbytes=2500", until: carrying);
        Assert.False(carrying.IsCompleted);
        var settings = SettingsAsync();
        await ConnectAsync(outside, inside, until: settings);

        Assert.Equal((1, 0), await carrying);
        _gap.AssertAnswered(subject);
        Assert.Equal(1, _gap.Executed);
        Assert.Contains("speed 57600 baud", await settings, StringComparison.Ordinal);
        Assert.Contains(_gap.Reports, line => line.StartsWith($"{inside}: lost", StringComparison.Ordinal));

        async Task<string> SettingsAsync()
        {
            await carrying;
            outer.Dispose();
            inner.Dispose();
            return (await Command.RunAsync("stty", ["-F", outside])).Output;
        }
    }

    [Fact]
    public void A_file_is_no_device()
    {
        var file = Path.Combine(_gap.Folder, "plain");
        File.WriteAllText(file, "kept");
        Assert.ThrowsAny<IOException>(() => SerialDevice.Open(Patient with { Device = file }));
        Assert.Equal("kept", File.ReadAllText(file));
    }

    public void Dispose() => _gap.Dispose();

    private static async Task ConnectAsync(string outside, string inside, Task until)
    {
        using var socat = Process.Start("socat", ["-t0", $"PTY,echo=0,link={outside}", $"PTY,echo=0,link={inside}"]);
        await Task.WhenAny(socat.WaitForExitAsync(), until);
        socat.Kill();
        await socat.WaitForExitAsync();
    }

    private static SerialFrame About(ChannelMessage message, SerialFrameKind kind) =>
        new(kind) { Subject = message.Subject().Value, Digest = Hash256.Sha256(message.ToBytes()) };

    private static SerialFrameKind Push(SerialReplies replies, ChannelMessage message, Func<SerialFrame, SerialFrame>? change = null)
    {
        var bytes = message.ToBytes();
        var push = About(message, SerialFrameKind.Push) with { Length = bytes.Length };
        var parts = bytes
            .Chunk(SerialFrame.DataMax)
            .Select((data, index) => push with { Offset = index * SerialFrame.DataMax, Data = data });
        return parts.Select(part => replies.To(change?.Invoke(part) ?? part).Kind).ToList()[^1];
    }

    private async Task<(int Answered, int Refused)> CarryAsync(SerialOptions options)
    {
        using var outer = new OuterSerialLink(_gap.Outside, options, _cable.OpenOuter, _gap.Reports.Enqueue, TimeProvider.System);
        using var inner = new InnerSerialLink(_gap.Inside, options, _cable.OpenInner, _gap.Reports.Enqueue, TimeProvider.System);
        var carried = await _gap.CarryAsync(outer, inner);
        Assert.False(_cable.IsOuterOpen, "the device is open although nothing is left to carry");
        return carried;
    }
}
