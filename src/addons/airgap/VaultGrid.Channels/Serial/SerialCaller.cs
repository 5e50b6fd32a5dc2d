using System.Security.Cryptography;

namespace VaultGrid.Channels;

/// <summary>Asks a <see cref="SerialAnswerer"/> one question at a time (Serial/SPEC.md, "Questions"). Safe from any thread.</summary>
public sealed class SerialCaller : IDisposable
{
    private const int Attempts = 5;

    private readonly SemaphoreSlim _turn = new(1);
    private readonly SerialOptions _options;
    private readonly TimeProvider _time;
    private readonly SerialLine _line;
    private readonly SerialQueries _queries;

    /// <summary>Makes the caller; the device stays closed.</summary>
    /// <param name="options">The device.</param>
    /// <param name="report">Gets a line for people about each change of the device.</param>
    /// <param name="time">The clock.</param>
    public SerialCaller(SerialOptions options, Action<string> report, TimeProvider time)
    {
        (_options, _time) = (options, time);
        _line = new SerialLine(options, () => SerialDevice.Open(options), report, time);
        _queries = new SerialQueries(_line);
    }

    private Refusal Silent =>
        new(RefusalCode.GridUnavailable, $"no device answers at {_options.Device}: plug it in, and run 'vaultgrid device serve' on it");

    /// <summary>Waits for the answer as long as the other end says that it works on it.</summary>
    /// <returns>The answer; <c>grid.unavailable</c> if the other end is silent, or has lost the question.</returns>
    public async Task<Outcome<ReadOnlyMemory<byte>>> AskAsync(ReadOnlyMemory<byte> question, CancellationToken cancellationToken)
    {
        await _turn.WaitAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            var subject = new Hash256(RandomNumberGenerator.GetBytes(Hash256.Length));
            return await PushAsync(subject, question, cancellationToken).ConfigureAwait(false)
                ? await PullAsync(subject, cancellationToken).ConfigureAwait(false)
                : Silent;
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _line.Dispose();
        _turn.Dispose();
    }

    private async Task<bool> PushAsync(Hash256 subject, ReadOnlyMemory<byte> question, CancellationToken cancellationToken)
    {
        var push = new SerialFrame(SerialFrameKind.Push)
        {
            Subject = subject,
            Digest = Hash256.Sha256(question.Span),
            Length = question.Length,
        };
        var offset = 0;
        while (offset < question.Length)
        {
            if (await ReplyAsync(NextPart, cancellationToken).ConfigureAwait(false) is not { Kind: SerialFrameKind.Taken } taken)
                return false;
            offset = taken.Offset;
        }

        return true;

        SerialFrame NextPart(int size) =>
            push with
            {
                Offset = offset,
                Data = question.Slice(offset, Math.Min(size, question.Length - offset)),
            };
    }

    private async Task<Outcome<ReadOnlyMemory<byte>>> PullAsync(Hash256 subject, CancellationToken cancellationToken)
    {
        var answer = new IncomingMessage();
        while (await ReplyAsync(NextPart, cancellationToken).ConfigureAwait(false) is { Kind: SerialFrameKind.Part } part)
        {
            if (answer.AddBytes(part) is { } whole)
                return whole;
        }

        return Silent;

        SerialFrame NextPart(int size) =>
            new(SerialFrameKind.Pull)
            {
                Subject = subject,
                Offset = answer.Count,
                Length = size,
            };
    }

    private async Task<SerialFrame?> ReplyAsync(Func<int, SerialFrame> query, CancellationToken cancellationToken)
    {
        while (true)
        {
            var reply = await _queries.AskAsync(query, attempts => attempts < Attempts, cancellationToken).ConfigureAwait(false);
            if (reply?.Kind != SerialFrameKind.Waiting)
                return reply;
            await Task.Delay(_options.Poll, _time, cancellationToken).ConfigureAwait(false);
        }
    }
}
