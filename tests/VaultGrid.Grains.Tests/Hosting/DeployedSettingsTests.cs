using Microsoft.Extensions.Configuration;
using VaultGrid.Silo.Hosting;
using VaultGrid.Silo.Wallets;

namespace VaultGrid.Grains.Tests.Hosting;

/// <summary>The settings that the repository hands out are settings of a silo.</summary>
public sealed class DeployedSettingsTests
{
    [Theory]
    [InlineData("silo-config/one-silo.json")]
    [InlineData("silo-config/several-silos.json")]
    public void A_profile_is_read(string file)
    {
        using var configuration = new ConfigurationManager();
        configuration.AddJsonFile(Repository.PathOf(file.Split('/')));
        Assert.NotEmpty(SiloHost.ReadOptions(configuration).Storage.Kind);
        Assert.NotEmpty(WalletComposition.ChainsOf(configuration));
    }

    [Theory]
    [InlineData("local:Confirmatoins", "3", "Confirmatoins")]
    [InlineData("local:ChainId", "one", "VaultGrid:Chains:local")]
    [InlineData("local:Nodes:0:Url", "http://[secret", "Url")]
    [InlineData("other:ChainId", "1", "VaultGrid:Chains:other")]
    public void A_wrong_setting_of_a_chain_stops_the_silo_and_shows_no_URL(string key, string value, string named)
    {
        using var configuration = new ConfigurationManager();
        configuration
            .AddJsonFile(Repository.PathOf("silo-config", "one-silo.json"))
            .AddInMemoryCollection([new($"VaultGrid:Chains:{key}", value)]);
        var message = Assert.Throws<SiloStartException>(() => WalletComposition.ChainsOf(configuration)).Message;
        Assert.Contains(named, message, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", message, StringComparison.Ordinal);
    }

    [Fact]
    public void What_Kubernetes_mounts_is_read_together_with_what_the_pod_adds()
    {
        using var configuration = new ConfigurationManager();
        configuration.AddJsonFile(Repository.PathOf("k8s", "overlays", "production", "cluster-1", "silo.json"));
        configuration.AddInMemoryCollection(
            new Dictionary<string, string?>
            {
                ["VaultGrid:Name"] = "vaultgrid-cluster-1-node-2",
                ["VaultGrid:Membership:Address"] = "10.1.2.3",
                ["VaultGrid:Enclaves:0:Node"] = "1/2",
                ["VaultGrid:Enclaves:0:Socket"] = "/run/vaultgrid/enclave.sock",
            }
        );
        var options = SiloHost.ReadOptions(configuration);
        Assert.Equal(("postgres", 8080, "1/2"), (options.Storage.Kind, options.Health.Port, options.Enclaves[0].Node));
        Assert.NotEmpty(WalletComposition.ChainsOf(configuration));
    }
}
