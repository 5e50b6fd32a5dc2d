using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using VaultGrid.Client.Grains;
using VaultGrid.Client.Operations;

namespace Microsoft.Extensions.Hosting;

/// <summary>Connects a host to the silos of a grid, as a client of Orleans.</summary>
public static class GrainClientHosting
{
    // A silo that came back is a new gateway: it is to be found sooner than after Orleans's minute.
    private static readonly TimeSpan RefreshPeriod = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Connects with the settings of <see cref="GrainClientOptions.Section"/>. What <c>AddVaultGrid()</c> adds then calls grains and no
    /// relay. A gateway authenticates nobody, so the host is as trusted as a silo.
    /// </summary>
    /// <exception cref="OptionsValidationException">The connection is missing or can't be read.</exception>
    /// <exception cref="InvalidOperationException">The section has an unknown setting.</exception>
    public static IHostApplicationBuilder AddVaultGridGrainClient(this IHostApplicationBuilder builder)
    {
        ArgumentNullException.ThrowIfNull(builder);
        var section = builder.Configuration.GetSection(GrainClientOptions.Section);
        return builder.AddVaultGridGrainClient(
            section.Get<GrainClientOptions>(binder => binder.ErrorOnUnknownConfiguration = true) ?? new()
        );
    }

    /// <summary>The same with given settings. The host starts without a silo, and follows the silos as they come and go.</summary>
    /// <exception cref="OptionsValidationException">The connection is missing or can't be read.</exception>
    public static IHostApplicationBuilder AddVaultGridGrainClient(this IHostApplicationBuilder builder, GrainClientOptions options)
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentNullException.ThrowIfNull(options);
        const string Setting = $"{GrainClientOptions.Section}:{nameof(options.Connection)}";
        var fault = string.IsNullOrEmpty(options.Connection)
            ? $"set {Setting}, or the variable {Setting.Replace(":", "__", StringComparison.Ordinal)}"
            : DatabaseConnection.Fault(Setting, options.Connection);
        if (fault is not null)
            throw new OptionsValidationException(Options.Options.DefaultName, typeof(GrainClientOptions), [fault]);

        var services = builder.Services;
        var before = services.Count;
        builder.UseOrleansClient(client => Configure(client, options));
        services.Remove(services.Skip(before).Single(added => added.ServiceType == typeof(IHostedService)));
        services.TryAddSingleton(TimeProvider.System);
        services
            .AddSingleton(provider => new SiloConnection((IHostedService)provider.GetRequiredService<IClusterClient>()))
            .AddHostedService(provider => provider.GetRequiredService<SiloConnection>())
            .AddSingleton<IDirectTransports, GrainTransports>();
        return builder;
    }

    private static void Configure(IClientBuilder client, GrainClientOptions options)
    {
        var connection = DatabaseConnection.ForClient(options.Connection).ConnectionString;
        client.Configure<ClusterOptions>(cluster => (cluster.ClusterId, cluster.ServiceId) = (options.ClusterId, options.ServiceId));
        client.UseAdoNetClustering(store => (store.Invariant, store.ConnectionString) = ("Npgsql", connection));
        client.Configure<GatewayOptions>(gateways => gateways.GatewayListRefreshPeriod = RefreshPeriod);
        client
            .Services.AddSingleton<IClientConnectionRetryFilter, SiloPatience>()
            .AddSingleton<LostGateways>()
            .AddSingleton<IClusterConnectionStatusObserver>(services => services.GetRequiredService<LostGateways>())
            .AddSingleton<IOutgoingGrainCallFilter>(services => services.GetRequiredService<LostGateways>());
        InterfaceNames.Remember(client.Services);
    }
}
