using VaultGrid.Model.Tests.Policies.Rules;

namespace VaultGrid.Model.Tests.Briefs;

public sealed class PolicyEditTests
{
    private const string Acme = Treasury.Client,
        Other = Treasury.Supplier;

    private static readonly string[] Lists = [$"book {Other}", $"vip {Other}", $"blocked {Treasury.Self}"];

    [Theory]
    [InlineData("", "book acme", "Add the payee acme", false)]
    [InlineData("book acme", "book acme vip", "Add the payee acme to the list vip", false)]
    [InlineData("book acme vip", "", "Remove the payee acme", true)]
    [InlineData("book acme vip", "book acme", "Remove the payee acme from the list vip", false)]
    [InlineData("blocked", "", $"Remove the forbidden account {Acme} from the list blocked", false)]
    [InlineData("book", "vip", null, false)]
    public void Title_says_all_that_changes(string before, string after, string? title, bool isRemoval)
    {
        var edit = Edit(before, after, keepsRequests: true);
        Assert.Equal((title, isRemoval), (edit.Title, edit.RemovedPayees.Any()));
    }

    [Fact]
    public void No_routine_title_hides_that_open_requests_end() => Assert.Null(Edit("", "book", keepsRequests: false).Title);

    [Fact]
    public void Change_of_the_quorum_is_not_routine() =>
        Assert.Null(
            PolicyEdit.Between(Listing(""), (Listing("book") with { Quorum = 1 }).Following(Listing(""), keepsRequests: true).Value)
        );

    private static PolicyEdit Edit(string before, string after, bool keepsRequests) =>
        PolicyEdit.Between(Listing(before), Listing(after).Following(Listing(before), keepsRequests).Value)!;

    // A policy that has acme in these lists.
    private static KeyPolicy Listing(string lists)
    {
        var entries = lists.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(list => $"{list} {Acme}").Concat(Lists);
        string[] rules = ["forbid any to blocked", "permit transfer to vip"];
        return Treasury.Policy() with { Rules = Written.Lines([.. rules, .. entries.Select(entry => $"list {entry}")]) };
    }
}
