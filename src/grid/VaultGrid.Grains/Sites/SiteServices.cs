using Microsoft.Extensions.DependencyInjection;
using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.Sites;

/// <summary>What grains need to call other sites, and to serve them.</summary>
public static class SiteServices
{
    /// <summary>Registers it. A silo without other sites needs it too.</summary>
    /// <param name="services">The silo's services.</param>
    /// <param name="sites">Gives the sites that the settings name.</param>
    public static IServiceCollection AddVaultGridSites(
        this IServiceCollection services,
        Func<IServiceProvider, ImmutableArray<OtherSite>> sites
    ) =>
        services
            .AddSingleton<SiteInstruments>()
            .AddSingleton<SiteWatch>()
            .AddSingleton(provider => new OtherSites(sites(provider), provider.GetRequiredService<IClusterGateways>()));
}
