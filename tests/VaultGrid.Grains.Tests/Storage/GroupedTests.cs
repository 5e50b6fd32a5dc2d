using VaultGrid.Silo.Storage;

namespace VaultGrid.Grains.Tests.Storage;

public sealed class GroupedTests
{
    [Theory]
    [InlineData(600, 0, new[] { 1, 512, 88 })]
    [InlineData(5, 3 << 20, new[] { 1, 2, 2, 1 })]
    public async Task Who_comes_during_a_trip_is_in_the_next_as_far_as_it_has_room_and_hears_nothing_of_that_one_s_failure(
        int callers,
        int bytes,
        int[] groups
    )
    {
        var (sizes, begun, first) = (new List<int>(), new TaskCompletionSource(), new TaskCompletionSource<int[]>());
        var grouped = new Grouped<int, int>(new Testing.ManualTime(), asked =>
        {
            sizes.Add(asked.Count);
            return begun.TrySetResult() ? first.Task : Task.FromResult<int[]>([.. asked.Select(number => -number)]);
        });
        var alone = grouped.AskAsync(0);
        await begun.Task;
        var others = Task.WhenAll(Enumerable.Range(1, callers).Select(number => grouped.AskAsync(number, bytes)));
        first.SetException(new IOException());

        await Assert.ThrowsAsync<IOException>(() => alone);
        Assert.Equal(Enumerable.Range(1, callers).Select(number => -number), await others);
        Assert.Equal(groups, sizes);
    }
}
