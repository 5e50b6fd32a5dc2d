using VaultGrid.Chain;
using VaultGrid.Grains.Wallets;
using VaultGrid.Relay;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Silo.Wallets;

/// <summary>Gives a silo the chains of its settings.</summary>
internal static class WalletComposition
{
    /// <summary>Also the key of a handler that takes the place of the network.</summary>
    public const string Section = "VaultGrid:Chains";

    /// <summary>To be called after Orleans is added, which has to run before accounts are woken.</summary>
    /// <exception cref="SiloStartException">A setting is wrong.</exception>
    public static void Add(IServiceCollection services, IConfiguration configuration)
    {
        var chains = ChainsOf(configuration);
        services.AddSingleton(provider => new WalletChains(
            chains,
            provider.GetRequiredService<TimeProvider>(),
            provider.GetKeyedService<HttpMessageHandler>(Section)
        ));
        services.AddSingleton<ReconciliationInstruments>().AddJobs<ReconciliationSchedule>();
        if (chains.Count > 0)
            services.AddJobs<AccountWaker>().AddJobs<WatcherWaker>();
    }

    internal static Dictionary<string, ChainSettings> ChainsOf(IConfiguration configuration)
    {
        var chains = configuration.GetSection(Section).GetChildren().ToDictionary(chain => chain.Key, Bind);
        return
            chains.GroupBy(chain => chain.Value.ChainName().Value, chain => chain.Key).FirstOrDefault(names => names.Count() > 1)
                is { } same
            ? throw new SiloStartException(
                $"{string.Join(" and ", same)} in {Section} are the same chain; list all its blockchain nodes under one name"
            )
            : chains;
    }

    private static ChainSettings Bind(IConfigurationSection section)
    {
        var settings = SiloHost.Bind<ChainSettings>(section);
        return settings.Fault() is { } fault
            ? throw new SiloStartException($"{SettingsText.ShownPath(section.Path)}: {fault.Detail}")
            : settings;
    }
}
