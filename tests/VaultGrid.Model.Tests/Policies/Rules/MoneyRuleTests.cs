using System.Text;
using VaultGrid.Crypto;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;
using static VaultGrid.Model.Tests.Policies.Rules.Treasury;

namespace VaultGrid.Model.Tests.Policies.Rules;

/// <summary>Prices, and limits in their unit.</summary>
public sealed class MoneyRuleTests
{
    private const string Ether = "ETH 3000 USD 2026-12-01",
        Dollar = "USDC 1 USD 2026-11-01";

    private const ulong OneEther = 1_000_000_000;

    private const string Frozen =
        $$"""{"addresses":[],"admins":["vaultgrid://admin/1 0x{{Zeros}}"],"algorithms":["ethereum-transaction"],"groups":[],"keyId":"hot","""
        + """
            "number":"1","paths":["m/0/*"],"permissions":[],"predecessor":"none","prices":["ETH 3000 USD 2026-12-01"],"quorum":"1",
            """
        + """
            "refresh":"none","rules":["permit transfer total 5 USD in 1d"],"tokens":["eip155:1/coin ETH 18"],"v":6}
            """;

    private const string Zeros = "0000000000000000000000000000000000000000000000000000000000000000";

    [Fact]
    public void Policy_of_version_6_keeps_its_bytes() => Assert.Equal(Frozen, Encoding.UTF8.GetString(Read(Frozen).Value.ToUtf8()));

    [Theory]
    [InlineData("\"v\":6", "\"v\":5")]
    [InlineData("3000 USD", "3000.0 USD")]
    [InlineData("\"ETH 3000 USD 2026-12-01\"", "")]
    public void Policy_in_another_spelling_is_refused(string written, string instead) =>
        Assert.Equal(RefusalCode.PolicyMalformed, Read(Frozen.Replace(written, instead, StringComparison.Ordinal)).Refusal?.Code);

    [Theory]
    [InlineData("ETH 3000 USD", "the day when")]
    [InlineData("ETH 0.0 USD 2026-12-01", "any amount")]
    [InlineData("ETH 3,000 USD 2026-12-01", "comma")]
    [InlineData("ETH 3000 USD 01/12/2026", "day is like")]
    public void Price_that_is_not_valid_says_why(string price, string why) =>
        Assert.Contains(why, PolicyPrice.Understand(price).Refusal?.Detail, StringComparison.Ordinal);

    [Theory]
    [InlineData("permit transfer", "no token has the symbol SOL", "SOL 1 USD 2026-12-01")]
    [InlineData("permit transfer", "two prices", Ether, "ETH 1 USD 2026-12-02")]
    [InlineData("permit transfer", "one unit", Ether, "USDC 1 EUR 2026-12-02")]
    [InlineData("permit transfer", "a token's symbol", "ETH 3000 usdc 2026-12-01")]
    [InlineData("permit transfer of USD", "only behind", Ether)]
    [InlineData("permit transfer fee 5 USD", "only behind", Ether)]
    [InlineData("permit transfer fee-total 5 USD in 1d", "only behind", Ether)]
    [InlineData("permit transfer each 5 USD", "needs prices")]
    public void Prices_that_fit_neither_tokens_nor_rules_are_refused(string rule, string why, params string[] prices) =>
        Assert.Contains(why, TryPriced(rule, prices).Refusal?.Detail, StringComparison.Ordinal);

    [Theory]
    [InlineData("permit transfer of BTC total 5 USD in 1d", "has no price")]
    [InlineData("permit transfer each 1 BTC, 5 USD", "has no price")]
    [InlineData("permit transfer", "a day that has not come")]
    public void Mistake_is_told(string rule, string why) =>
        Assert.Contains(RuleReview.Mistakes(Priced(rule).Rules!, DateTimeOffset.UnixEpoch), mistake =>
            mistake.Contains(why, StringComparison.Ordinal)
        );

    [Fact]
    public void Each_bounds_all_assets_of_a_signature_together()
    {
        var policy = Priced("permit transfer each 4000 USD fee 0.01 ETH by payouts");

        Assert.IsType<RuleVerdict.Admitted>(policy.Decide(Reading(Send(OneEther), Pay(1000)), Machine()));
        var over = Assert.IsType<RuleVerdict.Lacking>(policy.Decide(Reading(Send(OneEther), Pay(1000.000001m)), Machine()));
        Assert.Equal(RuleLack.Each, over.Permits[0].Lack);
    }

    [Fact]
    public void Total_counts_all_assets_and_the_fee_once_beside_an_assets_own_total()
    {
        var policy = Priced("permit transfer total 2 ETH in 1d, 9000 USD in 1d fee 0.01 ETH by payouts");

        var admitted = Assert.IsType<RuleVerdict.Admitted>(policy.Decide(Reading(Send(OneEther), Pay(500)), Machine()));

        Assert.Equal(["1.002", "3506"], admitted.Limits.Select(use => WrittenAmount.Format(use.Amount, 18)));
    }

    [Theory]
    [InlineData("each 1000000 USD")]
    [InlineData("total 1000000 USD in 1d")]
    [InlineData("each 1000000 USD total 5 USDC in 1d")]
    [InlineData("each 5 USDC total 5 USDC in 1d, 1000000 USD in 1d")]
    public void Asset_without_a_price_and_an_amount_beyond_counting_are_not_covered(string limits)
    {
        var rules = TryPriced($"permit transfer {limits}", Ether).Value;
        Assert.IsType<Judgement.Unpermitted>(rules.Judge(Reading(Pay(1)), Self, 1));

        foreach (var amount in (UInt256?[])[null, UInt256.MaxValue])
        {
            var verdict = (rules.Judge(Reading(Send(1) with { Amount = amount }), Self, 1) as Judgement.Permitted)?.Settlement.Decide(
                People(1),
                use => use.Amount <= use.Limit.Most
            );
            Assert.IsNotType<RuleVerdict.Admitted>(verdict);
        }
    }

    [Fact]
    public void Total_in_coins_lets_no_token_pass_that_only_has_a_price() =>
        Assert.IsType<Judgement.Unpermitted>(
            Priced("permit transfer each 5000 USD total 20 ETH in 1d").Rules!.Judge(Reading(Pay(1)), Self, 1)
        );

    [Fact]
    public void Smallest_amount_is_rounded_up()
    {
        var policy = Of() with { Rules = TryPriced("permit transfer total 1 USD in 1d by payouts", "ETH 0.001 USD 2026-12-01").Value };

        var verdict = policy.Decide(Reading(Send(0) with { Amount = 1 }) with { Fee = 0 }, Machine());

        Assert.Equal(1UL, Assert.Single(Assert.IsType<RuleVerdict.Admitted>(verdict).Limits).Amount);
    }

    [Fact]
    public void Approvers_see_the_worth_with_its_prices_and_what_it_leaves_out()
    {
        var rules = Priced("permit transfer").Rules;
        var unknown = Pay(1) with { Asset = Client };

        Assert.Equal(
            "3000.01 USD at the policy's prices (ETH: 3000 USD of 2026-12-01, USDC: 1 USD of 2026-11-01), and assets without a price",
            MoneyText.Of([Send(OneEther), Pay(0.001m), unknown], rules)
        );
        Assert.StartsWith(
            "unlimited USD",
            MoneyText.Of([Pay(1) with { Kind = EffectKind.Allowance, Amount = null }], rules),
            StringComparison.Ordinal
        );
        Assert.StartsWith("not known", MoneyText.Of([unknown], rules), StringComparison.Ordinal);
        Assert.Null(MoneyText.Of([Pay(1)], Policy().Rules));
    }

    private static KeyPolicy Priced(string rule) => Of() with { Rules = TryPriced(rule, Ether, Dollar).Value };

    private static Outcome<PolicyRules> TryPriced(string rule, params string[] prices) =>
        PolicyRules.CreateWithPrices(
            [PolicyRule.Understand(rule).Value],
            RulesOf().Tokens,
            [],
            [],
            [],
            prices.Select(price => PolicyPrice.Understand(price).Value)
        );

    private static Outcome<KeyPolicy> Read(string text) => KeyPolicy.Parse(Encoding.UTF8.GetBytes(text));
}
