using VaultGrid.Ceremony.Authorities;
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
        await using var grid = await LocalVaultGrid.BringUpAsync(new LocalGridOptions { Nodes = 1 }, null, new HurriedTime(), Cancellation);
        var expiring = WriteListsOfOneDay(grid.Ceremony);
        await grid.Silo.KillAsync();
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var up = grid.KeepUpAsync(stop.Token);

        await Wait.UntilAsync(
            "a newer list",
            async () => up.IsCompleted || await NewestListAsync(grid) > expiring,
            TimeSpan.FromMinutes(1),
            TimeSpan.FromMilliseconds(100)
        );
        Assert.False(up.IsCompleted, up.Exception?.InnerException?.Message);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => up);
    }

    // Moving the clock wouldn't do: enclaves refuse lists that are dated ahead of theirs.
    private static ulong WriteListsOfOneDay(LocalCeremony ceremony)
    {
        var terms = new AuthorityOptions { ListLifetime = TimeSpan.FromDays(1) };
        using var passphrase = SavedText.Secret(File.ReadAllBytes(ceremony.PassphraseFile))!;
        ulong number;
        using (var authorities = GridAuthorities.Open(Path.Combine(ceremony.Directory, "ca"), terms, TimeProvider.System).Value)
            number = authorities.RefreshLists(passphrase).Value.Max(list => list.Number);

        // The ceremony reads its CAs again when it issues something.
        ceremony.Operator(7).Dispose();
        return number;
    }

    private static async Task<ulong> NewestListAsync(LocalVaultGrid grid) =>
        (await grid.Client.GetAuthoritiesAsync(Cancellation)).Is(out var file, out _)
            ? AuthorityBundle.ParsePem(file.Pem).Value.Lists.Max(list => RevocationList.Parse(list.Span).Value.Number)
            : 0;

    /// <summary>The machine's clock, but whoever would wait for minutes waits for a moment.</summary>
    private sealed class HurriedTime : TimeProvider
    {
        private static readonly TimeSpan Long = TimeSpan.FromMinutes(5);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(callback, state, dueTime > Long ? TimeSpan.FromMilliseconds(200) : dueTime, period);
    }
}
