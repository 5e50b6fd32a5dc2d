using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Simulation;

/// <summary>One cluster with its silo, database and relay.</summary>
internal sealed class Site(World world, ClusterId cluster, IReadOnlyList<SimulatedEnclave> enclaves)
{
    private SimulatedSilo? _silo;
    private Task _changing = Task.CompletedTask;

    public ClusterId Cluster => cluster;

    public string Name => Relay.Name;

    public SimulatedRelay Relay { get; } = new(world, $"site-{cluster}", cluster);

    public IReadOnlyList<SimulatedEnclave> Enclaves => enclaves;

    public SimulatedDatabase Database { get; } = new(world, Path.Combine(world.Folder.FullName, $"database-{cluster}"));

    public Dictionary<string, string?> Settings { get; } = [];

    public Action<IServiceCollection>? Configure { get; set; }

    /// <summary>The grid as its operator calls it.</summary>
    public IVaultGrid Grid => field ??= GridFor(CertificateIdentity.Client("operator").Value, world.Clock);

    /// <summary>A client that outlives the silos.</summary>
    public IVaultGrid GridFor(CertificateIdentity caller, TimeProvider clock) => Relay.Connect(caller, clock);

    /// <summary>Kills the silo, does something while none runs, and starts another.</summary>
    public Task RestartAsync(Action? meanwhile = null, double seconds = 0) =>
        InTurnAsync(async () =>
        {
            await KillSiloAsync();
            meanwhile?.Invoke();
            await world.SleepAsync(seconds);
            await StartSiloAsync();
        });

    /// <summary>Does something under a running silo.</summary>
    public Task WhileUpAsync(Action action) =>
        InTurnAsync(() =>
        {
            action();
            return Task.CompletedTask;
        });

    /// <summary>Closes all files. What is asked of it afterwards never happens.</summary>
    public async Task EndAsync()
    {
        var killed = InTurnAsync(KillSiloAsync);
        _changing = new TaskCompletionSource().Task;
        await killed;
    }

    private Task InTurnAsync(Func<Task> change)
    {
        return _changing = AfterAsync(_changing);

        async Task AfterAsync(Task earlier)
        {
            await earlier.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await change();
        }
    }

    private Task KillSiloAsync()
    {
        var silo = _silo;
        _silo = null;
        return silo?.KillAsync() ?? Task.CompletedTask;
    }

    private async Task StartSiloAsync()
    {
        var settings = new Dictionary<string, string?>(Settings)
        {
            ["VaultGrid:Name"] = Name,
            ["VaultGrid:Storage:Kind"] = "sqlite",
            ["VaultGrid:Storage:Directory"] = Database.Folder,
            // SQLite dates events by the real clock, which is years from the simulated one.
            ["VaultGrid:Storage:KeepEvents"] = "3650.00:00:00",
            ["VaultGrid:Health:Port"] = "0",
            ["VaultGrid:Grains:Rights:OpenUntilApproved"] = "true",
        };
        foreach (var (place, enclave) in enclaves.Index())
        {
            settings[$"VaultGrid:Enclaves:{place}:Node"] = enclave.Node.ToString();
            settings[$"VaultGrid:Enclaves:{place}:Socket"] = $"/unused/{place}.sock";
        }

        // A silo that fails at its start would only be started again.
        (Database.Outage, Database.IsFull, world.Network.HasTimeouts) = (null, false, false);
        var silo = new SimulatedSilo(world, Database, node => enclaves.FirstOrDefault(enclave => enclave.Node == node));
        await silo.Build(settings, Configure).StartAsync();
        _silo = silo;
        Relay.Serve(silo);
    }
}
