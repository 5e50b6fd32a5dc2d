using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;
using VaultGrid.Model.Tests.Policies.Rules;

namespace VaultGrid.Model.Tests.Effects;

/// <summary>Strangers' addresses that look like a known one.</summary>
public sealed class LookalikeTests
{
    private static readonly NamedAddress[] Known =
    [
        NamedAddress.TryParse($"clients {Treasury.Client}", out var client) ? client : throw new FormatException(),
        NamedAddress.TryParse("clients bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4", out var coins) ? coins : throw new FormatException(),
    ];

    [Theory]
    [InlineData("0x5290fffffffffffffffffffffffffffffffF9ee7", true)]
    [InlineData("0x52908400098527886E0F7030069857D2E4169EE7", false)]
    [InlineData("0x52908400098527886e0f7030069857d2e4169ee7", false)]
    [InlineData("0x5291fffffffffffffffffffffffffffffffF9ee7", false)]
    [InlineData("0x5290fffffffffffffffffffffffffffffffF9ee8", false)]
    [InlineData("bc1qw508qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqf3t4", true)]
    [InlineData("bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4", false)]
    [InlineData("self", false)]
    public void One_that_begins_and_ends_like_a_known_one_is_told(string payee, bool isTold)
    {
        var warnings = Lookalikes.Of(Treasury.Reading(Treasury.Pay(1, payee), Treasury.Pay(2, payee)), Known).ToList();
        Assert.Equal(isTold ? 1 : 0, warnings.Count);
        if (isTold)
            Assert.Contains("'clients'", warnings[0], StringComparison.Ordinal);
    }

    [Fact]
    public void A_policy_keeps_the_hashes_of_approved_descriptors_in_one_order()
    {
        var (one, other) = (Crypto.Hash256.Sha256([1]), Crypto.Hash256.Sha256([2]));
        var rules = PolicyRules.Create([PolicyRule.Understand("permit readable").Value], [], [], [], [one, other, one]).Value;
        var policy = Treasury.Policy() with { Rules = rules, Permissions = [] };
        Assert.Equal(rules.Descriptors, KeyPolicy.Parse(policy.ToUtf8()).Value.Rules!.Descriptors);
        Assert.Equal(2, rules.Descriptors.Length);
        var text = System.Text.Encoding.UTF8.GetString(policy.ToUtf8());
        var exchanged = text.Replace(
            $"{rules.Descriptors[0]}\",\"{rules.Descriptors[1]}",
            $"{rules.Descriptors[1]}\",\"{rules.Descriptors[0]}",
            StringComparison.Ordinal
        );
        Assert.NotEqual(text, exchanged);
        Assert.Equal(RefusalCode.PolicyMalformed, KeyPolicy.Parse(System.Text.Encoding.UTF8.GetBytes(exchanged)).Refusal?.Code);
    }
}
