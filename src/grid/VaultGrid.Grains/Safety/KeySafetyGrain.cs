using Microsoft.Extensions.Options;
using Orleans.Concurrency;
using VaultGrid.Grains.Events;
using VaultGrid.Grains.SharedKeys;
using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.Safety;

/// <summary>Has all keys surveyed, one survey at a time, and tells the feed what has changed. Callers who wait share the next.</summary>
[Reentrant]
internal sealed class KeySafetyGrain(
    [Kept("key-safety")] Kept<KeySafetyState> kept,
    SharedKeyDesk desk,
    DealtKeys dealt,
    IEventStore events,
    IOptions<GridGrainOptions> options
) : Grain, IKeySafetyGrain
{
    private const int EventsAtOnce = 64;

    // Nothing else ends the alarm for a key that is meant to stay gone.
    private static readonly TimeSpan BackedUpKnownFor = TimeSpan.FromDays(30);

    private Task _surveying = Task.CompletedTask;
    private (KeySafetyReport Report, long Begun, bool IsFresh)? _last;

    public async Task<Answer<KeySafetyReport>> ListAsync(bool fresh, CancellationToken cancellationToken)
    {
        var asked = desk.Time.GetTimestamp();
        while (_last is not { } last || !(fresh ? last.IsFresh && last.Begun >= asked : IsRecent(last.Begun)))
        {
            if (_surveying.IsCompleted)
                _surveying = SurveyAsync(fresh);
            await _surveying.WaitAsync(cancellationToken);
        }

        return _last.Value.Report;

        bool IsRecent(long begun) => desk.Time.GetElapsedTime(begun, asked) < options.Value.SafetyEvery;
    }

    public Task NoteBackedUpAsync(KeyDesignation key, CancellationToken cancellationToken)
    {
        var noted = new BackedUpKey(key, desk.Time.GetUtcNow());
        return kept.WriteAsync(
            state => state with { BackedUp = [.. state.BackedUp.Where(known => known.Key.Key != key.Key), noted] },
            cancellationToken
        );
    }

    // This regular look is also what brings freezes to the holders that were away.
    private async Task<ImmutableArray<KeySafety>> WithFreezesAsync(ImmutableArray<KeySafety> keys)
    {
        var spread = await GrainFactory.GetGrain<IFreezesGrain>(IGridGrain.Key).SpreadAsync(key: null, CancellationToken.None);
        var freezes = spread.Value!.All.Where(report => report.Mark().Payee is null).ToLookup(freeze => freeze.Key);
        return [.. keys.Select(key => freezes.Contains(key.Key) ? key with { Freezes = new([.. freezes[key.Key]]) } : key)];
    }

    // No caller's cancellation may end it for the others.
    private async Task SurveyAsync(bool isFresh)
    {
        var (begun, now) = (desk.Time.GetTimestamp(), desk.Time.GetUtcNow());
        var inventory = await GridInventory.TakeAsync(GrainFactory, desk.Authorities, isFresh, CancellationToken.None);
        bool IsSettled(BackedUpKey noted) => inventory.Has(noted.Key.Key) || now - noted.Time > BackedUpKnownFor;
        var found = await new SafetySurvey(GrainFactory, desk, dealt, inventory, isFresh).TakeAsync(
            kept.State.BackedUp.RemoveAll(IsSettled).Select(noted => noted.Key),
            CancellationToken.None
        );

        found = await WithFreezesAsync(found);

        // Enclaves have a new shared key a moment before the catalogue does, so a key that begins as missing must be seen twice.
        var seen = kept.State.Announced.Concat(_last?.Report.Keys ?? []).Select(key => key.Key).ToHashSet();
        var due = found.RemoveAll(key => key.State == KeySafety.Missing && !seen.Contains(key.Key));

        // Events come before the record: a crash between them repeats some, and loses none.
        var news = SafetyEvents.Between(kept.State.Announced, due, now);
        foreach (var some in news.Chunk(EventsAtOnce))
            await Task.WhenAll(some.Select(events.AppendAsync));
        await kept.WriteAsync(
            state =>
                news.Count == 0 && !state.BackedUp.Any(IsSettled)
                    ? state
                    : new KeySafetyState { Announced = due, BackedUp = state.BackedUp.RemoveAll(IsSettled) },
            CancellationToken.None
        );
        _last = (new KeySafetyReport(found), begun, isFresh);
    }
}

/// <summary>What a <see cref="KeySafetyGrain"/> remembers.</summary>
[GenerateSerializer, Alias("vg.safety.state.v1")]
internal sealed record KeySafetyState
{
    /// <summary>Each key as the feed has it.</summary>
    [Id(0)]
    public ImmutableArray<KeySafety> Announced { get; init; } = [];

    /// <summary>The keys whose backups were opened, until the catalogue has them.</summary>
    [Id(1)]
    public ImmutableArray<BackedUpKey> BackedUp { get; init; } = [];
}

/// <summary>A key, and when a backup of it was last opened.</summary>
[GenerateSerializer, Immutable, Alias("vg.safety.backed-up.v1")]
internal sealed record BackedUpKey([property: Id(0)] KeyDesignation Key, [property: Id(1)] DateTimeOffset Time);
