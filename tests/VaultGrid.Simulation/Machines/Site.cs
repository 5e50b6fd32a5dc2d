using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Client.Grains;
using VaultGrid.Client.Operations;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Simulation;

/// <summary>One cluster with its silo and database. Callers come through the relay's check of rights, without its HTTP and TLS.</summary>
internal sealed class Site(World world, ClusterId cluster, IReadOnlyList<SimulatedEnclave> enclaves)
{
    private (SimulatedSilo Silo, RightsGate Gate)? _serving;
    private Task _changing = Task.CompletedTask;

    public ClusterId Cluster => cluster;

    public string Name => $"site-{cluster}";

    public IReadOnlyList<SimulatedEnclave> Enclaves => enclaves;

    public SimulatedDatabase Database { get; } = new(world, Path.Combine(world.Folder.FullName, $"database-{cluster}"));

    public Dictionary<string, string?> Settings { get; } = [];

    public Action<IServiceCollection>? Configure { get; set; }

    /// <summary>The grid as its operator calls it.</summary>
    public IVaultGrid Grid => field ??= GridFor(CertificateIdentity.Client("operator").Value, world.Clock);

    /// <summary>A client that outlives the silos.</summary>
    public IVaultGrid GridFor(CertificateIdentity caller, TimeProvider clock) => new VaultGridClient(new Door(world, this, caller, clock));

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
        var silo = _serving?.Silo;
        _serving = null;
        return silo?.KillAsync() ?? Task.CompletedTask;
    }

    private async Task StartSiloAsync()
    {
        var settings = new Dictionary<string, string?>(Settings)
        {
            ["VaultGrid:Name"] = Name,
            ["VaultGrid:Storage:Kind"] = "sqlite",
            ["VaultGrid:Storage:Directory"] = Database.Folder,
            ["VaultGrid:Health:Port"] = "0",
            ["VaultGrid:Grains:Rights:OpenUntilApproved"] = "true",
        };
        foreach (var (place, enclave) in enclaves.Index())
        {
            settings[$"VaultGrid:Enclaves:{place}:Node"] = enclave.Node.ToString();
            settings[$"VaultGrid:Enclaves:{place}:Socket"] = $"/unused/{place}.sock";
        }

        // A silo that can't write at its start would only be started again.
        Database.Outage = null;
        var silo = new SimulatedSilo(world, Database, node => enclaves.FirstOrDefault(enclave => enclave.Node == node));
        await silo.Build(settings, Configure).StartAsync();
        _serving = (silo, new RightsGate(silo.Host.Services.GetRequiredService<IGrainFactory>(), silo.Clock));
    }

    private sealed class Door(World world, Site site, CertificateIdentity caller, TimeProvider clock) : IOperationTransport
    {
        private static readonly Refusal Unreachable = new(RefusalCode.GridUnavailable, "the relay can't be reached");

        public async Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(
            Operation<TArguments, TAnswer> operation,
            TArguments arguments,
            CancellationToken cancellationToken
        )
            where TArguments : notnull
            where TAnswer : notnull
        {
            var way = $"{caller.Name} → {site.Name} {operation.Id}";
            await world.Network.TravelAsync(way, clock, cancellationToken).ConfigureAwait(false);
            if (site._serving is not var (silo, gate))
                return Unreachable;

            RequestContext.Clear();
            var guard = ((VaultGridClient)gate.For(caller, relay: null, hops: 0, caller.Uri)).Transport;
            var asked = guard.SendAsync(operation, arguments, CancellationToken.None);
            await Task.WhenAny(asked, silo.Clock.Death).WaitAsync(cancellationToken);
            var answer = silo.Clock.IsDead || world.Network.Loses(way) ? Unreachable : await asked;
            world.Trace.Call($"{way}: {answer.Refusal?.ToString() ?? "ok"}");
            await world.Network.TravelAsync(way, clock, cancellationToken);
            return answer;
        }
    }
}
