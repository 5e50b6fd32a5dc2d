using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>Each operation of the log, with each set of holders out of reach.</summary>
public sealed class LedgerQuorumTests
{
    private static readonly WalletNote Entry = new SeededNote { Account = "hot" };

    public static TheoryData<int, int> Majorities => new() { { 3, 2 }, { 4, 3 } };

    [Theory, MemberData(nameof(Majorities))]
    public void A_bootstrap_takes_a_majority_and_leaves_no_entry_without_one(int holders, int majority)
    {
        foreach (var away in Subsets(holders))
        {
            var world = new LedgerWorld(0) { Holders = Nodes(1, holders) };
            var database = new LedgerDatabase(world) { CutOff = away };
            var hasMajority = holders - away.Count >= majority;

            Assert.Equal(hasMajority, Succeeds(world, () => database.Log.BootstrapAsync(world.Holders)));
            Assert.Equal(hasMajority, database.Log.Exists);
        }
    }

    [Theory, MemberData(nameof(Majorities))]
    public void Reading_and_writing_take_a_majority(int holders, int majority)
    {
        foreach (var away in Subsets(holders))
        {
            var (world, database) = Bootstrap(holders);
            database.CutOff = away;
            var hasMajority = holders - away.Count >= majority;

            Assert.Equal(hasMajority, Succeeds(world, database.Log.ReadAsync));
            Assert.Equal(hasMajority, Succeeds(world, () => database.Log.AppendAsync([Entry])));
            database.Restart();
            Assert.Equal(hasMajority, Succeeds(world, database.Log.BecomeLeaderAsync));
        }
    }

    [Theory, MemberData(nameof(Majorities))]
    public void A_reconfiguration_takes_a_majority_of_the_old_holders_and_of_the_new(int holders, int majority)
    {
        var successors = Nodes(3, holders);
        foreach (var away in Subsets(holders + 2))
        {
            var (world, database) = Bootstrap(holders);
            world.Run(() => database.Log.CatchUpFollowersAsync(successors));
            var wanted = JointConsensus.TargetConfiguration(successors, database.Log.Replica.State.Files, []);
            database.CutOff = away;
            var tip = database.Log.Replica.State.Tip;
            var hasOld = world.Holders.Except(away).Count() >= majority;
            var hasBoth = hasOld && successors.Except(away).Count() >= majority;

            Assert.Equal(hasBoth, Succeeds(world, () => database.Log.ReconfigureAsync(wanted)));
            Assert.Equal(hasOld, database.Log.Replica.State.Tip != tip);
        }
    }

    [Theory, MemberData(nameof(Majorities))]
    public void A_leader_that_a_majority_has_replaced_appends_nothing(int holders, int majority)
    {
        var (world, former) = Bootstrap(holders);
        var later = new LedgerDatabase(world) { CutOff = [.. world.Holders.Skip(majority)] };
        Assert.True(Succeeds(world, later.Log.BecomeLeaderAsync));
        var lengths = Lengths();

        world.Run(async () => Assert.Equal(LedgerRefusals.Stale, (await former.Log.AppendAsync([Entry])).Refusal));
        Assert.Equal(lengths, Lengths());

        List<int> Lengths() => [.. world.Files.Values.Take(majority).Select(file => file.Count)];
    }

    private static ImmutableArray<NodeId> Nodes(int first, int count) =>
        [.. Enumerable.Range(first, count).Select(index => new NodeId(VaultSite.Cluster, (uint)index))];

    private static IEnumerable<List<NodeId>> Subsets(int nodes) =>
        Enumerable.Range(0, 1 << nodes).Select(bits => Nodes(1, nodes).Where((_, index) => (bits & (1 << index)) != 0).ToList());

    private static (LedgerWorld World, LedgerDatabase Database) Bootstrap(int holders)
    {
        var world = new LedgerWorld(0) { Holders = Nodes(1, holders) };
        var database = new LedgerDatabase(world);
        world.Run(async () => await database.ApplyAsync((await database.Log.BootstrapAsync(world.Holders)).Value));
        return (world, database);
    }

    private static bool Succeeds(LedgerWorld world, Func<Task<Outcome<NotePlace>>> work)
    {
        var hasSucceeded = false;
        world.Run(async () => hasSucceeded = (await work()).Refusal is null);
        return hasSucceeded;
    }
}
