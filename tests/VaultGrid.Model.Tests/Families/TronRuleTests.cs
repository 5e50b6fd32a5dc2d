using VaultGrid.Model.Rules;

namespace VaultGrid.Model.Tests.Families;

/// <summary>Which of Tron's operations a client's permit fits.</summary>
public sealed class TronRuleTests
{
    private const string ByClient = "fee 40 TRX by local",
        Usdt = "TR7NHqjeKQxGTCi8q8ZY4pL8otSzgjLj6t";

    public static TheoryData<string> FormerCalls =>
        ["stake", "unstake", "restake", "withdraw", "rewards", "vote", "lend", "reclaim", "activate", "active"];

    [Theory, MemberData(nameof(FormerCalls))]
    public void Rules_in_force_give_a_client_no_more_and_no_less(string form)
    {
        Assert.True(Permits(form, $"permit call, transfer {ByClient}"));
        Assert.True(Permits(form, $"permit any {ByClient}"));
        Assert.False(Permits(form, $"permit readable {ByClient}"));
        Assert.False(Permits(form, $"permit any to book {ByClient}"));
        Assert.False(Permits(form, $"permit any each 9000 TRX, 9000 USDT {ByClient}"));
        Assert.False(Permits(form, $"permit any {ByClient}; forbid call"));
    }

    [Theory]
    [InlineData("lend", "lending to book each 7000 TRX", true)]
    [InlineData("lend", "lending to book each 6999 TRX", false)]
    [InlineData("lend", $"lending to {Built.TronPayer}", false)]
    [InlineData("lend", "staking", false)]
    [InlineData("reclaim", "lending to book each 1 TRX", true)]
    [InlineData("restake", "staking each 9000 TRX", false)]
    [InlineData("stake", "staking calling FreezeBalanceV2Contract", true)]
    [InlineData("unstake", "staking calling FreezeBalanceV2Contract", false)]
    [InlineData("trc10", "call calling TransferAssetContract", true)]
    [InlineData("usdt", "call calling TransferAssetContract", false)]
    [InlineData("active", $"transfer {ByClient}; permit proxy to {Built.TronPayer}", true)]
    [InlineData("active", $"transfer {ByClient}; permit proxy to book", false)]
    [InlineData("active", "proxy", false)]
    public void A_permit_bounds_receiver_amount_and_type(string form, string permit, bool fits) =>
        Assert.Equal(fits, Permits(form, $"permit {permit} {ByClient}"));

    [Theory]
    [InlineData("transfer to book each 7000 USDT", true)]
    [InlineData("transfer to book each 6999 USDT", false)]
    [InlineData("transfer calling transfer(address,uint256) where arg1 in book", true)]
    [InlineData($"call at {Usdt} calling transfer(address,uint256)", true)]
    public void A_payee_with_trons_prefix_fits_as_a_transfer_and_as_the_call_that_it_was(string permit, bool fits) =>
        Assert.Equal(fits, Permits("usdt", $"permit {permit} {ByClient}", "trust"));

    private static bool Permits(string form, string rules, string maker = "tronweb") =>
        PolicyRules
            .Create(
                [.. rules.Split("; ").Select(rule => PolicyRule.Parse(rule).Value)],
                [PolicyToken.Understand("tron:any/coin TRX 6").Value, PolicyToken.Understand($"tron:any/{Usdt} USDT 6").Value],
                [new("book", Built.TronPayee)],
                []
            )
            .Value.Judge(TronMakers.Read(form, maker), self: null, quorum: 1) is Judgement.Permitted;
}
