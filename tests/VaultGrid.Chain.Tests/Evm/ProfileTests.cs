namespace VaultGrid.Chain.Tests;

/// <summary>Which chains have a profile.</summary>
public sealed class ProfileTests
{
    [Fact]
    public void Each_well_known_chain_has_a_profile()
    {
        var known = Enumerable.Range(1, 12_000_000).Select(id => (ulong)id).Where(id => EthereumChain.Known(id) is not null);
        Assert.All(known, id => Assert.Single(EvmProfile.All, profile => profile.Chains.Contains(id)));
    }

    [Fact]
    public void Another_chain_has_the_one_that_its_settings_name()
    {
        var settings = ChainSettings.Evm(42001, new Uri("http://127.0.0.1:1"));
        Assert.Null(EvmProfile.Of(settings));

        settings.Profile = "OP-Stack";
        Assert.Equal("op-stack", EvmProfile.Of(settings)?.Name);

        settings.Profile = "optimism";
        Assert.StartsWith("Profile is one of ethereum, op-stack", settings.Fault()?.Detail, StringComparison.Ordinal);
    }
}
