using System.Net.Sockets;
using System.Text;

namespace VaultGrid.Enclave.Tests;

/// <summary>What a service manager sees of an enclave: its probe, its watchdog, and how it stops.</summary>
public sealed class SupervisionTests : IAsyncDisposable
{
    private readonly EnclaveProcess _enclave = new() { MayBeNative = true };

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _enclave.DisposeAsync();

    [Fact]
    public async Task Probe_passes_only_while_the_enclave_answers()
    {
        Assert.Equal(1, (await ProbeAsync()).ExitCode);
        await _enclave.StartAsync();
        Assert.Equal(0, (await ProbeAsync()).ExitCode);

        await SignalAsync("STOP");
        var hung = await ProbeAsync("--timeout", "1");
        Assert.Equal(1, hung.ExitCode);
        Assert.Contains("did not answer within 1 s", hung.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Probe_with_a_timeout_of_zero_is_wrong_usage() => Assert.Equal(2, (await ProbeAsync("--timeout", "0")).ExitCode);

    [Fact]
    public async Task Systemd_hears_of_readiness_and_then_of_each_answered_probe()
    {
        var path = Path.Combine(_enclave.Root, "notify");
        using var manager = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        manager.Bind(new UnixDomainSocketEndPoint(path));
        _enclave.Variables = new Dictionary<string, string> { ["NOTIFY_SOCKET"] = path, ["WATCHDOG_USEC"] = "1000000" };
        await _enclave.StartAsync();

        var buffer = new byte[64];
        foreach (var expected in (string[])["READY=1", "WATCHDOG=1", "WATCHDOG=1"])
        {
            var length = await manager.ReceiveAsync(buffer, Token).AsTask().WaitAsync(Wait.UsualPatience, Token);
            Assert.Equal(expected, Encoding.ASCII.GetString(buffer, 0, length));
        }
    }

    [Fact]
    public async Task A_draining_enclave_answers_until_its_caller_disconnects()
    {
        var stopped = await DrainAsync(seconds: 3600);
        await Task.WhenAny(stopped, Task.Delay(TimeSpan.FromSeconds(1), Token));
        Assert.Null((await _enclave.Connection.AskAsync(new StatusCall(), Token)).Refusal);

        await _enclave.Connection.DisposeAsync();
        Assert.Equal(0, await stopped.WaitAsync(TimeSpan.FromMinutes(1), Token));
    }

    [Fact]
    public async Task A_caller_that_stays_does_not_prolong_the_drain() =>
        Assert.Equal(0, await (await DrainAsync(seconds: 1)).WaitAsync(TimeSpan.FromMinutes(1), Token));

    private async Task<Task<int>> DrainAsync(int seconds)
    {
        _enclave.Arguments = ["--drain", $"{seconds}"];
        await _enclave.StartAsync();
        Assert.Null((await _enclave.Connection.AskAsync(new StatusCall(), Token)).Refusal);
        await SignalAsync("TERM");
        return _enclave.ExitAsync();
    }

    private Task<CommandResult> ProbeAsync(params string[] more) =>
        Command.RunAsync(EnclaveProcess.Executable, ["probe", "--socket", _enclave.Socket, .. more]);

    private Task<CommandResult> SignalAsync(string signal) => Command.RunAsync("kill", [$"-{signal}", $"{_enclave.Id}"]);
}
