using Microsoft.Extensions.Configuration;

namespace VaultGrid.Relay.Tests;

/// <summary>The settings that the repository hands out are settings of a relay.</summary>
public sealed class DeployedSettingsTests
{
    [Theory]
    [InlineData("development")]
    [InlineData("production")]
    public void What_Kubernetes_mounts_is_read(string overlay)
    {
        using var configuration = new ConfigurationManager();
        configuration.AddJsonFile(Repository.PathOf("k8s", "overlays", overlay, "relays", "relay.json"));
        var options = configuration
            .GetSection(RelayOptions.Section)
            .Get<RelayOptions>(binder => binder.ErrorOnUnknownConfiguration = true)!;
        Assert.Equal((8443, 8080, "*"), (options.Port, options.HealthPort, options.Listen));
        Assert.StartsWith("/run/secrets/", options.PassphraseFile, StringComparison.Ordinal);
    }
}
