using System.Collections.Concurrent;
using System.Net.Sockets;

namespace VaultGrid.Agent.Tests;

/// <summary>The host's Unix socket, before a front end that greets and waits.</summary>
public sealed class SocketTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("sockets").FullName;
    private readonly ConcurrentQueue<string> _log = new();

    private string SocketPath => Path.Combine(_folder, "agent.sock");

    [Fact]
    public async Task Socket_is_its_owners_and_goes_with_its_connections_at_the_end()
    {
        var server = Serve();
        using var client = await ConnectAsync();
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(SocketPath));

        await server.DisposeAsync();

        Assert.Equal(0, await client.ReceiveAsync(new byte[1], Cancel));
        Assert.False(Path.Exists(SocketPath));
    }

    [Fact]
    public async Task Another_user_is_refused_even_where_the_mode_lets_them_in()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root can be another user");
        await using var server = Serve();
        Assert.Equal(0, (await Command.RunAsync("chmod", ["-R", "a+rwX", _folder])).ExitCode);
        const string Script = "use IO::Socket::UNIX; $s = IO::Socket::UNIX->new(Peer => $ARGV[0]) or die $!; print $s->sysread($b, 1)";

        var other = await Command.RunAsync(
            "setpriv",
            ["--reuid=65534", "--regid=65534", "--clear-groups", "perl", "-e", Script, SocketPath],
            _folder
        );

        Assert.Equal((0, "0"), (other.ExitCode, other.Output));
        Assert.Contains("refused a connection of user 65534", Assert.Single(_log), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Http_at_a_socket_needs_no_token_and_refuses_another_user()
    {
        Assert.SkipUnless(Environment.IsPrivilegedProcess, "only root can be another user");
        await using var host = new AgentHost(null, null, TimeProvider.System, _log.Enqueue);
        host.ServeHttp(
            new HttpFrontEnd("test", new UnixDomainSocketEndPoint(SocketPath), (_, _) => Task.CompletedTask) { TakesGet = true }
        );
        await host.StartAsync(Cancel);
        Assert.Equal(0, (await Command.RunAsync("chmod", ["-R", "a+rwX", _folder])).ExitCode);
        string[] call = ["-s", "-w", "%{http_code}", "--noproxy", "*", "--unix-socket", SocketPath, "http://localhost/"];

        var own = await Command.RunAsync("curl", call);
        var other = await Command.RunAsync("setpriv", ["--reuid=65534", "--regid=65534", "--clear-groups", "curl", .. call], _folder);

        Assert.Equal(("200", "000"), (own.Output, other.Output));
    }

    [Fact]
    public async Task Second_agent_leaves_the_first_its_socket()
    {
        await using var first = Serve();

        Assert.Contains("another agent", Assert.Throws<AgentStartException>(Serve).Message, StringComparison.Ordinal);

        (await ConnectAsync()).Dispose();
    }

    [Fact]
    public async Task Socket_that_nobody_listens_on_is_replaced()
    {
        using var stale = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        stale.Bind(new UnixDomainSocketEndPoint(SocketPath));

        await using var server = Serve();

        (await ConnectAsync()).Dispose();
    }

    [Fact]
    public void File_in_the_sockets_place_is_kept()
    {
        File.WriteAllBytes(SocketPath, []);

        Assert.Contains("is no socket", Assert.Throws<AgentStartException>(Serve).Message, StringComparison.Ordinal);
        Assert.True(File.Exists(SocketPath));
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private SocketServer Serve() =>
        new(
            SocketPath,
            async (stream, stopping) =>
            {
                await stream.WriteAsync(new byte[1], stopping);
                await stream.ReadExactlyAsync(new byte[1], stopping);
            },
            _log.Enqueue
        );

    private async Task<Socket> ConnectAsync()
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(SocketPath), Cancel);
        Assert.Equal(1, await socket.ReceiveAsync(new byte[1], Cancel));
        return socket;
    }
}
