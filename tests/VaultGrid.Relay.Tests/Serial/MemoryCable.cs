using System.Collections.Concurrent;
using System.Threading.Channels;
using VaultGrid.Channels;

namespace VaultGrid.Relay.Tests;

/// <summary>A serial line whose faults a test chooses. Bytes for a closed end wait until it is opened, or the cable is cut.</summary>
internal sealed class MemoryCable
{
    private readonly Lock _gate = new();
    private Channel<byte[]>[] _toEnd = NewWires();
    private int _outerOpen;

    /// <summary>What arrives of each write, in either direction; null cuts the cable, which is then plugged in again.</summary>
    public Func<byte[], byte[]?> Carries { get; set; } = bytes => bytes;

    /// <summary>Every frame that either end has sent.</summary>
    public ConcurrentQueue<SerialFrame> Sent { get; } = new();

    public int OuterOpenings { get; private set; }

    public bool IsOuterOpen => Volatile.Read(ref _outerOpen) > 0;

    public Stream OpenOuter()
    {
        OuterOpenings++;
        Interlocked.Increment(ref _outerOpen);
        return Open(0);
    }

    public Stream OpenInner() => Open(1);

    private static Channel<byte[]>[] NewWires() => [Channel.CreateUnbounded<byte[]>(), Channel.CreateUnbounded<byte[]>()];

    private End Open(int side)
    {
        lock (_gate)
            return new End(this, _toEnd, side);
    }

    private void Send(Channel<byte[]>[] wires, int from, byte[] bytes)
    {
        lock (_gate)
        {
            if (wires != _toEnd)
                throw new IOException("unplugged");
            new SerialFraming().Take(bytes).ForEach(Sent.Enqueue);
            if (Carries(bytes) is not { } arriving)
            {
                Array.ForEach(wires, wire => wire.Writer.Complete());
                _toEnd = NewWires();
                return;
            }

            foreach (var piece in arriving.Chunk(SerialFrame.DataMax))
                wires[1 - from].Writer.TryWrite(piece);
        }
    }

    private sealed class End(MemoryCable cable, Channel<byte[]>[] wires, int side) : Stream
    {
        private readonly CancellationTokenSource _closed = new();

        public override bool CanRead => true;

        public override bool CanSeek => false;

        public override bool CanWrite => true;

        public override long Length => throw new NotSupportedException();

        public override long Position
        {
            get => throw new NotSupportedException();
            set => throw new NotSupportedException();
        }

        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            var (wire, closed) = (wires[side].Reader, _closed.Token);
            while (await wire.WaitToReadAsync(closed))
            {
                if (!wire.TryRead(out var bytes))
                    continue;
                bytes.CopyTo(buffer);
                return bytes.Length;
            }

            return 0;
        }

        public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            cable.Send(wires, side, buffer.ToArray());
            return ValueTask.CompletedTask;
        }

        public override void Flush() { }

        public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

        public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

        public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();

        protected override void Dispose(bool disposing)
        {
            _closed.Cancel();
            _closed.Dispose();
            if (side == 0)
                Interlocked.Decrement(ref cable._outerOpen);
            base.Dispose(disposing);
        }
    }
}
