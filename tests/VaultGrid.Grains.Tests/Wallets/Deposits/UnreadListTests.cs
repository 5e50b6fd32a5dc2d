using VaultGrid.Grains.Wallets;
using VaultGrid.Silo.Engine.State;
using VaultGrid.Silo.Hosting;

namespace VaultGrid.Grains.Tests.Wallets;

/// <summary>The list of unread blocks by itself.</summary>
public sealed class UnreadListTests
{
    [Fact]
    public void However_blocks_fail_and_are_read_the_list_stays_short_and_forgets_none()
    {
        var random = Seeded.New(out var seed);
        var (list, unread, now) = (
            ImmutableList<UnreadBlocks>.Empty,
            new HashSet<(ulong Block, string? Account)>(),
            DateTimeOffset.UnixEpoch
        );
        for (var step = 0; step < 2000; step++)
        {
            var (block, account) = ((ulong)random.Next(1, 900), random.Next(4) == 0 ? "rescanning" : null);
            if (random.Next(3) == 0)
            {
                list = list.Without(new(block, block), entry => entry.Account == account);
                unread.Remove((block, account));
            }
            else
            {
                var failure = new UnreadBlocks(block, block, (UnreadCause)random.Next(5), "no answer") { Account = account };
                list = list.Failed(failure, new(TimeSpan.FromSeconds(2)), now = now.AddSeconds(1));
                unread.Add((block, account));
            }

            Assert.True(list.Count <= 100, $"{seed}: {list.Count} entries");
            if (step % 50 == 0)
                Assert.True(unread.All(one => list.Count(entry => entry.Account == one.Account && entry.Has(one.Block)) == 1), seed);
        }
    }

    [Fact]
    public void The_untraced_range_and_the_rescan_of_a_released_watcher_are_carried_on()
    {
        const string Stored = """
            {"vg":1,"state":{"0":"eip155:1","1":9,"2":{"0":70,"1":"0xab"},"3":60,"4":3,"5":null,
            "6":{"0":"treasury","1":20,"2":5},"7":{"0":30,"1":40}}}
            """;

        var state = new GridStateSerializer(GrainAssemblies.All).Deserialize<ChainWatchState>(new(Stored))!.Upgraded();

        var entry = Assert.Single(state.Unread);
        Assert.Equal((30ul, 40ul, UnreadCause.Traces, true), (entry.From, entry.Through, entry.Cause, entry.IsOverdue));
        Assert.Equal((5ul, 70ul, 60ul), (state.RescanOf("treasury")!.Next, state.Rescans[0].EndAt(state.Tip), state.FinalThrough()));
    }

    [Fact]
    public void A_part_whose_block_is_then_refused_becomes_overdue()
    {
        var (times, start) = (new RetryTimes(TimeSpan.FromSeconds(2)), DateTimeOffset.UnixEpoch);
        var list = ImmutableList<UnreadBlocks>.Empty.Failed(new(7, 7, UnreadCause.Traces, "too slow"), times, start);
        var refusal = new UnreadBlocks(7, 7, UnreadCause.Blocks, "too large");

        Assert.True(list.Failed(refusal, times, start.AddMinutes(1))[0].IsAwaited());
        Assert.False(list.Failed(refusal, times, start.AddMinutes(5))[0].IsAwaited());
    }

    [Fact]
    public void A_try_that_only_ends_late_leaves_the_alarm_about_balances_to_the_next()
    {
        var (doubt, times) = (new UnreadBlocks(7, 7, UnreadCause.Balances, "differs"), new RetryTimes(TimeSpan.FromSeconds(2)));
        var late = DateTimeOffset.UnixEpoch.AddMinutes(1);

        var list = ImmutableList<UnreadBlocks>.Empty.Failed(doubt, times, DateTimeOffset.UnixEpoch).Failed(doubt, times, late);

        Assert.Equal((false, true), (list[0].IsOverdue, times.IsOverdue(list[0], late)));
        Assert.True(list.Failed(doubt with { IsOverdue = true }, times, late).Failed(doubt, times, late)[0].IsOverdue);
    }
}
