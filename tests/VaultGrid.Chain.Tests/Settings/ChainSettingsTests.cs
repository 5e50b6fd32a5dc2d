using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;

namespace VaultGrid.Chain.Tests;

public sealed class ChainSettingsTests
{
    private static readonly string Manual = File.ReadAllText(Repository.PathOf("docs/chains.md"));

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
        Assert.All(settings, setting => Assert.Contains($"`{setting.Name}`", Manual, StringComparison.Ordinal));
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
