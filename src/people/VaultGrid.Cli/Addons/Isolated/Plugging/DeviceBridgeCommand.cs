using VaultGrid.Agent;
using VaultGrid.Channels;
using VaultGrid.Cli.Agents;
using VaultGrid.Client.Device;

namespace VaultGrid.Cli.UserDevices;

/// <summary>The agent on a PC, with a plugged-in device in the grid's place.</summary>
internal sealed class DeviceBridgeCommand()
    : LeafCommand(
        "bridge",
        "On a PC: offer the accounts of a device that is plugged in through Ethereum's JSON-RPC",
        "vaultgrid device bridge --line /dev/ttyACM0 --ethereum 127.0.0.1:8550 --key savings --chain-id 1 --token-file token"
    )
{
    // The user reads and confirms, and then the node has its cycle.
    private static readonly TimeSpan ForUser = TimeSpan.FromMinutes(10);

    private readonly LineOptions _line = new("/dev/ttyACM0");
    private readonly IReadOnlyList<FrontEndOptions> _frontEnds = [new JsonRpcOptions()];
    private readonly HostOptions _host = new("bridge");

    protected override Task<Report> RunAsync(Invocation run) => AgentRun.UntilStoppedAsync(run, () => ServeAsync(run));

    private async Task ServeAsync(Invocation run)
    {
        var (line, agent) = (_line.Read(run), new AgentRun(run, _host, _frontEnds));
        var settings = new AgentSettings { StateDirectory = _host.State(run), Wait = ForUser };
        using var caller = new SerialCaller(line, run.Screen.Progress, run.Time);
        await using var core = new AgentCore(PluggedDevice.KeysOver(caller.AskAsync), settings, run.Time, run.Screen.Progress);
        await agent.ServeAsync(core, ("device", line.Device), settings.RefreshEvery, () => Task.CompletedTask);
    }
}
