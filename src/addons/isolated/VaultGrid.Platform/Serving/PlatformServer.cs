using System.Net.Sockets;
using Microsoft.Data.Sqlite;

namespace VaultGrid.Platform;

/// <summary>A running platform: takes the outer layer off what devices and nodes send.</summary>
public sealed class PlatformServer : IAsyncDisposable
{
    private const int CallsAtOnce = 2048;

    // A stranger has this long to enrol; whoever was served may be quiet for longer.
    private static readonly TimeSpan Greeting = TimeSpan.FromSeconds(30),
        Idle = TimeSpan.FromMinutes(5);

    private readonly CancellationTokenSource _stopping = new();
    private readonly TcpListener _listener;
    private readonly SecretIdentity _identity;
    private readonly PlatformDesk _desk;
    private readonly Answering _answer;
    private readonly Task _accepting;
    private int _connections;

    /// <summary>Serves on a listener, which it starts and closes. Home and identity stay the caller's.</summary>
    public PlatformServer(PlatformHome home, SecretIdentity identity, TcpListener listener, Func<Answering, Answering>? middleware = null)
    {
        listener.Start();
        (_listener, _identity, _desk) = (listener, identity, new PlatformDesk(home));
        _answer = middleware is null ? _desk.AnswerAsync : middleware(_desk.AnswerAsync);
        _accepting = Task.Run(() => AcceptAsync(home.Settings.Connections));
    }

    /// <summary>Answers a call: all that a platform sees and says passes here.</summary>
    public delegate Task<Outcome<byte[]>> Answering(PublicIdentity peer, PlatformCall call, CancellationToken cancellationToken);

    internal int Connections => Volatile.Read(ref _connections);

    internal NodeQueue[] Queues => _desk.Queues;

    public async ValueTask DisposeAsync()
    {
        if (_stopping.IsCancellationRequested)
            return;
        await _stopping.CancelAsync();
        await _accepting;
        _listener.Dispose();
        _desk.Dispose();
        _stopping.Dispose();
    }

    private async Task AcceptAsync(int most)
    {
        var served = new List<Task>();
        while (!_stopping.IsCancellationRequested)
        {
            try
            {
                var socket = await _listener.AcceptSocketAsync(_stopping.Token);
                served.RemoveAll(connection => connection.IsCompleted);
                if (served.Count < most)
                    served.Add(Task.Run(() => ServeAsync(socket)));
                else
                    socket.Dispose();
            }
            catch (Exception fault) when (Link.IsLoss(fault))
            {
                // Out of descriptors, perhaps: trying again at once would only spin.
                await Task.Delay(TimeSpan.FromMilliseconds(100), _stopping.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }

        await Task.WhenAll(served);
    }

    private async Task ServeAsync(Socket socket)
    {
        using var life = CancellationTokenSource.CreateLinkedTokenSource(_stopping.Token);
        using var closing = life.Token.Register(socket.Dispose);
        life.CancelAfter(Greeting);
        var calls = new List<Task>();
        Interlocked.Increment(ref _connections);
        try
        {
            using var link = await Link.AcceptAsync(socket, _identity, life.Token);
            while (true)
            {
                var (number, message) = await link.ReceiveAsync(life.Token);
                calls.RemoveAll(call => call.IsCompleted);
                var answer = DecideAsync(link.Peer, message, life.Token);

                // Only calls that wait for a node run side by side, so whoever reads no replies piles up none.
                if (answer.IsCompleted || calls.Count >= CallsAtOnce)
                    await ReplyAsync(link, number, answer, life);
                else
                    calls.Add(ReplyAsync(link, number, answer, life));
            }
        }
        catch (Exception fault) when (Link.IsLoss(fault))
        {
            // The peer is gone, was quiet for too long, or sent what is no packet of its tunnel.
        }
        finally
        {
            Interlocked.Decrement(ref _connections);
            await life.CancelAsync();
            await Task.WhenAll(calls).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static async Task ReplyAsync(Link link, uint number, Task<Outcome<byte[]>> answering, CancellationTokenSource life)
    {
        var answer = await answering;
        if (answer.Refusal is null or { Code: RefusalCode.ChannelWaiting })
            life.CancelAfter(Idle);
        await link.SendAsync(number, new Reply(answer).ToBytes(), life.Token);
    }

    private async Task<Outcome<byte[]>> DecideAsync(PublicIdentity peer, byte[] message, CancellationToken cancellationToken)
    {
        try
        {
            return Wired.Parse<PlatformCall>(message).Is(out var call, out var refusal)
                ? await _answer(peer, call, cancellationToken)
                : refusal;
        }
        catch (Exception failed) when (failed is SqliteException or IOException or UnauthorizedAccessException)
        {
            await Console.Error.WriteLineAsync($"vaultgrid-relay: error: {failed.Message}", CancellationToken.None);
            return new Refusal(RefusalCode.GridUnavailable, "the platform can't use its own files");
        }
    }
}
