using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tests.Effects;

public sealed class TokenBookTests
{
    private const string Link = "eip155:1/0x514910771AF9Ca656af840dff83E8264EcF986CA LINK 18";

    [Fact]
    public void Each_token_is_written_as_it_is_read_with_its_checksum()
    {
        Assert.NotEmpty(TokenBook.BuiltIn.All);
        foreach (var token in TokenBook.BuiltIn.All)
            Assert.Equal(token.ToString(), Token.Parse(token.ToString()).Value.ToString());
    }

    [Fact]
    public void A_token_that_was_approved_is_told_in_its_unit()
    {
        var token = Token.Parse(Link).Value;
        Assert.Null(TokenBook.BuiltIn.Find(1, token.Address));
        var book = TokenBook.BuiltIn.With(token);
        Assert.Equal(token, book.Find(1, token.Address));
        Assert.Null(book.Find(10, token.Address));
        var reading = EthereumReading.Of(
            EthereumSamples.Transaction(token.Address.ToString(), EthereumSamples.Payment(5)),
            EthereumSamples.Account,
            book
        );
        Assert.StartsWith("pays 0.000000000000000005 LINK", reading.Effects[0].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Nobody_gives_a_known_token_other_decimals()
    {
        var forged = Token.Parse($"eip155:1/{EthereumSamples.Usdc} USDC 2").Value;
        Assert.Equal(6, TokenBook.BuiltIn.With(forged).Find(1, EthereumAddress.Parse(EthereumSamples.Usdc).Value)!.Decimals);
    }

    [Theory]
    [InlineData("")]
    [InlineData("eip155:1/0x514910771af9ca656af840dff83e8264ecf986ca LINK 18")]
    [InlineData("eip155:01/0x514910771AF9Ca656af840dff83E8264EcF986CA LINK 18")]
    [InlineData("eip155:1/0x514910771AF9Ca656af840dff83E8264EcF986CA LINK 78")]
    [InlineData("eip155:1/0x514910771AF9Ca656af840dff83E8264EcF986CA L\u0406NK 18")]
    [InlineData("eip155:1/0x514910771AF9Ca656af840dff83E8264EcF986CA LINK 18 ")]
    [InlineData("bip122:1/0x514910771AF9Ca656af840dff83E8264EcF986CA LINK 18")]
    public void A_token_is_written_in_one_way(string text) => Assert.Equal(RefusalCode.InputMalformed, Token.Parse(text).Refusal!.Code);
}
