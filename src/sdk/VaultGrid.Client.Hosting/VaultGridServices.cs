using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using VaultGrid.Client;
using VaultGrid.Client.Hosting;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Adds VaultGrid to a host.</summary>
public static class VaultGridServices
{
    /// <summary>
    /// Adds <see cref="IVaultGrid"/>, <see cref="IWallet"/>, <see cref="IOwnCallWallet"/>, <see cref="KeyDirectory"/>,
    /// <see cref="GridVerifier"/> and <see cref="TlsIdentity"/> as singletons, unless there is a grid already. Wrong options stop the
    /// host at its start; a grid that is away doesn't.
    /// </summary>
    /// <param name="services">The host's services.</param>
    /// <param name="configure">Changes the options after they were bound from <see cref="VaultGridOptions.Section"/>.</param>
    public static IServiceCollection AddVaultGrid(this IServiceCollection services, Action<VaultGridOptions>? configure = null)
    {
        ArgumentNullException.ThrowIfNull(services);
        if (configure is not null)
            services.PostConfigure(configure);
        if (services.Any(service => service.ServiceType == typeof(IVaultGrid)))
            return services;

        services.AddLogging().TryAddSingleton(TimeProvider.System);
        services.ConfigureOptions<VaultGridOptionsSetup>().AddOptions<VaultGridOptions>().ValidateOnStart();
        return services
            .AddSingleton<GridConnection>()
            .AddHostedService<GridRefresh>()
            .AddSingleton<IOwnCallWallet, OwnCallWallet>()
            .AddSingleton(provider => provider.GetRequiredService<GridConnection>().Grid)
            .AddSingleton(provider => provider.GetRequiredService<GridConnection>().Keys)
            .AddSingleton(provider => provider.GetRequiredService<GridConnection>().Identity)
            .AddSingleton(provider => provider.GetRequiredService<IVaultGrid>().Wallet)
            .AddSingleton(provider =>
                provider.GetRequiredService<KeyDirectory>().Verifier
                ?? throw new InvalidOperationException($"A GridVerifier needs {VaultGridOptions.Section}:PinsFile.")
            );
    }

    /// <summary>Adds a check that the grid answers this client, and that each of its clusters has a node that serves.</summary>
    /// <param name="checks">The host's health checks.</param>
    /// <param name="name">The check's name.</param>
    /// <param name="failureStatus">What a grid that doesn't answer means; unhealthy if left out.</param>
    /// <param name="tags">The check's tags, such as <c>ready</c>.</param>
    public static IHealthChecksBuilder AddVaultGrid(
        this IHealthChecksBuilder checks,
        string name = "vaultgrid",
        HealthStatus? failureStatus = null,
        IEnumerable<string>? tags = null
    ) => checks.AddCheck<GridHealthCheck>(name, failureStatus, tags ?? []);
}
