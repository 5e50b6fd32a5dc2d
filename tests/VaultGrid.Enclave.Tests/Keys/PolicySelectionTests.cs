namespace VaultGrid.Enclave.Tests;

/// <summary>Whatever the sizes of policies and wherever the quorum changes, what is kept can be followed by the rules for gaps.</summary>
public sealed class PolicySelectionTests
{
    [Fact]
    public void Every_gap_is_followed_by_two_consecutive_changes_of_the_same_quorum()
    {
        var seed = Soak.IsOn ? Random.Shared.Next() : 1;
        TestContext.Current.TestOutputHelper?.WriteLine($"seed {seed}");
        var random = new Random(seed);
        List<KeyPolicy> policies = [new TestGrid(DateTimeOffset.UtcNow).KeyPolicy()];
        List<ApprovedRecord> changes = [];
        var handovers = new List<ulong>();
        for (var round = 0; round < 200; round++)
        {
            var next = policies[^1].Next() with { Quorum = random.Next(4) == 0 ? random.Next(1, 4) : policies[^1].Quorum };
            if (next.Quorum != policies[^1].Quorum)
                handovers.Add(next.Number);
            policies.Add(next);
            changes.Add(
                new ApprovedRecord(default, [], new byte[random.Next(2) == 0 ? 2_000 : 60_000], DateTimeOffset.UnixEpoch, default, default)
            );

            var kept = PolicyHistory.Select(changes, policies);
            changes = [.. kept.Select(index => changes[index])];
            policies = [policies[0], .. kept.Select(index => policies[index + 1])];

            Assert.Same(next, policies[^1]);
            foreach (
                var place in Enumerable.Range(1, changes.Count).Where(place => policies[place].Number != policies[place - 1].Number + 1)
            )
            {
                Assert.Equal(policies[place].Number + 1, policies[place + 1].Number);
                if (place > 1)
                    Assert.Equal(policies[place - 1].Quorum, policies[place].Quorum);
            }
        }

        Assert.NotEmpty(handovers.Except(policies.Select(policy => policy.Number)));
    }
}
