using VaultGrid.Chain;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The wallet's table of chain families. No node is asked.</summary>
public sealed class ChainLinkTests
{
    [Theory]
    [InlineData(8453ul, null, "eip155:8453", "ETH", 18)]
    [InlineData(null, BitcoinNetwork.Regtest, "bitcoin:regtest", "BTC", 8)]
    public void Settings_get_the_link_of_their_family(ulong? chainId, BitcoinNetwork? network, string id, string coin, int decimals)
    {
        using var link = ChainLinks.Open("chain", Settings(chainId, network), TimeProvider.System).Value;
        Assert.Equal((id, coin, decimals), (link.Id, link.Coin.Symbol, link.Coin.Decimals));
        Assert.Same(ChainFamilies.Of(id).Value, link.Family);
    }

    [Theory]
    [InlineData(null, null)]
    [InlineData(1ul, BitcoinNetwork.Mainnet)]
    public void Settings_of_no_family_or_of_two_get_no_link(ulong? chainId, BitcoinNetwork? network) =>
        Assert.Equal(RefusalCode.InputMalformed, ChainLinks.Open("chain", Settings(chainId, network), TimeProvider.System).Refusal?.Code);

    private static ChainSettings Settings(ulong? chainId, BitcoinNetwork? network) =>
        new()
        {
            ChainId = chainId,
            Network = network,
            Nodes = [new NodeSettings { Url = new Uri("http://node.invalid") }],
        };
}
