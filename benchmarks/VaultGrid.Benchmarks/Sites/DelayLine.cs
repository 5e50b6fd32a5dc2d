using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace VaultGrid.Benchmarks;

/// <summary>
/// A TCP proxy on the loopback interface that delivers all bytes a fixed time after they came, in both directions. It sleeps on threads of
/// its own: the runtime's timers are late by milliseconds.
/// </summary>
internal sealed class DelayLine : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly int _target;

    /// <param name="target">The port that it leads to.</param>
    public DelayLine(int target)
    {
        _target = target;
        _listener.Start();
        Run(Accept);
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    /// <summary>The time there and back; half of it is spent each way.</summary>
    public TimeSpan RoundTrip { get; set; }

    public void Dispose() => _listener.Dispose();

    private static void Run(Action work) =>
        new Thread(() =>
        {
            try
            {
                work();
            }
            catch (Exception closed) when (closed is SocketException or InvalidOperationException)
            {
                // One end has gone. A site connects again when it needs to.
            }
        })
        {
            IsBackground = true,
        }.Start();

    private void Accept()
    {
        while (true)
        {
            var near = _listener.AcceptSocket();
            Run(() => Connect(near));
        }
    }

    private void Connect(Socket near)
    {
        using (near)
        using (var far = new Socket(SocketType.Stream, ProtocolType.Tcp))
        {
            (near.NoDelay, far.NoDelay) = (true, true);
            far.Connect(IPAddress.Loopback, _target);
            Run(() => Carry(far, near));
            Carry(near, far);
        }
    }

    private void Carry(Socket from, Socket to)
    {
        using var underWay = new BlockingCollection<(long Came, byte[] Bytes)>();
        Run(() => Receive(from, underWay));
        foreach (var (came, bytes) in underWay.GetConsumingEnumerable())
        {
            var left = (RoundTrip / 2) - Stopwatch.GetElapsedTime(came);
            Thread.Sleep(Math.Max(0, (int)Math.Ceiling(left.TotalMilliseconds)));
            _ = to.Send(bytes);
        }

        to.Shutdown(SocketShutdown.Send);
    }

    private static void Receive(Socket from, BlockingCollection<(long Came, byte[] Bytes)> underWay)
    {
        var buffer = new byte[1 << 16];
        try
        {
            while (from.Receive(buffer) is > 0 and var count)
                underWay.Add((Stopwatch.GetTimestamp(), buffer[..count]));
        }
        finally
        {
            underWay.CompleteAdding();
        }
    }
}
