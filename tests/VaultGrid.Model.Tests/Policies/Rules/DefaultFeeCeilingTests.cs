using VaultGrid.Crypto;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using static VaultGrid.Model.Tests.Policies.Rules.Treasury;
using static VaultGrid.Model.Tests.Policies.Rules.Written;

namespace VaultGrid.Model.Tests.Policies.Rules;

/// <summary>The fee that a permit allows which limits amounts and says nothing of fees.</summary>
public sealed class DefaultFeeCeilingTests
{
    [Theory]
    [InlineData("eip155:1", "ETH", 18, "0.1")]
    [InlineData("eip155:56", "BNB", 18, "0.1")]
    [InlineData("eip155:137", "MATIC", 18, "10")]
    [InlineData("eip155:100", "xDAI", 18, "1")]
    [InlineData("eip155:534352", "ETH", 18, "0.1")]
    [InlineData("eip155:999999", "OWN", 18, "1")]
    [InlineData("bitcoin:mainnet", "BTC", 8, "0.005")]
    [InlineData("bitcoin:testnet", "tBTC", 8, "0.005")]
    public void A_limited_permit_allows_the_ceiling_that_it_shows_and_no_more(string chain, string coin, int decimals, string ceiling)
    {
        var most = WrittenAmount.Read(ceiling, decimals, coin).Value;
        Assert.True(most.TryAdd(1, out var more));
        var payment = Reading(Send(0) with { Chain = chain }) with { Chain = chain };
        foreach (var limit in (string[])[$"each 5 {coin}", $"total 500 {coin} in 1d"])
        {
            var rules = Lines($"token {chain}/coin {coin} {decimals}", $"permit transfer {limit}").Stored();
            Assert.Equal($"{ceiling} {coin} on {chain}", Assert.Single(rules.DefaultFeeCeilingsOf(rules.Rules[0])).ToString());
            Assert.Equal("permitted", rules.Say(payment with { Fee = most }));
            Assert.Equal("fee", rules.Say(payment with { Fee = more }));
        }
    }

    [Fact]
    public void A_token_limit_has_a_ceiling_though_the_policy_names_no_coin()
    {
        var rules = Lines(Dollar, "permit transfer each 5 USDC");
        Assert.Equal("0.1 ETH on eip155:1", Assert.Single(rules.DefaultFeeCeilingsOf(rules.Rules[0])).ToString());
        Assert.Equal("permitted", rules.Say(Reading(Pay(1))));
        Assert.Equal("fee", rules.Say(Reading(Pay(1)) with { Fee = Gwei(100_000_001) }));
    }

    [Theory]
    [InlineData("permit transfer each 1 ETH fee 2 ETH", 2_000_000_000, "permitted")]
    [InlineData("permit transfer each 1 ETH fee 0.001 ETH", 1_000_001, "fee")]
    [InlineData("permit transfer each 1 ETH by payouts", 1, "fee")]
    [InlineData("permit transfer", 2_000_000_000, "permitted")]
    public void Other_permits_have_no_default_ceiling(string permit, ulong gwei, string outcome)
    {
        var rules = Lines(Ether, permit);
        Assert.Empty(rules.DefaultFeeCeilingsOf(rules.Rules[0]));
        Assert.Equal(outcome, rules.Say(Reading(Send(1)) with { Fee = Gwei(gwei) }));
    }

    [Fact]
    public void The_unlimited_permit_of_another_effect_does_not_lift_the_ceiling()
    {
        var rules = Lines(Ether, Dollar, "permit transfer of ETH each 1 ETH", "permit transfer of USDC");
        Assert.Equal("permitted", rules.Say(Reading(Pay(1), Send(1))));
        Assert.Equal("fee", rules.Say(Reading(Pay(1), Send(1)) with { Fee = Gwei(1_000_000_000) }));
    }

    [Fact]
    public void What_moves_no_asset_has_the_ceiling_too()
    {
        var rules = Lines(Ether, "permit readable each 1 ETH");
        var deployment = new Effect
        {
            Kind = EffectKind.Deployment,
            Chain = "eip155:1",
            Text = "a contract",
        };
        Assert.Equal("fee", rules.Say(Reading() with { Fee = UInt256.MaxValue }));
        Assert.Equal("fee", rules.Say(Reading(deployment) with { Fee = UInt256.MaxValue }));
        var unbound = Reading(deployment with { Chain = "eip155:*" }) with { Chain = "eip155:*" };
        Assert.Equal("fee", rules.Say(unbound with { Fee = Gwei(100_000_001) }));
    }
}
