using VaultGrid.Engine.Tests.Hosting;

namespace VaultGrid.Engine.Tests.Turns;

public sealed class OverloadTests
{
    private const int Limit = 10;

    [Fact]
    public async Task More_calls_than_may_wait_are_refused_at_once_and_the_others_are_served()
    {
        await using var silo = await TestSilo.StartAsync(options => options.MaxQueuedCalls = Limit);
        var grain = silo.Grains.GetGrain<ITurnGrain>("busy");
        var first = grain.Pass("busy", TestContext.Current.CancellationToken);
        await silo.Stage.Until("in:busy");
        var notes = Enumerable.Range(0, 4 * Limit).Select(i => grain.Note($"note {i}").AsTask()).ToArray();

        // The first call still runs: whatever is answered was refused.
        var refused = 0;
        await foreach (var tooMany in Task.WhenEach(notes))
        {
            await Assert.ThrowsAsync<LimitExceededException>(() => tooMany);
            if (++refused == 3 * Limit)
                break;
        }

        silo.Stage.Reach("go:busy");
        await first;
        Assert.Equal(Enumerable.Range(1, Limit), (await Task.WhenAll(notes.Where(note => !note.IsFaulted))).Order());
    }
}
