using VaultGrid.Model.Rules;
using VaultGrid.Model.Tests.Policies.Rules;

namespace VaultGrid.Model.Tests.Policies;

public sealed class PolicyMergeTests
{
    private const string Acme = Treasury.Client,
        Supplier = Treasury.Supplier,
        Stranger = Treasury.Stranger;

    private static readonly KeyPolicy Basis = Policy("3000 USD 2027-01-01", $"book {Acme}", $"book {Supplier}", $"vip {Supplier}");

    private static readonly KeyPolicy WithoutAcme = Next(Policy("3000 USD 2027-01-01", $"book {Supplier}", $"vip {Supplier}"));

    private static readonly KeyPolicy Dearer = Next(Basis with { Rules = Priced("3100 USD 2027-01-02") });

    [Fact]
    public void Routine_change_is_written_again_without_what_the_other_has_removed()
    {
        var both = PolicyMerge.Rebase(Basis, Dearer, WithoutAcme).Value;

        Assert.Null(both.CheckFollows(WithoutAcme).Refusal);
        Assert.Equal("Set the price of ETH to 3100.00 USD", PolicyEdit.Between(WithoutAcme, both)!.Title);
    }

    [Fact]
    public void Other_change_takes_over_the_routine_one_and_still_ends_open_requests()
    {
        var asked = (Listing($"vip {Acme}") with { Quorum = 1 }).Following(Basis, keepsRequests: false).Value;

        var both = PolicyMerge.Rebase(Basis, asked, WithoutAcme).Value;

        Assert.Equal((1, false, false), (both.Quorum, both.HasPayee(Acme), both.KeepsRequests()));
    }

    [Fact]
    public void Merge_brings_back_neither_a_removed_payee_nor_an_older_price()
    {
        var later = Next(Basis with { Rules = Priced("3300 USD 2027-01-03") });

        Assert.Contains(
            Acme,
            PolicyMerge.Rebase(Basis, Next(Listing($"vip {Acme}")), WithoutAcme).Refusal!.Detail,
            StringComparison.Ordinal
        );
        Assert.Contains("later day", PolicyMerge.Rebase(Basis, Dearer, later).Refusal!.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Two_changes_beyond_routine_are_not_merged() =>
        Assert.NotNull(PolicyMerge.Rebase(Basis, Next(Basis with { Quorum = 1 }), Next(Basis with { Paths = [] })).Refusal);

    [Fact]
    public void Combined_change_follows_the_policy_in_force_and_has_each_part_once()
    {
        var all = PolicyMerge.Combine(Basis, [Dearer, WithoutAcme, Next(Listing($"book {Stranger}")), Dearer]).Value;

        Assert.Null(all.CheckFollows(Basis).Refusal);
        Assert.Equal(Dearer.Rules!.Prices, all.Rules!.Prices);
        Assert.Equal((false, true, true), (all.HasPayee(Acme), all.HasPayee(Stranger), all.KeepsRequests()));
    }

    private static KeyPolicy Next(KeyPolicy changed) => changed.Following(Basis, keepsRequests: true).Value;

    private static PolicyRules Priced(string price) =>
        Basis.Rules!.With(Basis.Rules.Addresses, [PolicyPrice.Understand($"ETH {price}").Value]).Value;

    private static KeyPolicy Listing(string entry) =>
        Basis with
        {
            Rules = Basis.Rules!.With([.. Basis.Rules.Addresses, NamedAddress.Understand(entry).Value], Basis.Rules.Prices).Value,
        };

    private static KeyPolicy Policy(string price, params string[] entries) =>
        Treasury.Policy() with
        {
            Permissions = [],
            Rules = Written.Lines([
                "token eip155:1/coin ETH 18",
                $"price ETH {price}",
                "permit transfer to vip",
                .. entries.Select(entry => $"list {entry}"),
            ]),
        };
}
