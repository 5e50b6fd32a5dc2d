using System.Text;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;
using VaultGrid.Model.Tests.Effects;
using static VaultGrid.Model.Tests.Policies.Rules.Treasury;
using static VaultGrid.Model.Tests.Policies.Rules.Written;

namespace VaultGrid.Model.Tests.Policies.Rules;

/// <summary>Rules mean what their authors meant: for revocations, fee budgets, test networks and sign-ins.</summary>
public sealed class HonestRequestTests
{
    private const string OnRegtest = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private const string OnTestnet = "tb1qw508d6qejxtdg4y5r3zarvary0c5xw7kxpjzsx";

    [Theory]
    [InlineData("permitted", "permit readable", $"forbid any to {Stranger}")]
    [InlineData("forbidden", "permit readable", $"forbid revocation to {Stranger}")]
    [InlineData("permitted", $"permit revocation to {Stranger}")]
    [InlineData("to", $"permit revocation to {Client}")]
    public void A_spender_is_revoked_unless_a_forbid_names_revocations(string outcome, params string[] lines) =>
        Assert.Equal(outcome, Lines(lines).Say(EthereumSamples.Read(Usdc, CallData.Of("approve(address,uint256)", Stranger, 0))));

    [Fact]
    public void A_blocked_spender_gets_no_allowance() =>
        Assert.Equal(
            "forbidden",
            Lines("permit readable", $"forbid any to {Stranger}")
                .Say(EthereumSamples.Read(Usdc, CallData.Of("approve(address,uint256)", Stranger, 1)))
        );

    [Fact]
    public void A_total_in_the_coin_counts_the_fees_of_a_token_that_only_each_limits()
    {
        var policy = Of("permit transfer each 5000 USDC total 1 ETH in 1d fee 0.01 ETH by payouts");
        var use = Assert.Single(Assert.IsType<RuleVerdict.Admitted>(policy.Decide(Reading(Pay(1)), Machine())).Limits);
        Assert.Equal(("ETH", Gwei(2_000_000)), (use.Limit.Symbol, use.Amount));
        Assert.Equal("each", policy.Rules!.Say(Reading(Pay(5001))));
        Assert.Equal("each", policy.Rules!.Say(Reading(Send(1))));
    }

    [Fact]
    public void An_asset_that_the_totals_of_tokens_leave_out_stays_refused()
    {
        Assert.Equal("total", RulesOf("permit transfer each 1 ETH, 5 USDC total 50 USDC in 1d").Say(Reading(Send(1))));
        Assert.Equal("total", RulesOf("permit transfer total 1 ETH in 1d").Say(Reading(Pay(1))));
    }

    [Theory]
    [InlineData("bitcoin:regtest", OnRegtest, "bitcoin:testnet", OnTestnet)]
    [InlineData("bitcoin:testnet", OnTestnet, "bitcoin:regtest", OnRegtest)]
    public void Regtest_and_testnet_are_one_chain(string chain, string address, string readChain, string readAddress)
    {
        var payment = Reading(Send(0, readAddress) with { Chain = readChain, Amount = 5 }) with { Chain = readChain, Fee = 1000 };
        Assert.Equal("forbidden", Lines("permit any", $"list blocked {address}", "forbid any to blocked").Say(payment));
        Assert.Equal("forbidden", Lines("permit any", $"forbid any on {chain}").Say(payment));
        Assert.Equal("permitted", Lines("permit any", "forbid any on bitcoin:mainnet").Say(payment));
        var permit = $"permit transfer of BTC to {address} on {chain} each 1 BTC fee 0.001 BTC";
        Assert.Equal("permitted", Lines($"token {chain}/coin BTC 8", permit).Stored().Say(payment));
    }

    [Theory]
    [InlineData("app.example.com", "app.example.com", true, true)]
    [InlineData("App.Example.com.:443", "https://APP.example.com:443", true, true)]
    [InlineData("app.example.com", "app.example.com:8443", false, true)]
    [InlineData("localhost:3000", "localhost:3000", true, true)]
    [InlineData("localhost:3000", "localhost:3001", false, false)]
    [InlineData("example.com", "app.example.com", false, false)]
    [InlineData("0x.org", "0x.org", true, true)]
    [InlineData(Client, Client, false, false)]
    public void A_rule_names_the_domain_of_a_sign_in(string named, string asking, bool isPermitted, bool isForbidden)
    {
        var text =
            $"{asking} wants you to sign in with your Ethereum account:\n{Client}\n\n\nURI: https://app.example.com/\nVersion: 1\n"
            + "Chain ID: 1\nNonce: 12345678\nIssued At: 2030-01-01T00:00:00Z";
        var signIn = PersonalMessageReading.Of(Encoding.UTF8.GetBytes(text), EthereumSamples.Account);
        Assert.Equal(isPermitted, Lines($"permit message to {named}").Stored().Say(signIn) == "permitted");
        var forbidding = Lines("permit any", $"list sites {named}", "forbid message to sites").Stored();
        Assert.Equal(isForbidden, forbidding.Say(signIn) == "forbidden");
    }

    [Fact]
    public void A_site_in_a_list_is_no_argument() =>
        Assert.Equal(
            "permitted",
            Lines(
                    "list all 0x.org",
                    $"list all {EthereumSamples.Bob}",
                    "permit transfer calling transfer(address,uint256) where arg1 in all"
                )
                .Say(EthereumSamples.Read(Usdc, EthereumSamples.Payment(5)))
        );
}
