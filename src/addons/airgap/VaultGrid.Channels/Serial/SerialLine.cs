namespace VaultGrid.Channels;

/// <summary>
/// Frames over a device that may vanish and return. It is opened at the first use and after each failure; a failure only loses frames.
/// For one caller at a time.
/// </summary>
internal sealed class SerialLine(SerialOptions options, Func<Stream> open, Action<string> report, TimeProvider time) : IDisposable
{
    private readonly Queue<SerialFrame> _received = new();
    private readonly SerialFraming _framing = new();
    private Stream? _device;
    private Task<byte[]>? _reading;
    private string? _reportedFailure;

    public bool IsOpen => _device is not null;

    /// <summary>Sends a frame, unless the device fails.</summary>
    public async Task SendAsync(SerialFrame frame, CancellationToken cancellationToken)
    {
        try
        {
            var writing = Device().WriteAsync(SerialFraming.Encode(frame), cancellationToken).AsTask();
            await writing.WaitAsync(options.ReplyTimeout, time, cancellationToken).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is TimeoutException || IsLoss(failure))
        {
            await FailAsync(failure, cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>The next frame that is wanted; null if none came within the time of a reply, or the device failed.</summary>
    public async Task<SerialFrame?> ReceiveAsync(Func<SerialFrame, bool> isWanted, CancellationToken cancellationToken)
    {
        // One limit for all reads: endless noise must not hold the caller.
        var begun = time.GetTimestamp();
        try
        {
            while (true)
            {
                while (_received.TryDequeue(out var frame))
                {
                    if (isWanted(frame))
                        return frame;
                }

                var left = options.ReplyTimeout - time.GetElapsedTime(begun);
                if (left <= TimeSpan.Zero)
                    return null;

                // A read outlives its wait, since cancelling it could lose bytes.
                _reading ??= ReadAsync(Device());
                var bytes = await _reading.WaitAsync(left, time, cancellationToken).ConfigureAwait(false);
                _reading = null;
                _framing.Take(bytes).ForEach(_received.Enqueue);
            }
        }
        catch (TimeoutException)
        {
            return null;
        }
        catch (Exception failure) when (IsLoss(failure))
        {
            await FailAsync(failure, cancellationToken).ConfigureAwait(false);
            return null;
        }
    }

    public void Close()
    {
        if (_device is null)
            return;
        Dispose();
        report($"{options.Device}: closed");
    }

    public void Dispose()
    {
        _device?.Dispose();
        (_device, _reading) = (null, null);
        _received.Clear();
    }

    // System.IO.Ports reports a hang-up as a closed port.
    private static bool IsLoss(Exception failure) => failure is IOException or ObjectDisposedException;

    private static async Task<byte[]> ReadAsync(Stream device)
    {
        var buffer = new byte[SerialFraming.EncodedMax];
        var count = await device.ReadAsync(buffer).ConfigureAwait(false);
        return count > 0 ? buffer[..count] : throw new EndOfStreamException("the other end hung up");
    }

    private Stream Device()
    {
        if (_device is null)
        {
            _device = open();
            _reportedFailure = null;
            report($"{options.Device}: open");
        }

        return _device;
    }

    // A device that stays away is reported once.
    private async Task FailAsync(Exception failure, CancellationToken cancellationToken)
    {
        if (failure.Message != _reportedFailure)
            report($"{options.Device}: {(IsOpen ? "lost" : "can't be opened")}: {failure.Message}");
        _reportedFailure = failure.Message;
        Dispose();
        await Task.Delay(options.Poll, time, cancellationToken).ConfigureAwait(false);
    }
}
