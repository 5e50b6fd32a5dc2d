using VaultGrid.Model.Rules;
using VaultGrid.Model.Tests.Policies.Rules;

namespace VaultGrid.Model.Tests.Briefs;

public sealed class LooseningTests
{
    [Theory]
    [InlineData("each 1 ETH", "each 1.5 ETH", "limit: 'each 1 ETH' rises to 1.5 ETH")]
    [InlineData("total 9 ETH in 1d", "total 10 ETH in 1d", "limit: 'total 9 ETH in 1d' rises to 10 ETH")]
    [InlineData("total 9 ETH in 7d", "total 9 ETH in 1d", "limit: 'total 9 ETH in 7d' is dropped")]
    [InlineData("each 1 ETH", "each 1 ETH, 5 USDC", "limit: 'each 5 USDC' may allow")]
    [InlineData("each 1 ETH", "each 1 ETH fee 5 ETH", "limit: 'fee 5 ETH' may allow")]
    [InlineData("screened by screen", "", "screening: 'screened by screen' is dropped")]
    [InlineData("", "by payouts", "approvers: payouts needs none")]
    [InlineData("after 1d", "after 1h", "delay: less than 1d")]
    [InlineData("until 2027-12-31T00:00:00Z", "", "end: later than")]
    [InlineData("of ETH", "", "rules: 'permit transfer' is new")]
    [InlineData("each 2 ETH", "each 1 ETH total 5 ETH in 1d screened by screen after 1d", null)]
    public void Permit_is_compared_with_the_one_that_it_replaces(string before, string after, string? said) =>
        Says(said, Rules($"permit transfer {before}"), Rules($"permit transfer {after}"));

    [Theory]
    [InlineData("1500", "price: ETH falls from 3000 USD to 1500 USD")]
    [InlineData("1501", null)]
    [InlineData("9000", null)]
    public void Price_loosens_once_it_falls_by_half(string price, string? said) => Says(said, Priced("3000"), Priced(price));

    [Fact]
    public void Erased_book_forbid_and_screening_of_deposits_loosen()
    {
        const string Blocked = $"list blocked {Treasury.Self}";
        Says("address book: it is erased", Rules($"list book {Treasury.Supplier}"), Rules());
        Says("rules: 'forbid delegation' ends", Rules("forbid delegation"), Rules());
        Says("screening: deposits", Rules().WithDepositScreener("screen").Value, Rules());
        Says(
            "payees: the forbidden",
            Rules("forbid any to blocked", Blocked, $"list blocked {Treasury.Supplier}"),
            Rules("forbid any to blocked", Blocked)
        );
    }

    private static PolicyRules Rules(params string[] lines) => Written.Lines([Written.Ether, Written.Dollar, .. lines]);

    private static PolicyRules Priced(string price) =>
        Rules().With([], [PolicyPrice.Understand($"ETH {price} USD 2027-01-01").Value]).Value;

    private static void Says(string? expected, PolicyRules before, PolicyRules after)
    {
        var policy = Treasury.Policy();
        var said = Loosenings.Between(policy with { Rules = before }, policy with { Rules = after });
        if (expected is null)
            Assert.Empty(said);
        else
            Assert.StartsWith($"loosened {expected}", Assert.Single(said).ToString(), StringComparison.Ordinal);
    }
}
