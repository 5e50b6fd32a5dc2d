using VaultGrid.Model.Rules;
using static VaultGrid.Model.Tests.Policies.Rules.Treasury;
using static VaultGrid.Model.Tests.Policies.Rules.Written;

namespace VaultGrid.Model.Tests.Policies.Rules;

/// <summary>What people and token lists write is read into the one spelling, or refused with its cause.</summary>
public sealed class WrittenRuleTests
{
    [Theory]
    [InlineData(
        "permit transfer each 0.50 ETH total 10.0 ETH in 1d fee .010 ETH",
        "permit transfer each 0.5 ETH total 10 ETH in 1d fee 0.01 ETH"
    )]
    [InlineData("\uFEFFpermit\u00A0transfer\teach\u202F01 ETH\u200B", "permit transfer each 1 ETH")]
    [InlineData("permit transfer to 0X8617E340B3D01FA5F11F306F4090FD50E238070D\u200E", $"permit transfer to {Supplier}")]
    [InlineData("permit transfer from m/44h/60’/0H/0/*", "permit transfer from m/44'/60'/0'/0/*")]
    [InlineData("permit message to App.Example.com:443", "permit message to app.example.com")]
    public void A_written_rule_is_understood_and_only_its_one_spelling_is_stored(string written, string spelled)
    {
        Assert.Equal(spelled, PolicyRule.Understand(written).Value.ToString());
        Assert.NotNull(PolicyRule.Parse(written).Refusal);
        Assert.Null(PolicyRule.Parse(spelled).Refusal);
    }

    [Theory]
    [InlineData("permit transfer each 5,000 USDC", "has a comma")]
    [InlineData("permit transfer total 1e3 USDC in 1d", "exponent")]
    [InlineData("permit transfer of ETH,USDC", "a space behind each comma")]
    [InlineData("forbid any to vitalik.eth", "ENS name")]
    [InlineData($"forbid any to ethereum:{Client}", "payment URI")]
    [InlineData("permit message to https://app.example.com", "without scheme")]
    [InlineData("permit message to *.example.com", "one whole domain")]
    [InlineData("permit transfer to 0x52908400098527886E0F7030069857D2E4169Ee7", "checksum")]
    public void A_refused_rule_names_the_cause(string written, string cause) =>
        Assert.Contains(cause, PolicyRule.Understand(written).Refusal?.Detail, StringComparison.Ordinal);

    [Fact]
    public void A_refusal_quotes_no_private_key()
    {
        var secret = new string('7', 64);
        var refusal = PolicyRule.Understand($"permit transfer to 0x{secret}").Refusal!;
        Assert.DoesNotContain(secret[..8], refusal.Detail, StringComparison.Ordinal);
        Assert.DoesNotContain("abandon", PolicyRule.Understand("abandon ability able about").Refusal!.Detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("USDC.e")]
    [InlineData("USD₮0")]
    [InlineData("stETH")]
    [InlineData("1INCH")]
    [InlineData("USD+")]
    [InlineData("$X")]
    [InlineData("PT-sUSDE-27MAR2025")]
    public void A_symbol_of_a_token_list_is_stored_and_counted(string symbol)
    {
        var token = $"token eip155:1/{Client.ToLowerInvariant()} {symbol} 6";
        var rules = Lines(token, $"permit transfer of {symbol} each 2 {symbol}").Stored();
        Assert.Equal($"eip155:1/{Client} {symbol} 6", Assert.Single(rules.Tokens).ToString());
        Assert.Equal("permitted", rules.Say(Reading(Pay(2) with { Asset = Client })));
        Assert.Equal("each", rules.Say(Reading(Pay(3) with { Asset = Client })));
    }

    [Theory]
    [InlineData($"eip155:1/{Client} US\u0405D 6", "choose one that fits")]
    [InlineData($"eip155:1/{Client} UNI V2 18", "one word")]
    [InlineData($"eip155:1/{Client} OWN 78", "from 0 to 77")]
    [InlineData($"eip155:1/{Usdc} USDC 18", "USDC 6")]
    [InlineData("eip155:1/0x1234 OWN 6", "4 digits")]
    [InlineData("ethereum/coin ETH 18", "a chain is")]
    [InlineData("bitcoin:mainnet/coin BTC 18", "has 8 decimals")]
    public void A_refused_token_names_the_cause(string written, string cause) =>
        Assert.Contains(cause, PolicyToken.Understand(written).Refusal?.Detail, StringComparison.Ordinal);

    [Fact]
    public void A_symbol_in_another_case_is_pointed_to_its_spelling() =>
        Assert.Contains("write USDC", TryRules("permit transfer of usdc").Refusal?.Detail, StringComparison.Ordinal);
}
