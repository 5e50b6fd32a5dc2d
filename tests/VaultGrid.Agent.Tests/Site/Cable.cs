using System.Net;
using System.Net.Sockets;

namespace VaultGrid.Agent.Tests;

/// <summary>A port that leads to the grid's relay while it is plugged in, and hangs up otherwise.</summary>
internal sealed class Cable : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly Uri _relay;
    private TaskCompletionSource? _pulled;

    public Cable(Uri relay)
    {
        _relay = relay;
        _listener.Start();
        _ = AcceptAsync();
    }

    public Uri Address => new($"https://{_listener.LocalEndpoint}");

    public void Plug() => _pulled = new TaskCompletionSource();

    public void Pull() => Interlocked.Exchange(ref _pulled, null)?.SetResult();

    public void Dispose()
    {
        Pull();
        _listener.Dispose();
    }

    private async Task AcceptAsync()
    {
        while (true)
            _ = CarryAsync(await _listener.AcceptTcpClientAsync().ConfigureAwait(false));
    }

    private async Task CarryAsync(TcpClient caller)
    {
        using (caller)
        {
            if (Volatile.Read(ref _pulled) is not { } pulled)
                return;
            using var relay = new TcpClient(_relay.Host, _relay.Port) { NoDelay = true };
            caller.NoDelay = true;
            await Task.WhenAny(
                    caller.GetStream().CopyToAsync(relay.GetStream()),
                    relay.GetStream().CopyToAsync(caller.GetStream()),
                    pulled.Task
                )
                .ConfigureAwait(false);
        }
    }
}
