using VaultGrid.Model.Tests.Policies.Rules;

namespace VaultGrid.Model.Tests.Briefs;

public sealed class PolicyEditTests
{
    private const string Acme = Treasury.Client,
        Other = Treasury.Supplier;

    private static readonly string[] Lists = [$"book {Other}", $"vip {Other}", $"blocked {Treasury.Self}"];

    [Theory]
    [InlineData("", "book acme", "Add the payee acme", EditUrgency.None)]
    [InlineData("book acme", "book acme vip", "Add the payee acme to the list vip", EditUrgency.None)]
    [InlineData("book acme vip", "", "Remove the payee acme", EditUrgency.Removal)]
    [InlineData("book acme vip", "book acme", "Remove the payee acme from the list vip", EditUrgency.Removal)]
    [InlineData("blocked", "", $"Remove the forbidden account {Acme} from the list blocked", EditUrgency.None)]
    [InlineData("book", "vip", null, EditUrgency.None)]
    public void Title_says_all_that_changes(string before, string after, string? title, EditUrgency urgency)
    {
        var edit = Edit(before, after, keepsRequests: true);
        Assert.Equal((title, urgency), (edit.Title, edit.Urgency));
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
