using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;
using static VaultGrid.Model.Tests.Policies.Rules.Treasury;
using static VaultGrid.Model.Tests.Policies.Rules.Written;

namespace VaultGrid.Model.Tests.Policies.Rules;

/// <summary>Mistakes are named when rules are written, and stop no policy that is stored with them.</summary>
public sealed class RuleReviewTests
{
    private const string Segwit = "bc1qar0srrr7xfkvy5l643lydnw9re59gtzzwf5mdq",
        PolygonUsdc = "0x3c499c542cEF5E3811e1192ce70d8cC03d5c3359";

    private static readonly DateTimeOffset Now = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData("permit message of ETH", "has no asset")]
    [InlineData("permit call of USDC", "has no asset")]
    [InlineData("forbid ownership of USDC", "has no asset")]
    [InlineData("forbid delegation of USDC", "has no asset")]
    [InlineData("permit allowance of ETH", "coin has no allowance")]
    [InlineData("permit allowance each 1 ETH", "coin has no allowance")]
    [InlineData("forbid transfer of USDC on eip155:10", "declared on eip155:10")]
    [InlineData("permit transfer on bitcoin:mainnet each 1 ETH", "declared on bitcoin:mainnet")]
    [InlineData("forbid allowance on bitcoin:mainnet", "Bitcoin has no allowance")]
    [InlineData($"permit call to {Client}", "whom a call benefits")]
    [InlineData($"permit deployment to {Client}", "whom a deployment benefits")]
    [InlineData($"forbid message to {Client}", "its domain")]
    [InlineData("permit message to app.example.com on bitcoin:mainnet", "its domain")]
    [InlineData("forbid transfer to app.example.com", "a domain is for sign-ins")]
    [InlineData($"permit transfer of USDC to {Segwit}", "is an address on eip155:1")]
    [InlineData($"forbid transfer to {Segwit} on bitcoin:testnet", "is an address on bitcoin:testnet")]
    [InlineData($"permit transfer of BTC at {Usdc}", "Bitcoin has no contracts")]
    [InlineData($"permit call at {Segwit}", "is an Ethereum address")]
    [InlineData($"forbid message at {Usdc}", "calls no contract")]
    [InlineData("permit deployment calling f()", "calls no contract")]
    [InlineData("forbid any calling transfer(address,uint)", "write its types in full")]
    [InlineData("permit allowance calling transfer(address,uint256)", "is of kind transfer")]
    [InlineData("permit transfer of USDC calling approve(address,uint256)", "is of kind allowance")]
    [InlineData("permit call calling f(uint256) where arg2 = 1", "none of its functions has")]
    [InlineData("forbid call calling f(uint256) where arg1 = 1, arg1 = 2", "no value passes")]
    [InlineData("permit call calling f(uint256) where arg1 = 5, arg1 <= 4", "no value passes")]
    [InlineData("permit call each 1 ETH", "only by its function")]
    [InlineData("permit transfer of USDC each 1 ETH", "USDC, for which its 'each'")]
    [InlineData("permit transfer of USDC total 1 ETH in 1d", "USDC, for which its 'total'")]
    [InlineData("permit transfer each 1 ETH total 5 USDC in 1d", "for which its")]
    [InlineData("permit transfer each 1 ETH, 5 USDC total 50 USDC in 1d", "ETH, for which its 'total'")]
    [InlineData("permit transfer fee 1 USDC", "own coin")]
    [InlineData("permit transfer of BTC fee 0.01 ETH", "coin of bitcoin:mainnet")]
    [InlineData("permit transfer until 2029-12-31T00:00:00Z", "has passed")]
    public void A_rule_that_can_never_match_is_named_with_its_cause(string rule, string cause)
    {
        var rules = Lines(Ether, Dollar, Bitcoin, rule, "permit readable").Stored();
        var mistake = Assert.Single(RuleReview.Mistakes(rules, Now));
        Assert.StartsWith($"the rule '{PolicyRule.Understand(rule).Value}' can never match", mistake, StringComparison.Ordinal);
        Assert.Contains(cause, mistake, StringComparison.Ordinal);
        Assert.Equal("permitted", rules.Say(Reading(Send(1))));
    }

    [Theory]
    [InlineData("permit readable")]
    [InlineData("permit transfer by payouts")]
    [InlineData("permit transfer of USDC each 5000 USDC total 1 ETH in 1d fee 0.01 ETH by payouts")]
    [InlineData("permit transfer each 5000 USDC total 50000 USDC in 1d, 1 ETH in 1d")]
    [InlineData("permit any of USDC, BTC")]
    [InlineData("permit message, transfer of ETH")]
    [InlineData("permit message to app.example.com on eip155:10")]
    [InlineData($"permit transfer to {Segwit}, self fee 0.001 BTC")]
    [InlineData($"permit call, transfer at {Client} calling f(bytes), 0x12345678 where arg9 = 1 each 1 ETH")]
    [InlineData("permit delegation, ownership each 1 ETH")]
    [InlineData("permit transfer calling approve(address,uint256)")]
    [InlineData("permit revocation of USDC calling approve(address,uint256)")]
    [InlineData("permit transfer until 2030-01-02T00:00:00Z")]
    [InlineData("forbid call of USDC")]
    [InlineData($"forbid deployment to {Client}")]
    [InlineData("forbid any on bitcoin:regtest")]
    public void A_rule_that_can_match_is_no_mistake(string rule) =>
        Assert.Empty(RuleReview.Mistakes(Lines(Ether, Dollar, Bitcoin, rule), Now));

    [Theory]
    [InlineData("forbid any from m/44'/60'/0'", "among the key's paths")]
    [InlineData("permit transfer from m/44'/61'/*'/0/*", "among the key's paths")]
    [InlineData("permit message", "allow the algorithm ethereum-message")]
    [InlineData("permit transfer of BTC", "allow the algorithm bitcoin-transaction")]
    [InlineData("permit transfer from m/44'/*'/3'/0/1", null)]
    [InlineData("forbid message", null)]
    public void A_rule_is_held_against_the_paths_and_algorithms_of_its_key(string rule, string? cause)
    {
        Assert.True(PathPattern.TryParse("m/44'/60'/*'/0/*", out var paths));
        var mistakes = RuleReview.Mistakes(Of(rule) with { Algorithms = [SigningAlgorithm.EthereumTransaction], Paths = [paths] }, Now);
        if (cause is null)
            Assert.Empty(mistakes);
        else
            Assert.Contains(cause, Assert.Single(mistakes), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(PolygonUsdc, $"token eip155:137/{Client} USDC 6")]
    [InlineData(PolygonUsdc, $"token eip155:137/{Client} usdc 6")]
    [InlineData("well-known token", $"token eip155:1/{Client} USD₮ 6")]
    [InlineData("well-known token", "token eip155:1/coin WETH 18")]
    [InlineData("own coin", $"token eip155:1/{Client} Eth 18")]
    [InlineData("own coin", $"token eip155:137/{Client} POL 18")]
    [InlineData("USDT0", $"token eip155:5/{Client} USD₮0 6", $"token eip155:5/{Supplier} USDT0 6")]
    [InlineData("name one coin", "token bitcoin:regtest/coin rBTC 8", "token bitcoin:testnet/coin tBTC 8")]
    public void A_symbol_with_two_meanings_on_a_chain_is_named(string other, params string[] tokens) =>
        Assert.Contains(RuleReview.Mistakes(Lines([.. tokens, "permit transfer"]).Stored(), Now), mistake =>
            mistake.Contains(other, StringComparison.Ordinal)
        );

    [Fact]
    public void One_symbol_may_name_an_asset_on_several_chains() =>
        Assert.Empty(
            RuleReview.Mistakes(
                Lines(
                    Ether,
                    Dollar,
                    $"token eip155:137/{PolygonUsdc} USDC 6",
                    $"token eip155:56/{Client} ETH 18",
                    $"token eip155:137/{Client} USDC.e 6"
                ),
                Now
            )
        );

    [Fact]
    public void A_stored_clash_lists_the_token_of_the_policy_first()
    {
        var book = Lines($"token eip155:137/{Client} USDC 6").Stored().Book;
        Assert.Equal([Client, PolygonUsdc], book.All.Where(token => token.Chain == 137).Select(token => token.Address.ToString()));
    }

    // The matcher is the judge: no rule is called hopeless that some effect of a real reading fits.
    [Fact]
    public void No_rule_that_fits_an_effect_is_called_a_mistake()
    {
        string[] kinds = ["any", "readable", .. Enum.GetValues<EffectKind>().Select(kind => kind.Name())];
        string[] clauses =
        [
            "",
            "of USDC",
            $"to {Effects.EthereumSamples.Bob}",
            "on eip155:1",
            $"at {Usdc}",
            "calling transfer(address,uint256)",
            "fee 1 ETH",
        ];
        var readings = Effects
            .EthereumSamples.Functions.Select(one =>
                Effects.EthereumSamples.Read(one.Contract, Effects.CallData.Of(one.Signature, one.Arguments))
            )
            .ToList();
        var permits =
            from kind in kinds
            from first in Enumerable.Range(0, clauses.Length)
            from second in clauses.Take(first)
            select Lines(Ether, Dollar, $"permit {kind} {clauses[first]} {second}");
        var refused = permits.Where(rules => RuleReview.Mistakes(rules, Now).Count > 0).ToList();
        Assert.NotEmpty(refused);
        Assert.All(refused, rules => Assert.DoesNotContain(readings, reading => rules.Say(reading) == "permitted"));
    }
}
