#pragma warning disable ORLEANSEXP004 // Placement filters: the only way to place by grain key.
using System.Net;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Npgsql;
using Orleans.Configuration;
using Orleans.Metadata;
using Orleans.Placement;
using Orleans.Providers;
using Orleans.Runtime.Hosting;
using Orleans.Serialization;
using Orleans.Storage;
using VaultGrid.Grains;
using VaultGrid.Silo.Engine.Placement;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Storage;
using VaultGrid.Silo.Storage.Postgres;
using VaultGrid.Silo.Storage.Sqlite;

namespace VaultGrid.Silo.Engine;

/// <summary>
/// Adds Orleans to a host: for one silo with its state in a SQLite file, or for several that share a PostgreSQL database.
/// </summary>
public static class EngineComposition
{
    private const string Invariant = "Npgsql";

    /// <summary>Registers a silo as a hosted service, with <see cref="IGrainFactory"/> and <see cref="IClusterClient"/>.</summary>
    public static IHostApplicationBuilder AddGridEngine(
        this IHostApplicationBuilder builder,
        GridEngineOptions options,
        Action<ISiloBuilder>? configure = null
    )
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentNullException.ThrowIfNull(options);
        builder.Services.TryAddSingleton<IGrainStorageSerializer>(new GridStateSerializer(options.Assemblies));

        var isAlone = options.Storage.Kind == "sqlite";
        StorageComposition.Add(builder.Services, options.Storage);
        IPEndPoint[] own = isAlone ? [] : [new(options.Address, options.SiloPort), new(options.Address, options.GatewayPort)];
        builder.Services.AddHostedService(services => new FreePorts([.. own, .. WebEndpoints.In(services)]));
        builder.UseOrleans(silo =>
        {
            silo.Configure<ClusterOptions>(cluster => (cluster.ClusterId, cluster.ServiceId) = (options.ClusterId, options.ServiceId));
            if (isAlone)
                StandAlone(silo);
            else
                StandTogether(silo, options);
            ConfigureLimits(silo, options);
            AddEnclavePlacement(silo, options);
            InterfaceNames.Remember(silo.Services);
            configure?.Invoke(silo);
        });
        builder
            .Services.AddSingleton(services => new PlaceCheck(options, services))
            .AddSingleton<IOutgoingGrainCallFilter>(services => services.GetRequiredService<PlaceCheck>())
            .AddHostedService(services => services.GetRequiredService<PlaceCheck>());
        return builder;
    }

    private static void StandAlone(ISiloBuilder silo)
    {
        silo.UseLocalhostClustering(gatewayPort: 0);

        // The whole directory is in this process, so a miss is cheap. Orleans would allocate for a million entries, twice, at each start.
        silo.Configure<GrainDirectoryOptions>(directory => directory.CacheSize = 50_000);
        silo.AddReminders();
        silo.Services.AddSingleton<IReminderTable, SqliteReminderTable>();
        silo.Services.AddGrainStorage(ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME, (services, _) =>
            ActivatorUtilities.CreateInstance<SqliteGrainStorage>(services)
        );
        foreach (
            var listener in silo
                .Services.Where(service => service.IsKeyedService && service.ServiceType == typeof(IConnectionListenerFactory))
                .ToList()
        )
            silo.Services.Replace(ServiceDescriptor.KeyedSingleton<IConnectionListenerFactory>(listener.ServiceKey, new NoListener()));
    }

    private static void StandTogether(ISiloBuilder silo, GridEngineOptions options)
    {
        silo.ConfigureEndpoints(options.Address, options.SiloPort, options.GatewayPort, listenOnAnyHostAddress: false);
        NoticeWhoHangs(silo);
        silo.Services.AddSingleton<GatewayDrain>()
            .AddSingleton<IIncomingGrainCallFilter>(services => services.GetRequiredService<GatewayDrain>())
            .AddSingleton<ILifecycleParticipant<ISiloLifecycle>>(services => services.GetRequiredService<GatewayDrain>());

        // Nobody gossips with a silo that joins: after all were killed at once it would probe a neighbour's dead predecessor for the minute
        // until it reads the table again.
        silo.Configure<ClusterMembershipOptions>(membership => membership.TableRefreshTimeout = TimeSpan.FromSeconds(2));

        // An answer whose exception Orleans can't write is dropped, and its caller waits for the whole timeout.
        silo.Configure<ExceptionSerializationOptions>(exceptions => exceptions.SupportedNamespacePrefixes.Add(nameof(Npgsql)));
        silo.UseAdoNetClustering(store =>
            store.Configure<NpgsqlDataSource>((adoNet, source) => (adoNet.Invariant, adoNet.DataSource) = (Invariant, source))
        );
        silo.UseAdoNetReminderService(store =>
            store.Configure<NpgsqlDataSource>((adoNet, source) => (adoNet.Invariant, adoNet.DataSource) = (Invariant, source))
        );

        // Records are cleared for good, with requests that expired long ago: nothing of them is to stay.
        silo.AddAdoNetGrainStorageAsDefault(store =>
            store.Configure<IGrainStorageSerializer, NpgsqlDataSource>(
                (adoNet, serializer, source) =>
                    (adoNet.Invariant, adoNet.DataSource, adoNet.GrainStorageSerializer, adoNet.DeleteStateOnClear) = (
                        Invariant,
                        source,
                        serializer,
                        true
                    )
            )
        );
        silo.AddAdoNetGrainStorage(TakenOverState.Storage, store =>
            store.Configure<NpgsqlDataSource>(
                (adoNet, source) =>
                    (adoNet.Invariant, adoNet.DataSource, adoNet.GrainStorageSerializer) = (
                        Invariant,
                        source,
                        new TakenOverState.AsStored()
                    )
            )
        );
        silo.AddStartupTask<TakenOverState>(ServiceLifecycleStage.ApplicationServices + 1);
    }

    // A silo that hangs counts as alive for three of the longest probe timeouts after its last word, and whoever called it waits. Orleans
    // lets that timeout grow to four times the first, which makes a minute. Held at the first, 5 s, it is noticed in less than 20 s: sooner
    // than a relay gives a call up, and later than any pause that a silo may outlive.
    private static void NoticeWhoHangs(ISiloBuilder silo) =>
        silo.Configure<ClusterMembershipOptions>(membership => membership.MaxProbeTimeout = membership.ProbeTimeout);

    private static void ConfigureLimits(ISiloBuilder silo, GridEngineOptions options)
    {
        silo.Services.AddKeyedSingleton<TimeProvider>(TimeProviderNames.ActivationManagement, new SteadyTime());
        silo.Configure<GrainCollectionOptions>(collection =>
        {
            collection.CollectionAge = options.CollectionAge;
            if (collection.CollectionQuantum >= options.CollectionAge)
            {
                collection.CollectionQuantum = options.CollectionAge / 2;
            }
        });
        silo.Configure<SiloMessagingOptions>(messaging =>
        {
            messaging.ResponseTimeout = options.ResponseTimeout;
            messaging.MaxEnqueuedRequestsHardLimit = options.MaxQueuedCalls;
            messaging.MaxEnqueuedRequestsHardLimit_StatelessWorker = options.MaxQueuedCalls;
        });
    }

    private static void AddEnclavePlacement(ISiloBuilder silo, GridEngineOptions options)
    {
        silo.Configure<SiloOptions>(named => named.SiloName = AttachedEnclaves.SiloName(options.Name, options.Enclaves));
        silo.Services.AddPlacementFilter<EnclaveFilterStrategy, EnclaveFilterDirector>(ServiceLifetime.Transient);
        silo.Services.AddSingleton<IGrainPropertiesProvider>(provider => new AttachedGrainProperties(options.AttachedGrains, provider));
    }
}
