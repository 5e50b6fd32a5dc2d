namespace VaultGrid.Channels;

/// <summary>Answers a <see cref="SerialCaller"/>. It sends nothing unless it is asked, and works on one question at a time.</summary>
/// <param name="options">The device.</param>
/// <param name="answer">Answers a question, which may be any bytes.</param>
/// <param name="report">Gets a line for people about each change of the device.</param>
/// <param name="time">The clock.</param>
public sealed class SerialAnswerer(
    SerialOptions options,
    Func<ReadOnlyMemory<byte>, Task<byte[]>> answer,
    Action<string> report,
    TimeProvider time
)
{
    private static readonly SerialFrame Taken = new(SerialFrameKind.Taken);
    private static readonly SerialFrame Waiting = new(SerialFrameKind.Waiting);
    private static readonly SerialFrame Refused = new(SerialFrameKind.Refused);

    private readonly IncomingMessage _question = new();
    private (Hash256 Subject, Task<byte[]> Answer)? _last;

    /// <summary>Listens until it is cancelled, or a question ends in an exception. The device may vanish and return.</summary>
    public async Task ListenAsync(CancellationToken cancellationToken)
    {
        using var line = new SerialLine(options, () => SerialDevice.Open(options), report, time);
        while (true)
        {
            // A line may echo our own replies.
            if (await line.ReceiveAsync(frame => !frame.IsReply, cancellationToken).ConfigureAwait(false) is not { } query)
                continue;
            var reply = query.Kind == SerialFrameKind.Push ? Push(query) : await PullAsync(query).ConfigureAwait(false);
            await line.SendAsync(reply with { Sequence = query.Sequence }, cancellationToken).ConfigureAwait(false);
        }
    }

    private SerialFrame Push(SerialFrame part)
    {
        if (_last?.Subject == part.Subject)
            return Taken with { Offset = part.Length };

        // The caller can't put another question in the place of one that a person is reading.
        if (_last?.Answer.IsCompleted == false)
            return Waiting;
        if (_question.AddBytes(part) is not { } whole)
            return Taken with { Offset = _question.Count };
        if (!whole.Is(out var question, out _))
            return Refused;
        _last = (part.Subject, Task.Run(() => answer(question)));
        return Taken with { Offset = part.Length };
    }

    private async Task<SerialFrame> PullAsync(SerialFrame query)
    {
        if (query.Kind != SerialFrameKind.Pull || _last is not var (subject, answering) || subject != query.Subject)
            return Refused;
        if (!answering.IsCompleted)
            return Waiting;
        var bytes = await answering.ConfigureAwait(false);
        return query.PartOf(bytes, Hash256.Sha256(bytes));
    }
}
