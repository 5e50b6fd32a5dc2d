using System.Net;

namespace VaultGrid.Agent;

/// <summary>The agent's listeners. Front ends register, then it starts them all; disposing stops them.</summary>
/// <param name="token">The credential of the TCP ports; null for none.</param>
/// <param name="tls">The certificate of all TCP ports; null for plain HTTP, which is for loopback alone.</param>
/// <param name="time">The clock.</param>
/// <param name="log">Takes one line at a time.</param>
public sealed class AgentHost(AccessToken? token, ServerCertificate? tls, TimeProvider time, Action<string> log) : IAsyncDisposable
{
    private readonly List<(string Name, string Path, Func<Stream, CancellationToken, Task> Serve)> _sockets = [];
    private readonly List<HttpFrontEnd> _ports = [];
    private readonly List<IAsyncDisposable> _servers = [];
    private readonly List<IDisposable> _owned = [];
    private readonly List<Func<CancellationToken, Task>> _jobs = [];
    private readonly CancellationTokenSource _stopping = new();
    private Task _running = Task.CompletedTask;

    public bool IsEmpty => _sockets.Count + _ports.Count == 0;

    /// <summary>Serves each connection of the agent's own user. The host disposes of the stream, and expects I/O errors.</summary>
    public void ServeSocket(string name, string path, Func<Stream, CancellationToken, Task> serve) =>
        _sockets.Add((name, Path.GetFullPath(path), serve));

    /// <exception cref="AgentStartException">The port would be open without a credential, or to the network without TLS.</exception>
    public void ServeHttp(HttpFrontEnd frontEnd)
    {
        if (tls is null && frontEnd.Address is IPEndPoint port && !IPAddress.IsLoopback(port.Address))
            throw new AgentStartException(
                $"--{frontEnd.Name} {frontEnd.Address} is not on loopback, so it needs TLS",
                "give --tls-cert and --tls-key, or listen on 127.0.0.1"
            );
        if (token is null && frontEnd.NeedsToken)
            throw new AgentStartException(
                $"--{frontEnd.Name} needs --token-file: every program on this machine can reach a port",
                "write one with '(umask 077; openssl rand -hex 32 > token)'"
            );
        _ports.Add(frontEnd);
    }

    /// <summary>Disposes of a front end's resource after the listeners have stopped.</summary>
    public void Own(IDisposable resource) => _owned.Add(resource);

    /// <summary>Runs a job in the background, from when all listeners have started until the host is disposed of.</summary>
    public void Run(Func<CancellationToken, Task> job) => _jobs.Add(job);

    /// <returns>The path or URL of each front end.</returns>
    /// <exception cref="AgentStartException">A path or port can't be taken.</exception>
    public async Task<IReadOnlyList<(string Name, string Address)>> StartAsync(CancellationToken cancellationToken)
    {
        var addresses = new List<(string, string)>();
        foreach (var (name, path, serve) in _sockets)
        {
            _servers.Add(new SocketServer(path, serve, log));
            addresses.Add((name, path));
        }

        foreach (var frontEnd in _ports)
        {
            var server = await HttpServer.StartAsync(frontEnd, new HttpGate(frontEnd, token, time, log), tls, cancellationToken);
            _servers.Add(server);
            addresses.Add((frontEnd.Name, frontEnd.SocketPath ?? server.Address));
        }

        _running = Task.WhenAll(_jobs.Select(job => job(_stopping.Token)));
        return addresses;
    }

    public async ValueTask DisposeAsync()
    {
        if (_stopping.IsCancellationRequested)
            return;
        await _stopping.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stopping.Dispose();
        await Task.WhenAll(_servers.Select(server => server.DisposeAsync().AsTask()));
        _owned.ForEach(resource => resource.Dispose());
    }
}
