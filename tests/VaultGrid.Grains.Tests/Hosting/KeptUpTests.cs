using VaultGrid.LocalGrid;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.Tests.Hosting;

/// <summary>A development grid that stays up.</summary>
public sealed class KeptUpTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Revocation_lists_that_run_out_while_the_silo_is_away_are_renewed_when_it_is_back()
    {
        var time = new HurriedTime();
        await using var grid = await LocalVaultGrid.BringUpAsync(new LocalGridOptions { Nodes = 1 }, null, time, Cancellation);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var up = grid.KeepUpAsync(stop.Token);
        await grid.Silo.KillAsync();
        time.Shift = TimeSpan.FromDays(4);

        // Lists live for seven days.
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (!up.IsCompleted && await LastsUntilAsync(grid) < DateTimeOffset.UtcNow.AddDays(8))
            await Task.Delay(100, deadline.Token);
        Assert.False(up.IsCompleted, up.Exception?.InnerException?.Message);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => up);
    }

    private static async Task<DateTimeOffset> LastsUntilAsync(LocalVaultGrid grid) =>
        (await grid.Client.GetAuthoritiesAsync(Cancellation)).Is(out var file, out _)
            ? AuthorityBundle.ParsePem(file.Pem).Value.Lists.Max(list => RevocationList.Parse(list.Span).Value.NextUpdate)
            : DateTimeOffset.MinValue;

    /// <summary>The machine's clock, shifted; whoever would wait for minutes waits for a moment.</summary>
    private sealed class HurriedTime : TimeProvider
    {
        private static readonly TimeSpan Long = TimeSpan.FromMinutes(5);

        public TimeSpan Shift { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Shift;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(callback, state, dueTime > Long ? TimeSpan.FromMilliseconds(200) : dueTime, period);
    }
}
