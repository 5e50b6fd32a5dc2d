using VaultGrid.Agent;
using VaultGrid.Cli.Grids;

namespace VaultGrid.Cli.Agents;

internal sealed class AgentCommand()
    : LeafCommand(
        "agent",
        "Offer this client's keys to other software: the wallet's REST, PKCS#11, Ethereum JSON-RPC, a KMS API",
        "vaultgrid agent --socket agent.sock --offer 1/treasury"
    )
{
    // Less than the 50 seconds in which the PKCS#11 module must have its answer.
    private static readonly TimeSpan QueueFor = TimeSpan.FromSeconds(45);

    private readonly IReadOnlyList<FrontEndOptions> _frontEnds = FrontEnds.Create();
    private readonly AgentOptions _options = new();
    private readonly HostOptions _host = new("agent");

    protected override Task<Report> RunAsync(Invocation run) => AgentRun.UntilStoppedAsync(run, () => ServeAsync(run));

    private async Task ServeAsync(Invocation run)
    {
        var (settings, agent) = (_options.Settings(run, _host.State(run)), new AgentRun(run, _host, _frontEnds));
        using var door = GridDoor.Open(run, QueueFor);
        await using var core = new AgentCore(
            door.Grid,
            door.Identity,
            door.Authorities,
            run.PinsOrWarn(),
            settings,
            run.Time,
            run.Screen.Progress
        );
        await agent.ServeAsync(core, ("client", door.Identity.Certificate.Identity.Uri), settings.RefreshEvery, () =>
            door.RefreshAsync(run)
        );
    }
}
