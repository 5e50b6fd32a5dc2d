using System.Text.Json.Nodes;
using VaultGrid.Agent;

namespace VaultGrid.Cli.Agents;

/// <summary>The life of an agent, whatever its keys are: from its listeners' start to a signal.</summary>
internal sealed class AgentRun(Invocation run, HostOptions options, IReadOnlyList<FrontEndOptions> frontEnds)
{
    private readonly AccessToken? _token = options.Token(run);
    private readonly ServerCertificate? _tls = options.Tls(run);

    /// <summary>Runs an agent as a command.</summary>
    public static async Task<Report> UntilStoppedAsync(Invocation run, Func<Task> serve)
    {
        try
        {
            await serve();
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

    /// <param name="core">The keys.</param>
    /// <param name="source">Whose they are, for the first line.</param>
    /// <param name="every">How often files and lists are read again.</param>
    /// <param name="refresh">Reads those of the keys' source.</param>
    public async Task ServeAsync(AgentCore core, (string Name, string Value) source, TimeSpan every, Func<Task> refresh)
    {
        await using var host = new AgentHost(_token, _tls, run.Time, run.Screen.Progress);
        foreach (var frontEnd in frontEnds)
            frontEnd.AddTo(host, core, run);
        if (host.IsEmpty)
            throw CommandEndedException.Usage(
                "the agent has nothing to serve",
                $"give one or more of {string.Join(", ", frontEnds.Select(frontEnd => frontEnd.All.First().Name))}"
            );
        var addresses = await host.StartAsync(run.Cancellation);
        try
        {
            // Ready means that the keys are there, or that the log says why they aren't.
            _ = await core.Keys.ListAsync(run.Cancellation);
            run.Screen.Show(Ready(addresses.Prepend(source)));
            ServiceManager.Notify("READY=1"u8, run.Screen.Progress);
            while (true)
            {
                await refresh();
                if (_tls?.Renew() is { } refusal)
                    run.Screen.Progress($"warning: the TLS certificate in use stays: {refusal.Detail}");
                await Task.Delay(every, run.Time, run.Cancellation);
            }
        }
        finally
        {
            core.Waits.End();
        }
    }

    private static Report Ready(IEnumerable<(string Name, string Value)> fields)
    {
        var report = new Report(new JsonObject());
        foreach (var (name, value) in fields)
        {
            report.Json[name] = value;
            report.Field(name, value);
        }

        return report.Line("ready; Ctrl-C stops it");
    }
}
