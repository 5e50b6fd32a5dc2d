using Orleans.Configuration;
using VaultGrid.Grains;

namespace VaultGrid.Relay;

/// <summary>What lies behind a relay on its own: another relay where one is named, else the silos, as a client of Orleans.</summary>
internal static class GridBehind
{
    private const string Invariant = "Npgsql";
    private static readonly TimeSpan RefreshPeriod = TimeSpan.FromSeconds(5);

    public static void Add(WebApplicationBuilder builder, Uri? upstream, RelayMembership? membership, bool isTraced)
    {
        if (builder.Configuration.GetSection($"{RelayOptions.Section}:{nameof(RelayOptions.Channel)}").Exists())
        {
            RelayAddons.AddGridBehindAirGap(builder.Services);
            return;
        }

        if (upstream is not null)
        {
            builder.Services.AddSingleton<IVaultGridProvider, UpstreamRelay>();
            return;
        }

        if (membership is not { Connection.Length: > 0 })
            throw new RelayStartException($"{RelayOptions.Section} names neither an Upstream relay nor the silos' Membership:Connection");
        if (SettingsBinder.ConnectionFault($"{RelayOptions.Section}:Membership:Connection", membership.Connection) is { } fault)
            throw new RelayStartException(fault);

        var connection = DatabaseConnection.ForRelay(membership.Connection).ConnectionString;
        builder.Services.AddDatabaseOutageLog(connection);
        var before = builder.Services.Count;
        builder.UseOrleansClient(client =>
        {
            client.Configure<ClusterOptions>(cluster =>
                (cluster.ClusterId, cluster.ServiceId) = (membership.ClusterId, membership.ServiceId)
            );
            client.UseAdoNetClustering(store => (store.Invariant, store.ConnectionString) = (Invariant, connection));

            // A silo that came back is a new gateway: it is to be found sooner than after Orleans's minute.
            client.Configure<GatewayOptions>(gateways => gateways.GatewayListRefreshPeriod = RefreshPeriod);
            client.Services.AddSingleton<IClientConnectionRetryFilter, SiloPatience>();
            client.Services.AddSingleton<LostGateways>();
            client.Services.AddSingleton<IClusterConnectionStatusObserver>(services => services.GetRequiredService<LostGateways>());
            client.Services.AddSingleton<IOutgoingGrainCallFilter>(services => services.GetRequiredService<LostGateways>());
            InterfaceNames.Remember(client.Services);
            if (isTraced)
                client.AddOutgoingGrainCallFilter<OutgoingTrace>();
        });
        ConnectInBackground(builder.Services, builder.Services.Skip(before).Single(added => added.ServiceType == typeof(IHostedService)));
        builder.Services.AddSingleton<IVaultGridProvider, GrainGridProvider>();
    }

    private static void ConnectInBackground(IServiceCollection services, ServiceDescriptor client)
    {
        services.Remove(client);
        services.AddSingleton(provider => new SiloConnection(
            (IHostedService)provider.GetRequiredService<IClusterClient>(),
            provider.GetRequiredService<Readiness>()
        ));
        services.AddHostedService(provider => provider.GetRequiredService<SiloConnection>());
    }
}
