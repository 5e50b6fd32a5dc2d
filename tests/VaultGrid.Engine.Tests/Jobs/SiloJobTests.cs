using System.Reflection;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Signing;
using VaultGrid.Grains.Sites;
using VaultGrid.Grains.Wallets;
using VaultGrid.Model;
using VaultGrid.Relay;
using VaultGrid.Silo.Events;
using VaultGrid.Silo.Gateways;
using VaultGrid.Silo.Health;
using VaultGrid.Silo.History;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Storage;
using VaultGrid.Silo.Storage.Postgres;
using VaultGrid.Silo.Webhooks;

namespace VaultGrid.Engine.Tests.Jobs;

/// <summary>The silo's own host and jobs, where every call of a grain, a store or another site throws.</summary>
public sealed class SiloJobTests : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("vgj-");
    private readonly ManualTime _time = new();
    private readonly JobLog _log = new();
    private volatile Type _fault = typeof(IOException);

    [Fact]
    public async Task Every_job_logs_each_kind_of_fault_and_runs_again_in_a_living_host()
    {
        await using var silo = Build();
        var sources = typeof(SiloHost).Assembly.GetTypes().Where(type => type.IsAssignableTo(typeof(IJobSource)));
        Assert.All(sources, source => Assert.NotEmpty(((IJobSource)silo.Services.GetRequiredService(source)).Jobs));
        await silo.StartAsync();

        // A bug between two transient faults. Each line after a job's first shows that the job has run again.
        foreach (var fault in new[] { typeof(IOException), typeof(FormatException), typeof(TimeoutException) })
        {
            _fault = fault;
            var silent = NamesOf(silo).Where(job => !_log.Lines.Contains((job, fault)));
            await Wait.UntilAsync(
                () => $"{string.Join(", ", silent)} log {fault.Name}",
                () =>
                {
                    _time.Advance(Interval);
                    return Task.FromResult(!silent.Any());
                }
            );
        }

        Assert.False(silo.Lifetime.ApplicationStopping.IsCancellationRequested);
        await silo.StopAsync();
    }

    [Fact]
    public async Task The_reference_lists_every_job()
    {
        await using var silo = Build();
        var reference = await File.ReadAllTextAsync(Repository.PathOf("docs", "reference", "metrics.md"));
        Assert.All(NamesOf(silo), name => Assert.Contains($"`{name}`", reference, StringComparison.Ordinal));
    }

    public void Dispose() => _directory.Delete(recursive: true);

    private static IEnumerable<PeriodicJob> JobsOf(IServiceProvider services) =>
        services.GetServices<IJobSource>().SelectMany(source => source.Jobs);

    private static List<string> NamesOf(WebApplication silo) =>
        [.. JobsOf(silo.Services).Select(job => job.Name), WebhookDispatcher.JobName];

    private WebApplication Build()
    {
        var settings = new Dictionary<string, string?>
        {
            ["VaultGrid:Name"] = "test",
            ["VaultGrid:Storage:Kind"] = "sqlite",
            ["VaultGrid:Storage:Directory"] = Path.Combine(_directory.FullName, "silo"),
            ["VaultGrid:Storage:KeepRequests"] = "30.00:00:00",
            ["VaultGrid:Chains:local:ChainId"] = "31337",
            ["VaultGrid:Chains:local:Nodes:0:Url"] = "https://node.invalid",
        };
        return SiloHost.Build(null, settings, services =>
        {
            SiteComposition.Add(services, hasRemotes: true);
            services.AddSingleton(_ => new PostgresPool(new() { Host = _directory.FullName }));
            services.AddJobs<DatabaseWatch>(Broken<IMembershipTable>(), Broken<IClusterMembershipService>());
            BreakDependencies(services);
            services.AddSingleton<TimeProvider>(_time).AddSingleton<ILogger<JobMonitor>>(_log);
            services.RemoveAll<IHostedService>().AddHostedService<WebhookDispatcher>().AddHostedService(RunnerWithShortIntervals);
        });
    }

    private JobRunner RunnerWithShortIntervals(IServiceProvider services) =>
        new(
            JobsOf(services).Select(job => job with { FirstDelay = Interval, Interval = Interval }),
            services.GetRequiredService<JobMonitor>(),
            _time
        );

    private void BreakDependencies(IServiceCollection services)
    {
        services
            .AddSingleton(Broken<IGrainFactory>())
            .AddSingleton(Broken<IRemoteGrids>())
            .AddSingleton(Broken<IRequestHistory>())
            .AddSingleton(Broken<IStoredJournals>())
            .AddSingleton(Broken<IWalletStore>())
            .AddSingleton(Broken<IDepositStore>())
            .AddSingleton(Broken<IReconciliationStore>())
            .AddSingleton(Broken<IClusterGateways>())
            .AddSingleton(new OtherSites([new("SITE", [new ClusterId(2)], [], null)], Broken<IClusterGateways>()));
        foreach (var store in new[] { typeof(EventStore), typeof(DeliveryQueue), typeof(WebhookStore) })
            services.AddSingleton(store, provider => ActivatorUtilities.CreateInstance(provider, store, Broken<ISqlTables>()));
    }

    private T Broken<T>()
        where T : class
    {
        var proxy = DispatchProxy.Create<T, ThrowingProxy>();
        ((ThrowingProxy)(object)proxy).Fault = () => (Exception)Activator.CreateInstance(_fault)!;
        return proxy;
    }

    /// <summary>Throws from every member but <see cref="ISqlTables.OrdersWrites"/>, which stores read when they are constructed.</summary>
    public class ThrowingProxy : DispatchProxy
    {
        internal Func<Exception> Fault { get; set; } = null!;

        protected override object Invoke(MethodInfo? targetMethod, object?[]? args) =>
            targetMethod!.Name == $"get_{nameof(ISqlTables.OrdersWrites)}" ? true : throw Fault();
    }
}
