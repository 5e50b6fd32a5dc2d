using System.Globalization;

namespace VaultGrid.LocalGrid;

/// <content>One silo with its relay and SQLite files in one process; or silos that find each other in a PostgreSQL, and a relay that finds
/// them there.</content>
public sealed partial class LocalVaultGrid
{
    private readonly Dictionary<LocalProcess, int> _healthPorts = [];
    private LocalPostgres? _ownDatabase;

    /// <summary>The database in which a grain client finds the silos; null for a grid on SQLite, which has no gateway.</summary>
    public string? GrainClientConnection => IsOneProcess ? null : Connection;

    /// <summary>Where the only silo has its SQLite files.</summary>
    internal string StateDirectory => Path.Combine(Directory, "silo", "state");

    private bool IsOneProcess => _options is { Silos: 1, Database: null, Postgres: false };

    private string Connection =>
        _options.Database
        ?? (_ownDatabase ??= new LocalPostgres(Path.Combine(Directory, "database.log"), _options.SafeDatabase)).Connection;

    /// <summary>Kills the first silo, or stops the one that runs in this process.</summary>
    internal Task KillSiloAsync() => _options.Inside?.DisposeAsync().AsTask() ?? Silo.KillAsync();

    /// <summary>From its next start on, the local client may do everything in a grid that has lost its rights.</summary>
    internal void NameFounder() => SetForSilos([new("VaultGrid:Grains:Rights:Founder", LocalCeremony.ClientName)]);

    private (List<LocalProcess> Silos, LocalProcess Relay) MakeProcesses(int port)
    {
        if (!IsOneProcess)
        {
            return (
                [
                    .. Enumerable
                        .Range(0, _options.Silos)
                        .Select(number => MakeSilo(number, Nodes.Where((_, place) => place % _options.Silos == number))),
                ],
                MakeProcess("relay", LocalProgram.Relay, SiloConfiguration.Relay(Ceremony, Connection, port, _options))
            );
        }

        var silo = MakeProcess("silo", LocalProgram.Silo, SiloConfiguration.Alone(Ceremony, Nodes, StateDirectory, port, _options));
        return ([silo], silo);
    }

    private LocalProcess MakeSilo(int number, IEnumerable<LocalNode> nodes)
    {
        // The metrics port is the first one's: one machine, one port.
        var options = number == 0 ? _options : _options with { MetricsPort = null };
        var name = number == 0 ? "silo" : string.Create(CultureInfo.InvariantCulture, $"silo-{number + 1}");
        var ports = (Silo: PortOf("SiloPort"), Gateway: PortOf("GatewayPort"), Health: FreePort.Take());
        var silo = MakeProcess(name, LocalProgram.Silo, SiloConfiguration.Together(name, nodes, Connection, ports, options));
        _healthPorts.Add(silo, ports.Health);
        return silo;

        // At its old address, a silo knows that its entry in the membership table is dead, and doesn't wait for it.
        int PortOf(string setting) => (IsLeft && number == 0 ? LeftGrid.SiloPortIn(Directory, setting) : null) ?? FreePort.Take();
    }

    private async Task StartInsideAsync(ISiloInside inside, CancellationToken cancellationToken)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        patience.CancelAfter(_options.StepTimeout);
        var settings = _environment.ToDictionary(
            variable => variable.Key.Replace("__", ":", StringComparison.Ordinal),
            variable => variable.Value
        );
        await inside.StartAsync(SiloFile, settings, patience.Token).ConfigureAwait(false);
        while (!await AnswersAsync(patience.Token).ConfigureAwait(false))
            await Task.Delay(LocalProcess.AskEvery, patience.Token).ConfigureAwait(false);
    }

    private async Task<bool> IsReadyAsync(LocalProcess silo, CancellationToken cancellationToken)
    {
        if (!_healthPorts.TryGetValue(silo, out var port))
            return await AnswersAsync(cancellationToken).ConfigureAwait(false);
        using var http = new HttpClient();
        try
        {
            using var answer = await http.GetAsync(new Uri($"http://127.0.0.1:{port}/health/ready"), cancellationToken)
                .ConfigureAwait(false);
            return answer.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
