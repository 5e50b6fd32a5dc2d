using System.Diagnostics.Metrics;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;
using Orleans.Serialization.Cloning;
using Orleans.Serialization.Session;
using VaultGrid.Grains;
using VaultGrid.Grains.Enclaves;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage.Sqlite;

namespace VaultGrid.Simulation;

/// <summary>One run of the product's silo. It is killed and never stopped, since a graceful stop waits for real time.</summary>
internal sealed class SimulatedSilo(World world, SimulatedDatabase database, Func<NodeId, SimulatedEnclave?> enclaves)
    : IEnclaveAttachments,
        IOutgoingGrainCallFilter
{
    // Their meters, threads and real timers would keep a dead silo in memory, and Orleans collects the whole heap at each start.
    private static readonly Type[] Roots = [typeof(IMeterFactory), OfOrleans("Watchdog"), OfOrleans("ActivationCollector")];

    public ProcessClock Clock { get; } = new(world.Clock);

    public WebApplication Host { get; private set; } = null!;

    public WebApplication Build(IDictionary<string, string?> settings, Action<IServiceCollection>? configure) =>
        Host = SiloHost.Build(null, settings, AddSeams + configure);

    public Task KillAsync()
    {
        Clock.Kill();
        return world.Clock.StandStillAsync(async () =>
        {
            var services = Host.Services.GetServices<IHostedService>().ToList();
            foreach (var tables in services.OfType<SqliteTables>())
                await tables.DisposeAsync();
            services.OfType<DirectoryLease>().Single().Dispose();
            database.OnClosed();

            foreach (var root in Roots)
                ((IDisposable)Host.Services.GetRequiredService(root)).Dispose();

            // The loop's thread holds on to these. Until the world ends, somebody may still call a dead silo.
            world.Ended += Host.Services.GetRequiredService<CopyContextPool>().Dispose;
            world.Ended += Host.Services.GetRequiredService<SerializerSessionPool>().Dispose;
        });
    }

    public IEnclavePort? Find(NodeId node) => enclaves(node) is { } enclave ? new EnclaveWire(world, Clock, enclave) : null;

    async Task IOutgoingGrainCallFilter.Invoke(IOutgoingGrainCallContext context)
    {
        if (context.InterfaceMethod?.DeclaringType is not { } grain || grain.Assembly != typeof(IGridGrain).Assembly)
        {
            await context.Invoke();
            return;
        }

        var way = $"{grain.Name}.{context.MethodName}";
        await world.Network.TravelAsync(way, Clock);
        if (grain != typeof(IEnclaveGrain))
            world.Trace.Call(way);
        MayTimeOut("before");
        await context.Invoke();
        MayTimeOut("after");

        void MayTimeOut(string when)
        {
            if (!world.Network.TimesOut(way))
                return;
            world.Trace.Call($"{way} times out {when} it has acted");
            throw new TimeoutException($"{way} has no answer in time");
        }
    }

    private static Type OfOrleans(string name) => Type.GetType($"Orleans.Runtime.{name}, Orleans.Runtime", throwOnError: true)!;

    private void AddSeams(IServiceCollection services) =>
        services
            .AddSingleton<TimeProvider>(Clock)
            .AddKeyedSingleton<TimeProvider>(TimeProviderNames.ActivationManagement, Clock)
            .AddSingleton<IEnclaveAttachments>(this)
            .AddSingleton<IOutgoingGrainCallFilter>(this)
            .AddSingleton(database.GateFor(Clock))
            .AddSingleton<IServer, NoProcess>()
            .AddSingleton<IHostLifetime, NoProcess>()
            .RemoveAll<ILoggerProvider>()
            .AddSingleton<ILoggerProvider>(new TraceLog(world, Clock))
            // Orleans measures these in real time.
            .Configure<StatelessWorkerOptions>(workers => workers.RemoveIdleWorkers = false)
            .Configure<SiloMessagingOptions>(messaging => messaging.DropExpiredMessages = false)
            .Configure<SchedulingOptions>(scheduling => scheduling.ActivationSchedulingQuantum = TimeSpan.Zero);

    /// <summary>Listens to no port and no signal.</summary>
    private sealed class NoProcess : IServer, IHostLifetime
    {
        public IFeatureCollection Features { get; } = new FeatureCollection();

        public Task StartAsync<TContext>(IHttpApplication<TContext> application, CancellationToken cancellationToken)
            where TContext : notnull => Task.CompletedTask;

        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public void Dispose() { }
    }
}
