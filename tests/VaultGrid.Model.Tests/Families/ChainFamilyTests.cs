using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tests.Families;

/// <summary>The table of chain families.</summary>
public sealed class ChainFamilyTests
{
    [Theory]
    [InlineData("eip155:1", "EVM", 18, "ETH")]
    [InlineData("eip155:*", "EVM", 18, "coins of the chain")]
    [InlineData("bitcoin:regtest", "Bitcoin", 8, "BTC")]
    public void A_chain_is_of_the_family_of_its_namespace(string chain, string name, int decimals, string coin)
    {
        var family = ChainFamilies.Of(chain).Value;
        Assert.Equal((name, decimals, coin), (family.Name, family.CoinDecimals, family.CoinOf(chain)));
    }

    [Theory]
    [InlineData("cosmos:cosmoshub-4")]
    [InlineData("bitcoincash:mainnet")]
    [InlineData("EIP155:1")]
    [InlineData("bitcoin")]
    [InlineData("")]
    public void An_unknown_namespace_is_refused_with_the_known_ones(string chain)
    {
        var refusal = ChainFamilies.Of(chain).Refusal;
        Assert.Equal(RefusalCode.InputUnsupported, refusal?.Code);
        Assert.StartsWith($"unknown chain '{chain}': expected eip155:… or bitcoin:…", refusal!.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void No_two_families_share_a_namespace() => Assert.Distinct(ChainFamilies.All.Select(family => family.Namespace));

    [Fact]
    public void Every_algorithm_is_raw_or_of_a_family_and_some_kind_of_key_signs_it() =>
        Assert.All(Enum.GetValues<SigningAlgorithm>(), algorithm =>
        {
            Assert.Equal(algorithm.IsRaw(), algorithm.Family() is null);
            Assert.True(SigningAlgorithms.TryParse(algorithm.Name(), out var read) && read == algorithm);
            Assert.Contains(Enum.GetValues<KeyKind>(), kind => kind.Signs(algorithm));
        });

    [Fact]
    public void Every_well_known_token_is_written_in_its_one_spelling() =>
        Assert.All(TokenBook.BuiltIn.All, token => Assert.Equal(token.ToString(), Token.Parse(token.ToString()).Value.ToString()));

    [Fact]
    public void Every_listed_token_has_the_chain_id_that_released_programs_read() =>
        Assert.All(TokenBook.BuiltIn.All, token => Assert.True(token.Chain > 0));
}
