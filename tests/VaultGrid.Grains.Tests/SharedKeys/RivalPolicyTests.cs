using VaultGrid.Grains.Tests.Clusters;

namespace VaultGrid.Grains.Tests.SharedKeys;

[OnLoop]
public sealed class RivalPolicyTests
{
    private readonly WatchedCalls _calls = new();

    [Theory, InlineData(false, RefusalCode.PolicySuperseded), InlineData(true, RefusalCode.GridUnavailable)]
    public async Task Rival_of_a_change_that_one_holder_has_taken_reaches_nobody(bool isEvidenceLost, RefusalCode expected)
    {
        await using var site = await VaultSite.StartClustersAsync(1, 3, _calls.Attach);
        var (key, first) = await site.MakeSharedAsync("vault");
        var winner = first.Next() with { Refresh = TimeSpan.FromDays(30) };
        var rival = first.Next() with { Refresh = TimeSpan.FromDays(60) };
        var change = site.Admins.ChangePolicy(key, first, winner);
        Lose((node, kind) => kind == EnclaveCallKind.DescribeKey || (kind == EnclaveCallKind.Perform && node.Index > 1));
        Assert.NotNull((await site.ExecuteAsync(change, winner.ToUtf8())).Refusal);

        Lose((_, kind) => isEvidenceLost && kind == EnclaveCallKind.DescribeKey);
        var second = await site.ExecuteAsync(site.Admins.ChangePolicy(key, first, rival), rival.ToUtf8());
        Assert.Equal(expected, second.Refusal?.Code);

        _calls.Refuses = null;
        Assert.Null((await site.ExecuteAsync(change, winner.ToUtf8())).Refusal);
        foreach (var enclave in site.Enclaves)
        {
            var holding = await site.AskAsync(enclave.Node, new DescribeHoldingCall(key));
            Assert.Equal(winner.Hash(), HoldingStatement.Parse(holding.Value.Statement.Span).Value.Policy);
        }
    }

    private void Lose(Func<NodeId, EnclaveCallKind, bool> isLost) =>
        _calls.Refuses = (node, kind) => isLost(node, kind) ? RefusalCode.EnclaveDetached : null;
}
