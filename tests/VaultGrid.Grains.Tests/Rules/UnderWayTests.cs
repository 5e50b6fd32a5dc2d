namespace VaultGrid.Grains.Tests.Rules;

public sealed class UnderWayTests
{
    [Fact]
    public async Task Work_is_shared_while_it_is_under_way_and_begun_anew_after_its_end()
    {
        Task<int>? last = null;
        var (begun, held) = (0, new TaskCompletionSource<int>());
        Task<int> Share(Func<Task<int>> work) => UnderWay.Share(ref last, () =>
            {
                begun++;
                return work();
            });

        // That it ends before anybody could remember it makes no difference, nor does how it ends.
        Assert.Equal(1, await Share(() => Task.FromResult(1)));
        await Assert.ThrowsAsync<IOException>(() => Share(() => Task.FromException<int>(new IOException())));
        var (one, other) = (Share(() => held.Task), Share(() => held.Task));
        Assert.Equal(3, begun);
        held.SetResult(2);
        Assert.Equal((2, 2), (await one, await other));
        _ = Share(() => held.Task);
        Assert.Equal(4, begun);
    }
}
