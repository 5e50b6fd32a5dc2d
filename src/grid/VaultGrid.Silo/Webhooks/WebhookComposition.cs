using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using VaultGrid.Grains.Webhooks;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Silo.Webhooks;

/// <summary>Lets a silo deliver to webhooks.</summary>
internal static class WebhookComposition
{
    private const string Section = WebhookOptions.Section;

    /// <summary>To be called after Orleans is added, which has to run before the feed is read.</summary>
    /// <exception cref="SiloStartException">A setting is wrong.</exception>
    public static void Add(IServiceCollection services, IConfiguration configuration, SiloOptions silo, string? configurationFile)
    {
        var options = OptionsOf(configuration);
        var keyFile = WebhookKeyFile.PathOf(options.KeyFile, configurationFile, silo.Storage.Directory);
        services.AddSingleton(options);
        services.AddSingleton(provider => new WebhookSeal(silo.Name, keyFile, provider.GetRequiredService<ILogger<WebhookSeal>>()));
        services.AddSingleton<IWebhookStore>(provider => provider.GetRequiredService<WebhookStore>());
        services.AddSingleton<IWebhookNetwork, SystemNetwork>();
        services.AddSingleton<WebhookSender>();
        services.AddSingleton<IWebhookProbe, WebhookProbe>();
        services.AddSingleton<WebhookDesk>();
        services.AddHostedService<WebhookDispatcher>();
    }

    /// <exception cref="SiloStartException">A setting is wrong.</exception>
    public static WebhookOptions OptionsOf(IConfiguration configuration)
    {
        var options = SiloHost.Bind<WebhookOptions>(configuration.GetSection(Section));
        var database = configuration[$"{SiloOptions.Section}:Storage:Directory"] is { Length: > 0 } directory ? directory : null;
        return (Fault(options) ?? WebhookKeyFile.Fault(options.KeyFile, database)) is { } fault
            ? throw new SiloStartException(fault)
            : options;
    }

    private static string? Fault(WebhookOptions options)
    {
        if (!options.PrivateNetworks.All(network => IPNetwork.TryParse(network, out _)))
            return $"{Section}:PrivateNetworks is a list of networks such as 10.20.0.0/16";
        if (options.ConsoleUrl is not (null or { IsAbsoluteUri: true, Scheme: "https", UserInfo: "" }))
            return $"{Section}:ConsoleUrl is an HTTPS URL without a password, such as https://vault.example.com:8443/console/";
        if (options.Timeout < TimeSpan.FromSeconds(1) || options.Timeout > TimeSpan.FromMinutes(1))
            return $"{Section}:Timeout is 1 to 60 seconds, such as 00:00:15";
        if (options.RetryDelays.Any(delay => delay <= TimeSpan.Zero || delay > RetrySchedule.Longest))
            return $"{Section}:RetryDelays is a list of durations up to a day, such as 00:05:00";
        return options.Authorities is { } file && !HasCertificates(file)
            ? $"{Section}:Authorities must name a readable PEM file with certificates"
            : null;
    }

    private static bool HasCertificates(string file)
    {
        try
        {
            var authorities = new X509Certificate2Collection();
            authorities.ImportFromPemFile(file);
            return authorities.Count > 0;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            return false;
        }
    }
}
