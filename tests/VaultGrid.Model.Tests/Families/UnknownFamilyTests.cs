using VaultGrid.Crypto;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;
using VaultGrid.Model.Tests.Policies.Rules;
using static VaultGrid.Model.Tests.Policies.Rules.Treasury;
using static VaultGrid.Model.Tests.Policies.Rules.Written;

namespace VaultGrid.Model.Tests.Families;

/// <summary>A chain that no family has is taken for none of them.</summary>
public sealed class UnknownFamilyTests
{
    private const string Chain = "cosmos:cosmoshub-4";

    [Fact]
    public void A_policy_with_its_coin_is_refused()
    {
        var refusal = PolicyRules.Create([], [new PolicyToken(Chain, Effect.Coin, "ATOM", 8)], [], []).Refusal;
        Assert.Equal(RefusalCode.PolicyMalformed, refusal?.Code);
        Assert.Contains($"unknown chain '{Chain}'", refusal!.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void A_limited_permit_allows_no_fee_there()
    {
        var rules = Lines(Ether, "permit transfer each 1 ETH");
        Assert.Equal("permitted", rules.Say(Reading(Send(1)) with { Chain = Chain, Fee = 0 }));
        Assert.Equal("fee", rules.Say(Reading(Send(1)) with { Chain = Chain, Fee = 1 }));
    }

    [Fact]
    public void A_key_has_no_address_there()
    {
        var key = PublicKey.Parse(Convert.FromHexString("0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798")).Value;
        var path = DerivationPath.Parse("m/84/0/0/0/0").Value;
        Assert.Equal("bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4", OwnPayees.AddressOf("bitcoin:mainnet", path, key));
        Assert.Null(OwnPayees.AddressOf(Chain, path, key));
    }

    [Fact]
    public void Its_coin_is_told_in_smallest_units() =>
        Assert.Equal("1500000 smallest units of the chain's coin", BriefText.Amount(1_500_000, Chain, Effect.Coin, TokenBook.BuiltIn));
}
