using System.Collections.Concurrent;

namespace VaultGrid.Agent;

/// <summary>A listed key.</summary>
/// <param name="Listed">The grid's word for it.</param>
/// <param name="Opened">The key as it last opened; null if it never did.</param>
/// <param name="Failure">Why the last try to open it failed; null if it didn't.</param>
internal sealed record CachedKey(KeyDescription Listed, OpenedKey? Opened, Refusal? Failure);

/// <summary>Keeps handles for the keys that the grid lists, and opens only those that are new or changed. One caller at a time.</summary>
internal sealed class KeyCache(KeyDirectory directory, KeyNames names, KeyMemory memory, TimeProvider time)
{
    private const int OpenedAtOnce = 8;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    private readonly KeyOpener _opener = new(directory, names, memory);

    // Outlives a key's absence from the list: else the grid could hide it once, and then show an older version.
    private readonly ConcurrentDictionary<(KeyReference, Hash256? Birth), ulong> _newest = new();
    private Dictionary<KeyReference, CachedKey> _keys = [];

    public async Task<Outcome<IReadOnlyList<CachedKey>>> UpdateAsync(CancellationToken stopping)
    {
        if (!(await AskAsync(cancel => directory.ListAsync(null, cancel), stopping)).Is(out var all, out var refusal))
            return refusal;
        var listed = all.Where(names.IsWanted).DistinctBy(key => key.Reference).ToList();
        var updated = new CachedKey[listed.Count];
        var options = new ParallelOptions { MaxDegreeOfParallelism = OpenedAtOnce, CancellationToken = stopping };
        await Parallel.ForAsync(0, listed.Count, options, async (at, cancel) => updated[at] = await UpdateAsync(listed[at], cancel));

        if (Remember() is { } unsaved)
            return unsaved;

        // The home site's own keys are not gone because other sites alone have answered.
        if (directory.Sites.Standings is [var home, ..] && home.AvoidedUntil > time.GetUtcNow())
            updated = [.. updated, .. _keys.Values.Where(key => !listed.Exists(other => Displaces(other, key.Listed)))];
        _keys = updated.ToDictionary(key => key.Listed.Reference);
        return updated;
    }

    private static bool Displaces(KeyDescription now, KeyDescription before) =>
        now.Reference == before.Reference || now.Name == before.Name;

    private static ulong VersionOf(KeyDescription key) => key.Policy?.Number ?? key.Revision;

    private static bool IsUnchanged(KeyDescription before, KeyDescription now) =>
        before.Birth == now.Birth && VersionOf(before) == VersionOf(now) && before.Clusters.SequenceEqual(now.Clusters);

    // A pair is offered only once a restart would offer the same.
    private Refusal? Remember()
    {
        try
        {
            memory.Save();
            return null;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return new Refusal(RefusalCode.GridUnavailable, $"the agent can't keep its state: {fault.Message}");
        }
    }

    private async Task<CachedKey> UpdateAsync(KeyDescription listed, CancellationToken stopping)
    {
        var cached = await OpenIfChangedAsync(listed, stopping);
        if (cached.Opened is { } key)
            _ = await AskAsync(cancel => names.ConfirmAsync(key.Description, cancel), stopping);
        return cached;
    }

    private async Task<CachedKey> OpenIfChangedAsync(KeyDescription listed, CancellationToken stopping)
    {
        var before = _keys.GetValueOrDefault(listed.Reference);
        if (before is { Failure: null } && IsUnchanged(before.Listed, listed))
            return before;

        // A handle that was verified serves until a newer one is: enclaves go by the newest policy anyway.
        var held = before?.Opened?.Description.Birth == listed.Birth ? before?.Opened : null;
        if (!(await AskAsync(cancel => _opener.OpenAsync(listed.Reference, cancel), stopping)).Is(out var opened, out var refusal))
            return new CachedKey(listed, refusal.Code == RefusalCode.KeyUnknown ? null : held, refusal);
        var version = VersionOf(opened.Description);
        return version < _newest.AddOrUpdate((listed.Reference, opened.Description.Birth), version, (_, seen) => Math.Max(seen, version))
            ? new CachedKey(listed, held, new Refusal(RefusalCode.StateStale, "the grid shows an older version of it than before"))
            : new CachedKey(listed, opened, null);
    }

    // No answer of the grid, and no lack of one, may end the catalogue.
    private async Task<Outcome<T>> AskAsync<T>(Func<CancellationToken, Task<Outcome<T>>> ask, CancellationToken stopping)
        where T : notnull
    {
        using var timeout = new CancellationTokenSource(Timeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stopping, timeout.Token);
        try
        {
            return await ask(either.Token);
        }
        catch (Exception fault) when (!stopping.IsCancellationRequested)
        {
            return new Refusal(RefusalCode.GridUnavailable, $"the grid gave no usable answer in time ({fault.GetType().Name})");
        }
    }
}
