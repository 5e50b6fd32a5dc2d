using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;

namespace VaultGrid.Chain.Tests;

public sealed class ChainSettingsTests
{
    private static readonly string Manual = File.ReadAllText(Repository.PathOf("docs/build/chains.md"));
    private static readonly string Reference = File.ReadAllText(Repository.PathOf("docs/reference/chain-nodes.md"));

    [Fact]
    public void The_manuals_example_binds_and_the_manual_names_every_setting()
    {
        var chains = Example().Get<Dictionary<string, ChainSettings>>()!;
        Assert.All(chains.Values, chain => Assert.Null(chain.Fault()));
        Assert.Equal(6, chains["ethereum"].AssetOf("usdc").Value.Decimals);
        Assert.Equal(new Asset("BTC", 8), chains["bitcoin"].AssetOf(null).Value);
        Assert.Equal(RefusalCode.ChainUnknown, chains["bitcoin"].AssetOf("USDC").Refusal?.Code);

        var settings = new[] { typeof(ChainSettings), typeof(NodeSettings), typeof(TokenSettings) }
            .SelectMany(type => type.GetProperties())
            .Where(property => property.CanWrite);
        Assert.All(settings, setting => Assert.Contains($"`{setting.Name}`", Reference, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("Network", "Mainnet", "either a ChainId")]
    [InlineData("Quorum", "4", "Quorum is 1 to 3")]
    [InlineData("Timeout", "15", "such as 00:00:15")]
    [InlineData("Nodes:1:Url", "wss://a.example/secret", "the Url of node 2 must begin with http")]
    [InlineData("Nodes:1:Url", "http://geth.example:8545/", "count twice")]
    [InlineData("Tokens:USDC:Address", "0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB49", "checksum")]
    [InlineData("Tokens:DAI:Address", "0x6b175474e89094c44da98b954eedeac495271d0f", "DAI needs its Decimals")]
    public void A_mistake_is_named(string key, string value, string words)
    {
        var section = Example().GetSection("ethereum");
        section[key] = value;
        Assert.Contains(
            words,
            Assert.Throws<ArgumentException>(() => new EvmChain(section.Get<ChainSettings>()!)).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Settings_name_their_chain_as_effects_do()
    {
        var chains = Example().Get<Dictionary<string, ChainSettings>>()!;
        Assert.Equal(("eip155:1", "bitcoin:mainnet"), (chains["ethereum"].ChainName().Value, chains["bitcoin"].ChainName().Value));
    }

    [Fact]
    public void Settings_of_no_family_have_no_coin()
    {
        var settings = Example().GetSection("ethereum").Get<ChainSettings>()!;
        settings.ChainId = null;
        Assert.Equal(RefusalCode.ChainUnknown, settings.AssetOf(null).Refusal?.Code);
        Assert.Equal("a chain has either a ChainId (EVM) or a Network (Bitcoin)", settings.ChainName().Refusal?.Detail);
    }

    [Fact]
    public void A_token_is_the_same_by_its_address_and_by_its_text()
    {
        const string Usdc = "0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48";
        var address = Crypto.Ethereum.EthereumAddress.Parse(Usdc).Value;
        Assert.Equal(new Asset("USDC", 6, address), Asset.Of("USDC", 6, Usdc));
        Assert.Equal(address, Asset.Of("USDC", 6, Usdc).Contract);
    }

    [Fact]
    public void Another_familys_token_does_not_pass_for_the_coin_of_an_EVM_chain() =>
        Assert.Throws<InvalidOperationException>(() => Asset.Of("USDT", 6, "TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t").Contract);

    [Theory]
    [
        InlineData("1.5", "1500000"),
        InlineData(" 007 ", "7000000"),
        InlineData(".000001", "1"),
        InlineData("2.50000000", "2500000"),
        InlineData("0", "0")
    ]
    [
        InlineData("0.0000001", null),
        InlineData("1,500", null),
        InlineData("-1", null),
        InlineData("1e3", null),
        InlineData("", null),
        InlineData(".", null),
        InlineData("1.2.3", null),
        InlineData("١", null)
    ]
    [InlineData("115792089237316195423570985008687907853269984665640564039457584007913129.639936", null)]
    public void An_amount_is_read_exactly_or_not_at_all(string text, string? units) =>
        Assert.Equal(units, new Asset("USDC", 6).ParseAmount(text).Is(out var amount, out _) ? amount.ToString() : null);

    private static IConfigurationSection Example() =>
        new ConfigurationBuilder()
            .AddJsonStream(new MemoryStream(Encoding.UTF8.GetBytes(Regex.Match(Manual, "```json\n([^`]+)").Groups[1].Value)))
            .Build()
            .GetSection("VaultGrid:Chains");
}
