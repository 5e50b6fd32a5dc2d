using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

public sealed class LedgerListingTests
{
    [Theory]
    [InlineData(0, 1, false)]
    [InlineData(2, 3, true)]
    [InlineData(3, 5, false)]
    [InlineData(4, 5, true)]
    public void An_account_is_unknown_only_where_the_silent_nodes_are_no_majority_of_three_holders(int answering, int all, bool isComplete)
    {
        var nodes = Enumerable.Range(1, all).Select(index => new NodeId(VaultSite.Cluster, (byte)index)).ToList();
        Outcome<Dictionary<string, LedgerPosition?>> none = new Dictionary<string, LedgerPosition?>();

        Assert.Equal(
            isComplete,
            new LedgerListing(new([.. nodes]), nodes.Take(answering).ToDictionary(node => node, _ => none)).IsComplete
        );
    }
}
