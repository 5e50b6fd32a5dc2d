using System.Text.Json.Nodes;
using VaultGrid.Agent;
using VaultGrid.Cli.Grids;

namespace VaultGrid.Cli.Agents;

internal sealed class AgentCommand()
    : LeafCommand(
        "agent",
        "Offer this client's keys to other software: PKCS#11, Ethereum JSON-RPC, a KMS API",
        "vaultgrid agent --socket agent.sock --offer 1/treasury"
    )
{
    private readonly IReadOnlyList<FrontEndOptions> _frontEnds = FrontEnds.Create();
    private readonly AgentOptions _options = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        try
        {
            await ServeAsync(run);
        }
        catch (AgentStartException fault)
        {
            throw CommandEndedException.Usage(fault.Message, fault.Hint);
        }
        catch (OperationCanceledException) when (run.Cancellation.IsCancellationRequested)
        {
            run.Screen.Progress("stopped");
        }

        return Report.ShownAlready;
    }

    private static Report Ready(GridDoor door, IReadOnlyList<(string Name, string Address)> addresses)
    {
        var report = new Report(new JsonObject());
        foreach (var (name, value) in addresses.Prepend(("client", door.Identity.Certificate.Identity.Uri)))
        {
            report.Json[name] = value;
            report.Field(name, value);
        }

        return report.Line("ready; Ctrl-C stops it");
    }

    private async Task ServeAsync(Invocation run)
    {
        var (settings, token, tls) = (_options.Settings(run), _options.Token(run), _options.Tls(run));
        using var door = GridDoor.Open(run);
        await using var core = new AgentCore(
            door.Grid,
            door.Identity,
            door.Authorities,
            run.PinsOrWarn(),
            settings,
            run.Time,
            run.Screen.Progress
        );
        await using var host = new AgentHost(token, tls, run.Time, run.Screen.Progress);
        foreach (var frontEnd in _frontEnds)
            frontEnd.AddTo(host, core, run);
        if (host.IsEmpty)
            throw CommandEndedException.Usage(
                "the agent has nothing to serve",
                $"give one or more of {string.Join(", ", _frontEnds.Select(frontEnd => frontEnd.All.First().Name))}"
            );
        var addresses = await host.StartAsync(run.Cancellation);

        // Ready means that the keys are there, or that the log says why they aren't.
        _ = await core.Keys.ListAsync(run.Cancellation);
        run.Screen.Show(Ready(door, addresses));
        while (true)
        {
            await door.RefreshAsync(run);
            if (tls?.Renew() is { } refusal)
                run.Screen.Progress($"warning: the TLS certificate in use stays: {refusal.Detail}");
            await Task.Delay(settings.RefreshEvery, run.Time, run.Cancellation);
        }
    }
}
