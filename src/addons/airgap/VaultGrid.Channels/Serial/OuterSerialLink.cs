namespace VaultGrid.Channels;

/// <summary>
/// The outer end of a serial line: carries a channel's requests to an <see cref="InnerSerialLink"/>, and their answers back. The device is
/// open only while a request waits for its answer.
/// </summary>
public sealed class OuterSerialLink : IDisposable
{
    // Dropping and closing only tidy up, so they don't keep the device open for a peer that has gone.
    private const int TidyingAttempts = 3;

    private readonly ChannelDirectory _channel;
    private readonly SerialOptions _options;
    private readonly Action<string> _report;
    private readonly TimeProvider _time;
    private readonly SerialLine _line;
    private readonly SerialQueries _queries;
    private readonly UnansweredRequests _requests;

    /// <summary>Makes the link; the device stays closed.</summary>
    /// <param name="channel">The outer relay's channel.</param>
    /// <param name="options">The device.</param>
    /// <param name="report">Gets a line for people about each message, and each change of the device.</param>
    /// <param name="time">The clock.</param>
    public OuterSerialLink(ChannelDirectory channel, SerialOptions options, Action<string> report, TimeProvider time)
        : this(channel, options, () => SerialDevice.Open(options), report, time) { }

    internal OuterSerialLink(ChannelDirectory channel, SerialOptions options, Func<Stream> open, Action<string> report, TimeProvider time)
    {
        (_channel, _options, _report, _time) = (channel, options, report, time);
        _line = new SerialLine(options, open, report, time);
        _queries = new SerialQueries(_line);
        _requests = new UnansweredRequests(channel, time);
    }

    /// <summary>
    /// Carries until every request is answered, refused or expired, and closes the device. Without requests it isn't opened.
    /// </summary>
    /// <returns>How many requests were answered, and how many refused.</returns>
    public async Task<(int Answered, int Refused)> CarryAsync(CancellationToken cancellationToken)
    {
        var (answered, refused) = (0, 0);
        while (_requests.Due() is { Count: > 0 } due)
        {
            var before = answered;
            foreach (var request in due)
            {
                var progress = await AdvanceAsync(request, cancellationToken).ConfigureAwait(false);
                answered += progress == Progress.Answered ? 1 : 0;
                refused += progress == Progress.Refused ? 1 : 0;
            }

            if (answered == before)
                await Task.Delay(_options.Poll, _time, cancellationToken).ConfigureAwait(false);
        }

        if (_line.IsOpen)
            await TidyAsync(new SerialFrame(SerialFrameKind.Close), cancellationToken).ConfigureAwait(false);
        _line.Close();
        return (answered, refused);
    }

    /// <inheritdoc/>
    public void Dispose() => _line.Dispose();

    private static SerialFrame About(UnansweredRequest request, SerialFrameKind kind) =>
        new(kind) { Subject = request.Subject, Digest = request.Digest };

    private async Task<Progress> AdvanceAsync(UnansweredRequest request, CancellationToken cancellationToken)
    {
        var progress = request.IsDelivered ? Progress.Waiting : await PushAsync(request, cancellationToken).ConfigureAwait(false);
        if (request.IsDelivered)
            progress = await PullAsync(request, cancellationToken).ConfigureAwait(false);
        if (progress == Progress.Refused)
        {
            (request.IsDelivered, request.RestsUntil) = (false, _time.GetUtcNow() + _options.Rest);
            _report($"{request.Subject}: not answered: the inner side refused it, or sent no valid answer");
        }

        return progress;
    }

    // The reply says where to go on, so a transfer resumes where the line was cut, and starts again if the inner side restarted.
    private async Task<Progress> PushAsync(UnansweredRequest request, CancellationToken cancellationToken)
    {
        var bytes = _channel.Request(request.Subject) is { } lying && lying.Is(out var message, out _) ? message.ToBytes() : [];
        if (Hash256.Sha256(bytes) != request.Digest)
        {
            _requests.Forget(request);
            return Progress.Waiting;
        }

        var push = About(request, SerialFrameKind.Push) with { Length = bytes.Length };
        var offset = 0;
        while (offset < bytes.Length)
        {
            if (await AskAsync(request, NextPart, cancellationToken).ConfigureAwait(false) is not { } reply)
                return Progress.Waiting;
            if (reply.Kind != SerialFrameKind.Taken)
                return Progress.Refused;
            offset = reply.Offset;
        }

        request.IsDelivered = true;
        _report($"{request.Subject}: sent");
        return Progress.Waiting;

        SerialFrame NextPart(int size) =>
            push with
            {
                Offset = offset,
                Data = bytes.AsMemory(offset, Math.Min(size, bytes.Length - offset)),
            };
    }

    private async Task<Progress> PullAsync(UnansweredRequest request, CancellationToken cancellationToken)
    {
        var answer = new IncomingMessage();
        while (true)
        {
            var reply = await AskAsync(request, NextPart, cancellationToken).ConfigureAwait(false);
            if (reply is null or { Kind: SerialFrameKind.Waiting })
                return Progress.Waiting;
            if (reply.Kind != SerialFrameKind.Part)
                return Progress.Refused;
            if (answer.Add(reply) is { } whole)
                return await StoreAsync(request, whole, cancellationToken).ConfigureAwait(false);
        }

        SerialFrame NextPart(int size) => About(request, SerialFrameKind.Pull) with { Offset = answer.Count, Length = size };
    }

    // The relay verifies the answer. Here it is only kept from landing anywhere but beside its request.
    private async Task<Progress> StoreAsync(UnansweredRequest request, Outcome<ChannelMessage> whole, CancellationToken cancellationToken)
    {
        if (
            !whole.Is(out var answer, out _)
            || !answer.IsAnswer
            || !answer.Subject().Is(out var subject, out _)
            || subject != request.Subject
        )
            return Progress.Refused;
        _channel.Put(subject, answer);
        _requests.Forget(request);
        _report($"{subject}: answer received");
        await TidyAsync(About(request, SerialFrameKind.Drop), cancellationToken).ConfigureAwait(false);
        return Progress.Answered;
    }

    private Task<SerialFrame?> AskAsync(UnansweredRequest request, Func<int, SerialFrame> query, CancellationToken cancellationToken) =>
        _queries.AskAsync(query, _ => _requests.Due().Contains(request), cancellationToken);

    private Task<SerialFrame?> TidyAsync(SerialFrame query, CancellationToken cancellationToken) =>
        _queries.AskAsync(_ => query, attempts => attempts < TidyingAttempts, cancellationToken);

    private enum Progress
    {
        Waiting,
        Answered,
        Refused,
    }
}
