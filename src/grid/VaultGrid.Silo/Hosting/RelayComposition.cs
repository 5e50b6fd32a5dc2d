using VaultGrid.Relay;
using VaultGrid.Silo.Gateways;

namespace VaultGrid.Silo.Hosting;

/// <summary>
/// The relay's endpoints in this process, where they are configured: for small sites. vaultgrid-relay keeps the outer network away from the
/// silos.
/// </summary>
internal static class RelayComposition
{
    public static bool TryAdd(WebApplicationBuilder builder, SiloOptions options)
    {
        var section = builder.Configuration.GetSection(RelayOptions.Section);
        var settings = SiloHost.Bind<RelayOptions>(section);
        SiteComposition.Add(builder.Services, settings.Remotes.Count > 0);
        if (!section.Exists())
            return false;
        builder.Services.AddSingleton<IVaultGridProvider, GrainGridProvider>();
        if (settings.CallsOnly)
        {
            builder.AddVaultGridRelayIdentity();
            return false;
        }

        if (options.Health.Port is not null)
            throw new SiloStartException("VaultGrid:Health:Port is for a silo without a relay; with one, set VaultGrid:Relay:HealthPort");
        builder.WebHost.UseKestrelHttpsConfiguration();
        builder.AddVaultGridRelay();
        return true;
    }

    public static void Use(WebApplication app) => app.UseVaultGridRelay();
}
