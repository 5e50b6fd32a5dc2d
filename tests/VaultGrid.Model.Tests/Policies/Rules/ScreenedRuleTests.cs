using System.Text;
using VaultGrid.Crypto;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;
using static VaultGrid.Model.Tests.Policies.Rules.Treasury;

namespace VaultGrid.Model.Tests.Policies.Rules;

/// <summary>The clause <c>screened by</c>, and the screener of deposits.</summary>
public sealed class ScreenedRuleTests
{
    private const string Screened = "permit transfer fee 0.01 ETH by payouts screened by screen",
        Zeros = "0000000000000000000000000000000000000000000000000000000000000000";

    private const string Frozen =
        $$"""{"addresses":[],"admins":["vaultgrid://admin/1 0x{{Zeros}}"],"algorithms":["ethereum-transaction"],"depositScreener":"screen","""
        + $$"""
            "groups":[],"keyId":"hot","number":"1","paths":["m/0/*"],"permissions":["vaultgrid://client/screen 0x{{Zeros}} sign"],
            """
        + """
            "predecessor":"none","prices":[],"quorum":"1","refresh":"none","rules":["permit transfer screened by screen"],"tokens":[],"v":6}
            """;

    private static readonly KeyGrant Screener = new("vaultgrid://client/screen", Hash256.Of("test", [10]), KeyOperations.Sign);

    [Fact]
    public void Policy_with_screeners_keeps_its_bytes() => Assert.Equal(Frozen, Encoding.UTF8.GetString(Read(Frozen).Value.ToUtf8()));

    // An enclave of 0.3.0 reads versions up to 5, and so refuses what it can't enforce.
    [Theory]
    [InlineData("\"v\":6", "\"v\":5")]
    [InlineData("\"depositScreener\":\"screen\"", "\"depositScreener\":\"other\"")]
    [InlineData("screened by screen", "screened by other")]
    [InlineData("screened by screen", "screened screen")]
    public void Policy_of_an_older_version_or_with_an_unknown_screener_is_refused(string written, string instead) =>
        Assert.Equal(RefusalCode.PolicyMalformed, Read(Frozen.Replace(written, instead, StringComparison.Ordinal)).Refusal?.Code);

    [Theory]
    [InlineData("permit transfer screened with screen", "screened by screen")]
    [InlineData("permit transfer screened by one, by two", "one screener")]
    [InlineData("permit transfer fee 1 ETH by screen screened by screen", "its own calls")]
    [InlineData("forbid transfer screened by screen", "belong to permits")]
    public void Clause_that_is_not_valid_says_why(string rule, string why) =>
        Assert.Contains(why, PolicyRule.Understand(rule).Refusal?.Detail, StringComparison.Ordinal);

    [Theory]
    [InlineData("This address is ours.", false)]
    [InlineData("32 bytes may be any Safe's hash.", true)]
    public void Deposit_address_signs_a_plain_text_without_a_verdict(string message, bool isSweep)
    {
        var rules = Read(Frozen).Value.Rules!.WithScreenedSweeps(true);
        var reading = PersonalMessageReading.Of(Encoding.UTF8.GetBytes(message), DerivationPath.Parse("m/0/2000000").Value);

        Assert.Equal(isSweep, SweepMark.IsNeeded(rules, reading));
    }

    [Fact]
    public void Bound_for_dust_is_exclusive_is_of_one_token_and_outlasts_other_changes()
    {
        var written = Blocking("\"0.000000000000001 ETH\"");
        var policy = Read(written).Value;
        var rules = policy.Rules!.With([], []).Value.WithDepositScreener("screen").Value;

        Assert.Equal(written, Encoding.UTF8.GetString((policy with { Rules = rules }).ToUtf8()));
        Assert.True(rules.Blocks("eip155:1", "coin", 999));
        Assert.False(rules.Blocks("eip155:1", "coin", 1000));
        Assert.False(rules.Blocks("eip155:10", "coin", 1));
        Assert.NotNull(Read(written.Replace("\"v\":7", "\"v\":6", StringComparison.Ordinal)).Refusal);
        Assert.NotNull(Read(written.Replace("\"depositScreener\":\"screen\",", "", StringComparison.Ordinal)).Refusal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("\"0 ETH\"")]
    [InlineData("\"1.0 ETH\"")]
    [InlineData("\"1 BTC\"")]
    [InlineData("\"0.0000000000000000001 ETH\"")]
    [InlineData("\"1 ETH\",\"2 ETH\"")]
    public void Bounds_for_dust_that_are_not_valid_are_refused(string bounds) =>
        Assert.Equal(RefusalCode.PolicyMalformed, Read(Blocking(bounds)).Refusal?.Code);

    [Fact]
    public void Screener_with_the_key_of_its_caller_is_refused()
    {
        var policy = Of(Screened) with { Permissions = [Caller, Screener with { Key = Caller.Key }] };
        Assert.Contains("a key of its own", KeyPolicy.Parse(policy.ToUtf8()).Refusal?.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Only_the_named_screener_opens_a_permit()
    {
        var (policy, reading) = (Of(Screened), Reading(Pay(1)));

        Assert.Equal(["screen"], Assert.IsType<RuleVerdict.Unscreened>(policy.Decide(reading, Machine())).Screeners.AsEnumerable());
        Assert.IsType<RuleVerdict.Unscreened>(policy.Decide(reading, Machine() with { ClearedBy = ["other"] }));
        Assert.IsType<RuleVerdict.Admitted>(policy.Decide(reading, Machine() with { ClearedBy = ["screen"] }));
        Assert.IsType<RuleVerdict.Lacking>(policy.Decide(reading, Machine("other") with { ClearedBy = ["screen"] }));
    }

    [Fact]
    public void Each_effect_needs_the_screener_of_its_permit()
    {
        var policy = Of("permit transfer of USDC screened by screen", "permit transfer of ETH screened by second");
        var verdict = policy.Decide(Reading(Pay(1), Send(1)), People(1, 2, 3) with { ClearedBy = ["screen"] });
        Assert.Equal(["second"], Assert.IsType<RuleVerdict.Unscreened>(verdict).Screeners.AsEnumerable());
    }

    [Fact]
    public void Permit_without_a_screener_needs_no_verdict()
    {
        var policy = Of("permit transfer screened by screen with 1 of desk", "permit transfer with 4 of board");

        Assert.IsType<RuleVerdict.Unscreened>(policy.Decide(Reading(Pay(1)), People(1, 2)));
        Assert.IsType<RuleVerdict.Admitted>(policy.Decide(Reading(Pay(1)), People(1, 2, 3, 4)));
    }

    private static string Blocking(string bounds) =>
        Frozen
            .Replace("\"depositScreener", $"\"blockedBelow\":[{bounds}],\"depositScreener", StringComparison.Ordinal)
            .Replace("[],\"v\":6", "[\"eip155:1/coin ETH 18\"],\"v\":7", StringComparison.Ordinal);

    private static Outcome<KeyPolicy> Read(string policy) => KeyPolicy.Parse(Encoding.UTF8.GetBytes(policy));
}
