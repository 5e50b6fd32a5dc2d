namespace VaultGrid.Agent;

/// <summary>
/// The keys that the client may use, opened and verified. They are listed again in the background; while the grid is down, the last list
/// stays. Safe from any thread.
/// </summary>
public sealed class KeyCatalogue : IAsyncDisposable
{
    // Callers that ask for unknown keys can't make the agent list more often than this.
    private static readonly TimeSpan ShortestPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan AfterFailure = TimeSpan.FromSeconds(2);

    private readonly KeyNames _names;
    private readonly KeyCache _cache;
    private readonly KeyListBuilder _builder;
    private readonly Action<string> _log;
    private readonly CancellationTokenSource _stopping = new();
    private readonly Task _running;
    private volatile Round _begun = new();
    private volatile Round _next = new();
    private volatile KeyList? _list;
    private volatile IReadOnlyList<CachedKey>? _cached;
    private RefusalCode? _outage;

    internal KeyCatalogue(KeyDirectory directory, KeyMemory memory, AgentSettings settings, TimeProvider time, Action<string> log)
    {
        _names = new KeyNames(settings.Offers, directory.Verifier) { Sites = directory.Sites };
        _cache = new KeyCache(directory, _names, memory, time);
        _builder = new KeyListBuilder(_names, new CertificateFolder(settings.CertificatesDirectory), log);
        _log = log;
        _running = Task.Run(() => RunAsync(settings.RefreshEvery, time, _stopping.Token));
    }

    /// <summary>The last list, at once. Before there is one it waits for the listing under way, and passes its refusal on.</summary>
    public async Task<Outcome<KeyList>> ListAsync(CancellationToken cancellationToken) =>
        _list is { } list ? list : await _begun.Result.Task.WaitAsync(cancellationToken);

    /// <summary>A list that the grid was asked for after this call began. Concurrent calls share one listing.</summary>
    public Task<Outcome<KeyList>> RefreshAsync(CancellationToken cancellationToken)
    {
        var next = _next;
        next.Wanted.TrySetResult();
        return next.Result.Task.WaitAsync(cancellationToken);
    }

    /// <summary>A pair as the last list has it; as it was if that doesn't have it.</summary>
    public AgentKey Current(AgentKey key) => _list?.WithId(key.Id) ?? key;

    /// <summary>Finds a pair by its name, or by a <see cref="KeyReference"/> with or without a place. A miss lists again first.</summary>
    /// <returns>The pair; <c>key.unknown</c>, or the reason why the key or the grid can't be read.</returns>
    public async Task<Outcome<AgentKey>> FindAsync(string name, CancellationToken cancellationToken)
    {
        if (_list?.Named(name) is { } known)
            return known;
        if (!KeyPlace.Split(name).Is(out var asked, out var refusal))
            return refusal;
        if (!(await FindAnyAsync(asked.Key, asked.Place, cancellationToken)).Is(out var key, out refusal))
            return refusal;
        var wanted = asked.Place ?? key.Meant;
        return key.Place == wanted ? key : KeyList.Gone(name, wanted, key.Description);
    }

    /// <summary>The same by an id, which may be that of a path that only another agent lists.</summary>
    public async Task<Outcome<AgentKey>> FindAsync(Guid id, CancellationToken cancellationToken)
    {
        bool Has(AgentKey key) =>
            KeyIds.PlaceWith(id, key.Description) is { } place && (place == key.Place || (place.Master == 0 && !key.IsChosen));
        var found = await FindAsync(
            id.ToString(),
            list => (list.WithId(id) ?? list.All.FirstOrDefault(Has)) is { } key ? [key] : [],
            listed => KeyIds.PlaceWith(id, listed) is not null,
            cancellationToken
        );
        return found.Is(out var near, out _) && near.Id != id
            ? await KeyOpener.AtAsync(near, KeyIds.PlaceWith(id, near.Description)!, cancellationToken)
            : found;
    }

    /// <summary>Finds a key by its label or reference, for callers that choose the path.</summary>
    /// <returns>Its pair at the place, or without one the pair that it means; any other where it has no such pair.</returns>
    internal Task<Outcome<AgentKey>> FindAnyAsync(string labelOrReference, KeyPlace? place, CancellationToken cancellationToken)
    {
        var reference = KeyReference.Parse(labelOrReference).Is(out var parsed, out _) ? parsed : null;
        bool IsMeant(KeyDescription key) => reference is not null && _names.Means(reference, key);
        bool Fits(KeyDescription listed) =>
            _names.IsOfferedAs(labelOrReference, listed) || (reference is not null && _names.Fits(reference, listed));
        List<AgentKey> Search(KeyList list)
        {
            List<AgentKey> Where(Func<AgentKey, bool> fits) =>
                [
                    .. list
                        .All.Where(fits)
                        .OrderBy(key => key.Place != (place ?? key.Meant))
                        .DistinctBy(key => KeyIds.IdentityOf(key.Description)),
                ];
            if (Where(key => key.Label == labelOrReference) is [_] labelled)
                return labelled;
            return Where(key => key.Description.Name == labelOrReference) is [_, _, ..] namesakes
                ? namesakes
                : Where(key => IsMeant(key.Description));
        }

        return FindAsync(reference?.ToString() ?? "of that name", Search, Fits, cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stopping.Dispose();
    }

    private async Task<Outcome<AgentKey>> FindAsync(
        string asked,
        Func<KeyList, List<AgentKey>> search,
        Func<KeyDescription, bool> isMeant,
        CancellationToken cancellationToken
    )
    {
        if ((await ListAsync(cancellationToken)).Is(out var list, out _) && search(list) is [var known])
            return known;
        if (!(await RefreshAsync(cancellationToken)).Is(out list, out var refusal))
            return refusal;
        return search(list) switch
        {
            [var key] => key,
            [] => _cached?.FirstOrDefault(key => key.Failure is not null && isMeant(key.Listed))?.Failure
                ?? new Refusal(RefusalCode.KeyUnknown, $"the agent offers no key {asked}"),
            var several => new Refusal(
                RefusalCode.InputMalformed,
                $"several keys are named '{asked}': give one of {string.Join(", ", several.Select(key => key.Name))}"
            )
            {
                Reason = ReasonKind.AmbiguousKeyName,
            },
        };
    }

    private async Task RunAsync(TimeSpan every, TimeProvider time, CancellationToken stopping)
    {
        try
        {
            while (true)
            {
                var outcome = await ListOnceAsync(stopping);
                _begun.Result.SetResult(outcome);
                await Task.Delay(ShortestPause, time, stopping);
                var isIncomplete = outcome.Refusal is not null || _cached!.Any(key => key.Failure?.Code.IsRetriable() == true);
                var pause = isIncomplete && AfterFailure < every ? AfterFailure : every;
                await _next.Wanted.Task.WaitAsync(pause, time, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                stopping.ThrowIfCancellationRequested();
                (_begun, _next) = (_next, new Round());
            }
        }
        finally
        {
            var stopped = new Refusal(RefusalCode.GridUnavailable, "the agent is stopping");
            _begun.Result.TrySetResult(stopped);
            _next.Result.TrySetResult(stopped);
        }
    }

    private async Task<Outcome<KeyList>> ListOnceAsync(CancellationToken stopping)
    {
        if ((await _cache.UpdateAsync(stopping)).Is(out var cached, out var refusal))
            _cached = cached;
        if (refusal?.Code != _outage)
            _log(refusal is null ? "the grid lists keys again" : $"warning: can't list keys, and will keep trying: {refusal}");
        _outage = refusal?.Code;
        if (_cached is null)
            return refusal!;

        // Certificates may change while the grid is down.
        var (before, list) = (_list, _builder.Build(_cached));
        _list = list;
        _builder.LogChanges(before, list);
        return refusal is null ? list : refusal;
    }

    /// <summary>One listing, and the wish that it begin early.</summary>
    private sealed class Round
    {
        public TaskCompletionSource Wanted { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource<Outcome<KeyList>> Result { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
