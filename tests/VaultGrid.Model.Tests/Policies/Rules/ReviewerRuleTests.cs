using System.Text;
using VaultGrid.Crypto;
using static VaultGrid.Model.Tests.Policies.Rules.Treasury;

namespace VaultGrid.Model.Tests.Policies.Rules;

/// <summary>The line <c>cases reviewed by</c>.</summary>
public sealed class ReviewerRuleTests
{
    private static readonly KeyPolicy Screened = Of("permit transfer fee 0.01 ETH by payouts screened by screen") with
    {
        Permissions = [Grant("carol"), Caller, Grant("screen")],
    };

    private static readonly KeyPolicy Reviewed = Screened with { Rules = Screened.Rules!.WithReviewers(["carol"]).Value };

    [Fact]
    public void Reviewers_are_read_back_and_outlast_other_changes()
    {
        var rules = KeyPolicy.Parse(Reviewed.ToUtf8()).Value.Rules!;

        Assert.Equal("carol", Assert.Single(rules.With(rules.Addresses, []).Value.WithDepositScreener("screen").Value.Reviewers));
    }

    [Fact]
    public void New_reviewer_loosens_a_policy() =>
        Assert.StartsWith("carol alone may clear", Assert.Single(Loosenings.Between(Screened, Reviewed)).Value, StringComparison.Ordinal);

    [Theory]
    [InlineData("\"v\":7", "\"v\":6", "reviewers")]
    [InlineData("[\"carol\"]", "[]", "at least one")]
    [InlineData("[\"carol\"]", "[\"carol\",\"carol\"]", "each once")]
    [InlineData("[\"carol\"]", "[\"dave\"]", "--permit")]
    [InlineData("[\"carol\"]", "[\"screen\"]", "both screener and reviewer")]
    [InlineData("[\"carol\"]", "[\"payouts\"]", "their own payments")]
    [InlineData(" screened by screen", "", "nothing is screened")]
    public void Policy_with_unfit_reviewers_says_why(string written, string instead, string why)
    {
        var text = Encoding.UTF8.GetString(Reviewed.ToUtf8()).Replace(written, instead, StringComparison.Ordinal);

        Assert.Contains(why, KeyPolicy.Parse(Encoding.UTF8.GetBytes(text)).Refusal?.Detail, StringComparison.Ordinal);
    }

    private static KeyGrant Grant(string name) =>
        new($"vaultgrid://client/{name}", Hash256.Sha256(Encoding.UTF8.GetBytes(name)), KeyOperations.Sign);
}
