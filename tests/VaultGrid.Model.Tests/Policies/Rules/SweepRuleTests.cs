using System.Text;
using VaultGrid.Crypto;
using VaultGrid.Model.Rules;
using static VaultGrid.Model.Tests.Policies.Rules.Treasury;

namespace VaultGrid.Model.Tests.Policies.Rules;

/// <summary>A path behind <c>to</c>, and <c>fee-total</c>: their spelling, their version, and what they leave as it was.</summary>
public sealed class SweepRuleTests
{
    private const string Sweeps = "permit transfer to m/44'/60'/0'/0/* fee-total 0.1 ETH in 1d by payouts";

    private const string Frozen =
        $$"""{"addresses":[],"admins":["vaultgrid://admin/1 0x{{Zeros}}"],"algorithms":["ethereum-transaction"],"groups":[],"keyId":"hot","""
        + """
            "number":"1","paths":["m/0/*"],"permissions":[],"predecessor":"none","quorum":"1","refresh":"none",
            """
        + """
            "rules":["permit transfer to m/0/* fee-total 0.1 ETH in 1d"],"tokens":["eip155:1/coin ETH 18"],"v":5}
            """;

    private const string Zeros = "0000000000000000000000000000000000000000000000000000000000000000";

    [Fact]
    public void Policy_of_version_5_keeps_its_bytes() => Assert.Equal(Frozen, Encoding.UTF8.GetString(Read(Frozen).Value.ToUtf8()));

    [Theory]
    [InlineData("\"v\":5", "\"v\":3")]
    [InlineData(" to m/0/* fee-total 0.1 ETH in 1d", "")]
    public void Policy_in_another_version_than_its_rules_need_is_refused(string written, string instead) =>
        Assert.Contains(
            "version 5",
            Read(Frozen.Replace(written, instead, StringComparison.Ordinal)).Refusal?.Detail,
            StringComparison.Ordinal
        );

    [Fact]
    public void Parameters_with_a_payees_path_keep_their_bytes()
    {
        var subject = new SigningSubject.Document(SigningAlgorithm.EthereumTransaction, default) { PayeePath = new DerivationPath(7) };
        var asked = new SubjectParameters(subject, DerivationPath.Master);
        byte[] frozen = [3, 0, 0, 0, 20, .. "ethereum-transaction"u8, 0, 0, 0, 1, .. "m"u8, .. new byte[32 + 4], 0, 0, 0, 3, .. "m/7"u8];

        Assert.Equal(frozen, asked.ToBytes());
        Assert.Equal(asked, SubjectParameters.Parse(frozen).Value);
    }

    [Theory]
    [InlineData("forbid transfer to m/0/*", "belongs to permits")]
    [InlineData("forbid transfer fee-total 1 ETH in 1d", "belong to permits")]
    [InlineData("permit transfer to m/*/*", "at most a last *")]
    [InlineData("permit transfer to m/0/*'", "at most a last *")]
    [InlineData("permit transfer fee-total 1 ETH in 1 day", "a total is like")]
    [InlineData("permit transfer fee-total 1 ETH in 1d, 2 ETH in 24h", "one limit for each stretch")]
    public void Rule_that_is_not_valid_says_why(string rule, string why) =>
        Assert.Contains(why, PolicyRule.Understand(rule).Refusal?.Detail, StringComparison.Ordinal);

    [Theory]
    [InlineData("permit transfer fee-total 1 USDC in 1d", "chain's own coin")]
    [InlineData("permit transfer on bitcoin:mainnet fee-total 1 ETH in 1d", "no amount in the coin of bitcoin:mainnet")]
    [InlineData("permit transfer to m/7/*", "not among the key's paths")]
    public void Rule_that_can_never_match_is_a_mistake(string rule, string why) =>
        Assert.Contains(RuleReview.Mistakes(Of(rule), DateTimeOffset.UnixEpoch), mistake =>
            mistake.Contains(why, StringComparison.Ordinal)
        );

    [Fact]
    public void Payees_path_counts_only_with_its_derived_address()
    {
        var reading = Reading(Pay(1, Stranger)) with { PayeePath = DerivationPath.Parse("m/44'/60'/0'/0/9").Value };

        Assert.IsType<Judgement.Permitted>(RulesOf(Sweeps).Judge(reading, Self, 2, Stranger));
        Assert.IsType<Judgement.Unpermitted>(RulesOf(Sweeps).Judge(reading, Self, 2, Client));
        Assert.IsType<Judgement.Unpermitted>(RulesOf(Sweeps).Judge(reading, Self, 2));
    }

    [Fact]
    public void Total_and_fee_total_of_one_coin_count_apart()
    {
        var policy = Of("permit transfer total 1 ETH in 1d fee-total 0.1 ETH in 1d by payouts");

        var limits = Assert.IsType<RuleVerdict.Admitted>(policy.Decide(Reading(Send(5)), Machine())).Limits;

        Assert.Equal([Gwei(2_000_005), Gwei(2_000_000)], limits.OrderBy(use => use.Limit.IsOnFees).Select(use => use.Amount));
        Assert.Distinct(limits.Select(use => use.Limit.Name));
    }

    private static Outcome<KeyPolicy> Read(string document) => KeyPolicy.Parse(Encoding.UTF8.GetBytes(document));
}
