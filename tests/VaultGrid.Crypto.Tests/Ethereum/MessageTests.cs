using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Crypto.Tests;

public sealed class MessageTests
{
    private const string Good = """
        https://app.example.com:8443 wants you to sign in with your Ethereum account:
        0x70997970C51812dc3A010C7d01b50e0d17dc79C8

        Sign in to the treasury.

        URI: https://app.example.com/login
        Version: 1
        Chain ID: 1
        Nonce: 32891757
        Issued At: 2026-09-30T16:25:24.000Z
        Expiration Time: 2026-10-01T16:25:24+02:00
        Request ID: 17
        Resources:
        - https://example.com/terms
        """;

    // Known from other wallets: personal_sign of "hello world".
    [Fact]
    public void A_personal_message_is_hashed_with_its_length() =>
        Assert.Equal(
            "0xd9eba16ed0ecae432b71fe008c98cc872bb4cc214d3220a36f365326cf807d68",
            PersonalMessage.Digest("hello world"u8).ToString()
        );

    [Fact]
    public void A_text_to_sign_in_says_who_asks_and_until_when()
    {
        var message = SignInMessage.Parse(Good).Value;
        Assert.Equal("app.example.com:8443", message.Domain);
        Assert.Equal("Sign in to the treasury.", message.Statement);
        Assert.Equal("0x70997970C51812dc3A010C7d01b50e0d17dc79C8", message.Address.ToString());
        Assert.Equal("app.example.com", message.Uri.Host);
        Assert.Equal(1ul, message.ChainId);
        Assert.Equal(new DateTimeOffset(2026, 10, 1, 14, 25, 24, TimeSpan.Zero), message.Expires);
        Assert.Null(message.NotBefore);
        Assert.Equal(["https://example.com/terms"], message.Resources);
        Assert.Null(SignInMessage.Parse(Good.Replace("Sign in to the treasury.\n", "", StringComparison.Ordinal)).Value.Statement);
    }

    [Theory]
    [InlineData("https://app.example.com:8443 wants", "https://good.example@evil.example wants")]
    [InlineData("https://app.example.com:8443 wants", "app.example.com/x wants")]
    [InlineData("https://app.example.com:8443 wants", " wants")]
    [InlineData("79C8\n", "79c8\n")]
    [InlineData("treasury.", "treasury.\nURI: https://evil.example")]
    [InlineData("treasury.", "tr\u00e9sor")]
    [InlineData("Version: 1", "Version: 2")]
    [InlineData("Chain ID: 1", "Chain ID: 01")]
    [InlineData("Nonce: 32891757", "Nonce: 3289175")]
    [InlineData("Nonce: 32891757\n", "")]
    [InlineData("2026-09-30T16:25:24.000Z", "2026-09-30T16:25:24")]
    [InlineData("2026-09-30T16:25:24.000Z", "2026-09-31T16:25:24Z")]
    [InlineData("- https", "https")]
    [InlineData("Request ID: 17\n", "Request ID: 17\n\n")]
    public void A_text_that_only_looks_like_one_is_none(string good, string bad)
    {
        Assert.Contains(good, Good, StringComparison.Ordinal);
        Assert.Equal(RefusalCode.InputMalformed, SignInMessage.Parse(Good.Replace(good, bad, StringComparison.Ordinal)).Refusal!.Code);
    }
}
