using VaultGrid.Crypto.Ethereum;
using VaultGrid.Grains.Totals;
using VaultGrid.Model.Rules;

namespace VaultGrid.Grains.Tests.Keys;

/// <summary>What the silo makes of the holders' counts of a total of 12 ETH, where two holders sign together.</summary>
public sealed class TotalViewTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UnixEpoch.AddYears(50);
    private static readonly DateTimeOffset PaymentsLeave = Now.AddHours(1);
    private static readonly PolicyRules Rules = PolicyRules
        .Create([PolicyRule.Understand("permit transfer total 12 ETH in 1d").Value], [new("eip155:1", "coin", "ETH", 18)], [], [])
        .Value;

    [Theory, InlineData(3), InlineData(4)]
    public void All_holders_together_have_what_is_left_and_the_rest_once_the_payment_has_left_the_period(int holders)
    {
        var view = ViewOf(AfterPayingThree(holders));

        Assert.Equal((Ether(9), Ether(9)), (view.Left, view.AvailableAt(Now)));
        Assert.Equal(PaymentsLeave, view.FreeAt(Ether(12)));
        Assert.Null(view.FreeAt(Ether(13)));
    }

    [Theory, InlineData(3, 3), InlineData(4, 1)]
    public void Without_one_holders_count_a_signature_takes_what_the_second_signer_admits_alone(int holders, int available)
    {
        var all = AfterPayingThree(holders);

        Assert.Equal(Ether(available), ViewOf(all[..^1]).AvailableAt(Now));
        Assert.Equal(Ether(available), ViewOf([.. all[..^1], all[^1] with { Totals = [] }]).AvailableAt(Now));
        Assert.Equal(Ether(9), ViewOf(all[1..]).Left);
        Assert.True(ViewOf(all[..2]).HasSigners);
        Assert.False(ViewOf(all[..1]).HasSigners);
    }

    [Theory, InlineData(3), InlineData(4)]
    public void Nothing_is_available_until_two_holders_can_answer_for_the_past(int holders)
    {
        var all = AfterPayingThree(holders);
        var blind = Array.ConvertAll(all, one => one with { Totals = [one.Totals[0] with { BlindUntil = Now }] });
        var view = ViewOf([all[0], .. blind[1..]]);

        Assert.Equal((UInt256.Zero, holders - 1), (view.AvailableAt(Now), view.Blind.Count()));
        Assert.Equal(Now.AddSeconds(1), view.FreeAt(Ether(9)));
        Assert.Equal(Ether(9), ViewOf([.. all[..2], .. blind[2..]]).AvailableAt(Now));
    }

    [Fact]
    public void A_dealt_key_signs_with_one_node_of_each_cluster()
    {
        NodeId[] nodes = [NodeId.Parse("1/1"), NodeId.Parse("1/2"), NodeId.Parse("2/1"), NodeId.Parse("2/2")];
        CountStatement[] all = [.. nodes.Zip([2, 3, 5, 0], StatementOf)];

        Assert.Equal((Ether(7), Ether(4)), (ViewOf(all).Left, ViewOf(all).AvailableAt(Now)));
        Assert.Equal(Ether(1), ViewOf(all[..3]).AvailableAt(Now));
        Assert.False(ViewOf(all[..2]).HasSigners);

        CountStatement StatementOf(NodeId node, int paid) =>
            new(node, Circle: default, nodes, Signers: 2, Now, [CountOf(paid, most: 6, parts: 1)], Wishes: []);
    }

    // The first two holders have signed for 3 ETH, and no holder has pooled yet.
    private static CountStatement[] AfterPayingThree(int holders)
    {
        var nodes = Enumerable.Range(1, holders).Select(index => new NodeId(new ClusterId(1), (uint)index)).ToList();
        return
        [
            .. from node in nodes
            let count = CountOf(paid: node.Index <= 2 ? 3 : 0, most: 12, parts: holders - 1)
            select new CountStatement(node, Hash256.Sha256([1]), nodes, Signers: 2, Now, [count], Wishes: []),
        ];
    }

    private static TotalCount CountOf(int paid, int most, int parts)
    {
        var tally = Tally.Empty.Add(default, Fading.Of(Ether(paid), PaymentsLeave.AddSeconds(-1)));
        return new(TotalCount.NameOf(default, RuleLimits.Of(Rules).Single()), Ether(most), TimeSpan.FromDays(1), (uint)parts, tally);
    }

    private static TotalView ViewOf(CountStatement[] statements)
    {
        var unsigned = statements.Select(said => new StatedCount(new(default, default, default), said));
        return TotalView.Of(default, Rules, StatedCounts.Of(unsigned, asked: [])).Single();
    }

    private static UInt256 Ether(int whole) => (ulong)whole * EtherAmount.WeiPerEther;
}
