using VaultGrid.Grains.Signing;
using VaultGrid.Grains.Sites;

namespace VaultGrid.Grains.Tests.Signing;

public sealed class SignerChoiceTests
{
    private NodePenalties _penalties = new(TimeSpan.FromHours(1), TimeProvider.System);
    private SessionFailures _failures;

    public SignerChoiceTests() => _failures = new SessionFailures(2, _penalties, penalisesAbsence: false);

    [Fact]
    public void Dealt_key_takes_the_first_node_of_each_cluster_every_time()
    {
        Assert.Equal("1/1 2/1 3/1", Chosen(3, "1/1 1/2 2/1 3/1 4/1 5/1"));
        Assert.Equal("1/1 2/1 3/1", Chosen(3, "1/1 1/2 2/1 3/1 4/1 5/1"));
    }

    [Fact]
    public void Shared_key_takes_several_nodes_of_one_cluster_in_ascending_order() =>
        Assert.Equal("1/1 1/4", Chosen(2, "1/4 1/1 1/2 1/3", KeyKind.Ed25519));

    [Fact]
    public void Absent_node_is_replaced_in_its_cluster_first_and_then_by_another_cluster()
    {
        const string All = "1/1 1/2 2/1 3/1";
        var silent = new Refusal(RefusalCode.EnclaveDetached, "");
        _failures.Add(NodeId.Parse("1/1"), silent);
        Assert.Equal("1/2 2/1", Chosen(2, All));
        _failures.Add(NodeId.Parse("1/2"), silent);
        Assert.Equal("2/1 3/1", Chosen(2, All));
        Assert.Equal(RefusalCode.GridUnavailable, Choose(3, All).Code());
        _failures.ReadmitAbsent();
        Assert.Equal("1/1 2/1", Chosen(2, All));
    }

    [Theory]
    [InlineData(2, "1/1 2/1 3/1", "2/1", 2)]
    [InlineData(2, "1/1 2/1 3/1", "1/1", 3)]
    [InlineData(3, "1/1 2/1 3/1 4/1", "1/1", 4)]
    public void Accusations_of_all_signers_narrow_down_to_the_honest_set(int threshold, string candidates, string liar, int tries)
    {
        for (var tried = 1; tried < tries; tried++)
        {
            var signers = Choose(threshold, candidates).Value;
            _failures.Add(signers, [new SessionMishap(2, signers[^1], "session.aborted", "", signers)]);
        }

        Assert.DoesNotContain(NodeId.Parse(liar), Choose(threshold, candidates).Value);
    }

    [Fact]
    public void Set_that_failed_without_a_culprit_is_repeated_only_after_all_others()
    {
        var seen = new List<string>();
        for (var tried = 0; tried < 4; tried++)
        {
            seen.Add(Chosen(2, "1/1 1/2 1/3", KeyKind.Ed25519));
            _failures.Add(NodesOf(seen[^1]), []);
        }

        Assert.Equal(["1/1 1/2", "1/1 1/3", "1/2 1/3", "1/1 1/2"], seen);
    }

    [Fact]
    public void Set_that_failed_a_check_is_never_repeated()
    {
        _failures.Add(NodesOf("1/1 1/2"), []);
        _failures.Bar(NodesOf("1/1 1/2"));
        Assert.Equal(RefusalCode.GridUnavailable, Choose(2, "1/1 1/2", KeyKind.Ecdsa).Code());
        _failures.Add(NodesOf("1/1 1/3"), []);
        _failures.Add(NodesOf("1/2 1/3"), []);
        Assert.Equal("1/1 1/3", Chosen(2, "1/1 1/2 1/3", KeyKind.Ecdsa));
    }

    [Theory]
    [InlineData(3, 1, 3)]
    [InlineData(4, 1, 3)]
    [InlineData(7, 2, 12)]
    public void Wrong_sums_of_any_f_holders_end_with_honest_signers_and_no_blame(int n, int f, int mostTries)
    {
        var holders = string.Join(' ', Enumerable.Range(1, n).Select(index => $"1/{index}"));
        foreach (var liars in Enumerable.Range(0, 1 << n).Where(mask => int.PopCount(mask) == f))
        {
            _penalties = new NodePenalties(TimeSpan.FromHours(1), TimeProvider.System);
            _failures = new SessionFailures(f + 1, _penalties, penalisesAbsence: true);
            var tries = 1;
            for (; tries <= mostTries && Choose(f + 1, holders, KeyKind.Ecdsa).Value is var signers && signers.Any(Lies); tries++)
                _failures.Add(signers, [new SessionMishap(4, signers[0], "session.aborted", "", signers)]);
            Assert.InRange(tries, 1, mostTries);
            Assert.Empty(_failures.Blames.ToReports());

            bool Lies(NodeId node) => (liars >> (int)(node.Index - 1) & 1) == 1;
        }
    }

    [Fact]
    public void Required_signer_is_in_every_set_whatever_is_held_against_it()
    {
        var required = NodeId.Parse("1/3");
        _penalties.Add(required);
        _penalties.Block(NodesOf("1/1 1/3"));
        Assert.Equal(NodesOf("1/2 1/3").AsEnumerable(), Choose(2, "1/1 1/2 1/3", KeyKind.Ecdsa, required).Value);
        _penalties.Block(NodesOf("1/2 1/3"));
        Assert.Equal(RefusalCode.SessionAlarmed, Choose(2, "1/1 1/2 1/3", KeyKind.Ecdsa, required).Code());
        Assert.Equal(RefusalCode.GridUnavailable, Choose(2, "1/1 1/2", KeyKind.Ecdsa, required).Code());
    }

    [Fact]
    public void Set_that_an_alarm_blocks_is_never_chosen()
    {
        _penalties.Block(NodesOf("1/1 2/1"));
        Assert.Equal("1/1 3/1", Chosen(2, "1/1 2/1 3/1"));
        Assert.Equal(RefusalCode.SessionAlarmed, Choose(2, "2/1 1/1").Code());
    }

    [Fact]
    public void Node_with_a_penalty_is_asked_last()
    {
        _penalties.Add(NodeId.Parse("1/1"));
        Assert.Equal("2/1 3/1", Chosen(2, "1/1 2/1 3/1"));
        Assert.Equal("1/1 2/1", Chosen(2, "1/1 2/1"));
    }

    internal static ImmutableArray<NodeId> NodesOf(string text) => [.. text.Split(' ').Select(NodeId.Parse)];

    private string Chosen(int threshold, string candidates, KeyKind kind = KeyKind.ThresholdEcdsa) =>
        string.Join(' ', Choose(threshold, candidates, kind).Value);

    private Outcome<ImmutableArray<NodeId>> Choose(
        int threshold,
        string candidates,
        KeyKind kind = KeyKind.ThresholdEcdsa,
        NodeId? required = null
    )
    {
        var key = new ThresholdKey(kind, default, 1, threshold, default);
        var group = new SigningGroup(
            key,
            new ShareHolders(null!, new OtherSites([], new BridgeGateways()), []),
            new SessionLimits(default, default, 1),
            _penalties,
            TimeProvider.System
        )
        {
            Load = new SessionLoad(TimeProvider.System),
        };
        return SignerChoice.Choose(group, NodesOf(candidates), _failures, required);
    }
}
