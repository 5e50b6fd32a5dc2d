using VaultGrid.Model.Rules;

namespace VaultGrid.Model.Tests.Policies.Rules;

/// <summary>How rules are written: one spelling for each, and an answer that helps for everything else.</summary>
public sealed class PolicyRuleTests
{
    [Theory]
    [InlineData(Treasury.Payouts)]
    [InlineData(Treasury.Book)]
    [InlineData(Treasury.Rest)]
    [InlineData("forbid any to sanctioned")]
    [InlineData("forbid delegation, ownership on eip155:1, eip155:10 from m/44'/60'/0'/0/*")]
    [InlineData(
        "permit call at 0x52908400098527886E0F7030069857D2E4169EE7 calling deposit(uint256,address) where arg1 <= 1000000, arg2 = self fee 0.05 ETH by farmer"
    )]
    [InlineData("permit call calling 0x12345678 where arg3 in clients with 1 of desk, 2 of guards after 90m until 2027-01-31T00:00:00Z")]
    [InlineData(
        "permit transfer of BTC, ETH to bc1qar0srrr7xfkvy5l643lydnw9re59gtzzwf5mdq, self each 0.5 BTC, 1 ETH total 1 BTC in 1d, 5 BTC in 30d"
    )]
    public void A_rule_reads_back_as_it_is_written(string text) => Assert.Equal(text, PolicyRule.Parse(text).Value.ToString());

    [Theory]
    [InlineData("permit  transfer total 1 ETH in 24h to clients of ETH", "permit transfer of ETH to clients total 1 ETH in 1d")]
    [InlineData("permit transfer, allowance of USDC, ETH", "permit allowance, transfer of ETH, USDC")]
    [InlineData(
        "permit transfer to 0x52908400098527886e0f7030069857d2e4169ee7",
        "permit transfer to 0x52908400098527886E0F7030069857D2E4169EE7"
    )]
    [InlineData("permit any after 2880m", "permit any after 2d")]
    public void People_may_write_it_otherwise_and_are_told_the_one_spelling(string written, string spelled)
    {
        Assert.Equal(spelled, PolicyRule.Understand(written).Value.ToString());
        Assert.Contains($"it is written as: {spelled}", PolicyRule.Parse(written).Refusal?.Detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "ends too early")]
    [InlineData("allow transfer", "begins with 'permit' or 'forbid'")]
    [InlineData("permit", "ends too early")]
    [InlineData("permit payment", "names its kinds")]
    [InlineData("permit any, transfer", "names its kinds")]
    [InlineData("permit transfer for ETH", "'for' is no clause")]
    [InlineData("permit transfer total 1 ETH in 1d for ETH", "'for' is no clause")]
    [InlineData("permit transfer total 5 ETH in 1 month", "'5 ETH in 1 month' is nothing that stands behind 'total': a total is like")]
    [InlineData("permit transfer after 2 days", "'2 days' is nothing that stands behind 'after'")]
    [InlineData("permit transfer until 2027-12-31 12:00", "'2027-12-31 12:00' is nothing that stands behind 'until'")]
    [InlineData("permit transfer of ETH of ETH", "stands twice")]
    [InlineData("permit transfer of ETH, ETH", "stands twice")]
    [InlineData("permit transfer of ETH,", "ends too early")]
    [InlineData("permit transfer to Clients", "nothing that stands behind 'to'")]
    [InlineData("permit transfer to 0x52908400098527886E0F7030069857D2E4169Ee7", "nothing that stands behind 'to'")]
    [InlineData("permit transfer on eip155:0", "nothing that stands behind 'on'")]
    [InlineData("permit transfer on ethereum", "nothing that stands behind 'on'")]
    [InlineData("permit transfer each -1 ETH", "nothing that stands behind 'each'")]
    [InlineData("permit transfer each 1 ETH, 2 ETH", "one limit")]
    [InlineData("permit transfer total 1 ETH in 59m", "nothing that stands behind 'total'")]
    [InlineData("permit transfer total 1 ETH in 32d", "nothing that stands behind 'total'")]
    [InlineData("permit transfer total 1 ETH in 1d, 2 ETH in 24h", "one limit")]
    [InlineData("permit transfer with 0 of desk", "nothing that stands behind 'with'")]
    [InlineData("permit transfer with 1 of desk, 2 of desk", "asked once")]
    [InlineData("permit transfer by payouts with 1 of desk", "waits for no approvals")]
    [InlineData("permit transfer by payouts after 1d", "waits for no approvals")]
    [InlineData("permit transfer after 7d", "waits at most 6d")]
    [InlineData("permit transfer after 1d, 2d", "one delay")]
    [InlineData("permit transfer until 2027-01-31", "nothing that stands behind 'until'")]
    [InlineData("permit call where arg1 = self", "'calling' names")]
    [InlineData("permit call calling f(uint256) where arg0 = 1", "nothing that stands behind 'where'")]
    [InlineData("permit call calling f(uint256) where arg1 < 1", "nothing that stands behind 'where'")]
    [InlineData("permit call calling 0xA9059CBB", "nothing that stands behind 'calling'")]
    [InlineData("forbid transfer each 1 ETH", "says only what")]
    [InlineData("forbid transfer with 1 of desk", "says only what")]
    public void What_is_no_rule_is_refused_with_its_reason(string text, string reason) =>
        Assert.Contains(reason, PolicyRule.Understand(text).Refusal?.Detail, StringComparison.Ordinal);

    [Fact]
    public void A_rule_has_an_end_and_plain_letters()
    {
        Assert.Contains(
            "longer than",
            PolicyRule.Understand("permit transfer to " + new string('a', 3000)).Refusal?.Detail,
            StringComparison.Ordinal
        );
        Assert.Contains("plainly", PolicyRule.Understand("permit transfer\u202e").Refusal?.Detail, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("permit transfer of DAI", "no token has the symbol DAI")]
    [InlineData("permit transfer each 0.0000001 USDC", "more decimals")]
    [InlineData("permit transfer each 1000000000000000000000000000000000000000000000000000000000000000000000000 USDC", "too large")]
    [InlineData("permit transfer to friends", "no list 'friends'")]
    [InlineData("permit transfer with 1 of friends", "no group 'friends'")]
    [InlineData("permit transfer with 4 of desk", "fewer than 4")]
    [InlineData("permit transfer with 1 of board, 1 of desk", "nobody counts twice")]
    public void What_a_rule_names_has_to_be_there(string rule, string reason) =>
        Assert.Contains(reason, Treasury.TryRules(rule).Refusal?.Detail, StringComparison.Ordinal);

    [Fact]
    public void Rules_that_would_count_together_or_stand_twice_are_refused()
    {
        Assert.Contains("twice", Treasury.TryRules(Treasury.Book, Treasury.Book).Refusal?.Detail, StringComparison.Ordinal);
        Assert.Contains(
            "count together",
            Treasury.TryRules("permit transfer total 1 ETH in 1d", "permit transfer total 2 ETH in 1d").Refusal?.Detail,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("eip155:1/0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48 USDC 6", true)]
    [InlineData("eip155:1/0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48 USDC 18", false)]
    [InlineData("eip155:1/0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48 USD 6", false)]
    [InlineData("eip155:1/0x52908400098527886E0F7030069857D2E4169EE7 OWN 0", true)]
    [InlineData("eip155:1/0x52908400098527886E0F7030069857D2E4169EE7 7 0", false)]
    [InlineData("eip155:1/coin ETH 18", true)]
    [InlineData("eip155:1/coin ETH 6", false)]
    [InlineData("bitcoin:mainnet/coin BTC 8", true)]
    [InlineData("bitcoin:mainnet/coin BTC 18", false)]
    [InlineData("bitcoin:mainnet/0x52908400098527886E0F7030069857D2E4169EE7 X 8", false)]
    [InlineData("eip155:*/coin X 18", false)]
    [InlineData("eip155:1/coin X", false)]
    public void A_token_is_a_chain_a_contract_a_symbol_and_decimals_and_a_known_one_has_its_own(string text, bool isOne) =>
        Assert.Equal(isOne ? text : null, PolicyToken.TryParse(text, out var token) ? token.ToString() : null);
}
