namespace VaultGrid.Channels;

/// <summary>
/// The inner end of a serial line: puts the requests of an <see cref="OuterSerialLink"/> into a channel, and hands out their answers. It
/// sends nothing unless it is asked.
/// </summary>
public sealed class InnerSerialLink : IDisposable
{
    private readonly SerialLine _line;
    private readonly SerialReplies _replies;

    /// <summary>Makes the link; the device stays closed.</summary>
    /// <param name="channel">The channel that a <see cref="ChannelServer"/> serves.</param>
    /// <param name="options">The device.</param>
    /// <param name="report">Gets a line for people about each message, and each change of the device.</param>
    /// <param name="time">The clock.</param>
    public InnerSerialLink(ChannelDirectory channel, SerialOptions options, Action<string> report, TimeProvider time)
        : this(channel, options, () => SerialDevice.Open(options), report, time) { }

    internal InnerSerialLink(
        ChannelDirectory channel,
        SerialOptions options,
        Func<Stream> open,
        Action<string> report,
        TimeProvider time
    ) => (_line, _replies) = (new SerialLine(options, open, report, time), new SerialReplies(channel, report));

    /// <summary>Listens until the outer side has nothing left to carry. The device stays open for the next call, until disposal.</summary>
    public async Task ListenAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            // A line may echo our own replies.
            if (await _line.ReceiveAsync(frame => !frame.IsReply, cancellationToken).ConfigureAwait(false) is not { } query)
                continue;
            await _line.SendAsync(_replies.To(query), cancellationToken).ConfigureAwait(false);
            if (query.Kind == SerialFrameKind.Close)
                return;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _line.Dispose();
}
