using VaultGrid.Grains.Wallets;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The log that the holders' files make, under databases that know nothing of each other.</summary>
[Long]
public sealed class ReplicatedLogTests
{
    private static readonly WalletNote Entry = new SeededNote { Account = "hot" };

    private List<NotePlace> _committed = [];

    [Theory, InlineData(2), InlineData(3), InlineData(4)]
    public void No_committed_entry_is_lost_or_missed_whatever_goes_back_or_is_reconfigured(int holders)
    {
        var entries = 0;
        for (var seed = 0; seed < Soak.Cases(40); seed++)
        {
            var world = new LedgerWorld(seed);
            var losesDisks = seed % 2 == 1;
            LedgerDatabase[] databases = [Bootstrap(world, holders), new(world), new(world)];
            _committed = [];
            world.IsLossy = true;
            world.Run(() => Task.WhenAll(databases.Select(database => LiveAsync(world, database, holders, losesDisks))));

            world.IsLossy = false;
            foreach (var database in databases.Where(_ => !losesDisks))
            {
                database.CutOff = [];
                world.Run(async () => Assert.True(await JudgeAsync(database, WriteAsync) || await JudgeAsync(database, WriteAsync)));
            }

            entries += _committed.Count;
        }

        Assert.InRange(entries, Soak.Cases(300), int.MaxValue);
    }

    [Fact]
    public void An_entry_takes_one_call_at_each_holder_a_start_one_at_each_node_and_a_replay_reads_each_entry_once()
    {
        var world = new LedgerWorld(0);
        var database = Bootstrap(world, holders: 3);
        Assert.Equal(3, CallsOf(database, WriteAsync));
        CallsOf(database, log => log.AppendAsync(Enumerable.Repeat(Entry, 1595)));
        world.Run(() => database.SaveAsync(database.Log.Replica));

        database.Restart();
        Assert.Equal(6, CallsOf(database, log => log.ReadAsync()));
        Assert.InRange(CallsOf(new(world), log => log.ReadAsync()), 200, 315);
        Assert.Equal(1600, world.Files.Values.Max(file => file.Count));

        int CallsOf(LedgerDatabase caller, Func<ReplicatedLog, Task<Outcome<NotePlace>>> work)
        {
            var before = world.Calls;
            world.Run(async () => Assert.True(await JudgeAsync(caller, work)));
            return world.Calls - before;
        }
    }

    [Fact]
    public void A_file_that_went_back_counts_no_more_once_that_is_noticed()
    {
        var world = new LedgerWorld(0);
        var database = Bootstrap(world, holders: 3);
        var (first, second) = (world.Files.First(), world.Files.ElementAt(1));
        world.Run(() => WriteAsync(database.Log));

        first.Value.RemoveAt(first.Value.Count - 1);
        database.CutOff = [second.Key];

        world.Run(async () => Assert.Contains("1/1, 1/2:", (await database.Log.ReadAsync()).Refusal?.Detail, StringComparison.Ordinal));
    }

    [Theory, InlineData(false), InlineData(true)]
    public void What_the_other_side_of_a_bootstrap_has_logged_is_kept_for_salvage_across_a_crash(bool isFoundingLater)
    {
        var world = new LedgerWorld(0);
        var majority = Bootstrap(world, holders: 3);
        ImmutableArray<NodeId> holders = [.. world.Files.Keys.Take(3)];
        var founder = new LedgerDatabase(world);
        world.Run(() => founder.Log.ReadAsync());
        majority.Restart();
        (majority.CutOff, founder.CutOff) = ([holders[0]], [.. holders[1..]]);
        var (earlier, later) = isFoundingLater ? (majority, founder) : (founder, majority);
        foreach (var side in new[] { earlier, later })
        {
            if (side == founder)
                world.Run(() => founder.Log.BootstrapAsync(holders[..1]));
            world.Run(async () => await side.ApplyAsync((await WriteAsync(side.Log)).Value));
        }

        later.CutOff = [];
        world.Run(() => later.Log.CatchUpFollowersAsync(holders));
        later.Restart();

        Assert.Equal(earlier.Log.Replica.State.Taken, Assert.Single(later.Log.Replica.State.Strays));
    }

    [Fact]
    public void An_account_that_waits_for_a_damaged_file_says_so()
    {
        var world = new LedgerWorld(0);
        var database = Bootstrap(world, holders: 2);
        database.CutOff = [world.Files.Keys.First()];
        database.Silence = new(RefusalCode.StoreTampered, "move it away");

        world.Run(async () =>
            Assert.EndsWith("at node 1/1, move it away", (await WriteAsync(database.Log)).Refusal?.Detail, StringComparison.Ordinal)
        );
    }

    // Raft's figure 8: the third file may end in an entry of term 2, which the next leader would follow.
    [Theory, InlineData(1, true), InlineData(3, false)]
    public void An_entry_that_a_later_leader_has_only_copied_to_a_majority_is_not_committed(long writer, bool isCommitted)
    {
        var entry = new NotePlace(Term: 1, Number: 2);
        var configuration = new Roster([.. new LedgerWorld(0).Files.Keys.Take(3).Select(node => new RosterSeat(node, Label: 1))]);
        var files = configuration
            .Seats.Take(2)
            .Select(voter => new HolderFile(voter.Node)
            {
                Label = 1,
                Term = writer,
                Tip = entry,
            });

        Assert.Equal(isCommitted, Quorum.IsCommitted(entry, [configuration], [.. files]));
    }

    private static LedgerDatabase Bootstrap(LedgerWorld world, int holders)
    {
        var database = new LedgerDatabase(world);
        world.Run(async () => await database.ApplyAsync((await database.Log.BootstrapAsync([.. world.Files.Keys.Take(holders)])).Value));
        return database;
    }

    private static async Task<Outcome<NotePlace>> WriteAsync(ReplicatedLog log) =>
        (await log.BecomeLeaderAsync()).Refusal is { } refusal ? refusal : await log.AppendAsync([Entry]);

    private static async Task<Outcome<NotePlace>> ReconfigureAsync(ReplicatedLog log, ImmutableArray<NodeId> nodes)
    {
        if (!(await WriteAsync(log)).Is(out var committed, out var refusal))
            return refusal;
        var files = (await log.CatchUpFollowersAsync(nodes)).FindAll(file => file.Label != 0);
        return Quorum.IsMajority(files.Count, nodes.Length)
            ? await log.ReconfigureAsync(JointConsensus.TargetConfiguration(nodes, files, []))
            : committed;
    }

    private async Task LiveAsync(LedgerWorld world, LedgerDatabase database, int holders, bool losesDisks)
    {
        var dice = world.Dice;
        for (var step = 0; step < 16; step++)
        {
            for (var pause = dice.Of(0, 4, 24); pause > 0; pause--)
                await world.TravelAsync();
            if (dice.OneIn(2))
                database.CutOff = dice.Some(dice.Of(0, 0, 1, 3), world.Files.Keys);
            if (dice.OneIn(5))
                database.GoBack();
            if (losesDisks && dice.OneIn(12))
                dice.Some(1, world.Files.Values)[0].Clear();
            await JudgeAsync(database, log => dice.Below(3) switch
                {
                    0 => log.ReadAsync(),
                    1 => WriteAsync(log),
                    _ => ReconfigureAsync(log, [.. dice.Some(holders, world.Files.Keys)]),
                });
        }
    }

    // Whoever gets an answer has all that was committed when it asked, and nothing that another has otherwise.
    private async Task<bool> JudgeAsync(LedgerDatabase database, Func<ReplicatedLog, Task<Outcome<NotePlace>>> work)
    {
        var due = _committed.Count;
        if (!(await work(database.Log)).Is(out var committed, out _))
            return false;
        var seen = await database.ApplyAsync(committed);
        Assert.InRange(seen.Count, due, int.MaxValue);
        Assert.True(seen.Zip(_committed).All(pair => pair.First == pair.Second), "the log has forked");
        _committed = seen.Count > _committed.Count ? seen : _committed;
        return true;
    }
}
