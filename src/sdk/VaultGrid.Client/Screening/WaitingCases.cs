namespace VaultGrid.Client;

/// <summary>
/// A key's waiting cases, for one who asks several times a second. Those that keep waiting are remembered, and the grid lists only what was
/// asked after them. Every few seconds one page of them is read again, which also finds a case that was stored out of turn.
/// </summary>
internal sealed class WaitingCases(Func<ScreeningQuery, Task<Outcome<Page<ScreeningStatus>>>> list, TimeProvider time)
{
    private static readonly TimeSpan ReviewInterval = TimeSpan.FromSeconds(5);

    // In the order of their cursors.
    private List<ScreeningStatus> _backlog = [];
    private HashSet<string> _recentAtReview = [];
    private string? _reviewedThrough;
    private long _reviewed = time.GetTimestamp();

    public async Task<Outcome<List<ScreeningStatus>>> ListAsync()
    {
        var isDue = time.GetElapsedTime(_reviewed) >= ReviewInterval;
        if (isDue && _backlog.Count > 0 && await ReviewPageAsync().ConfigureAwait(false) is { } unreviewed)
            return unreviewed;

        var recent = new List<ScreeningStatus>();
        await foreach (
            var listed in Listing.PagesAsync(list, new ScreeningQuery { After = _backlog.LastOrDefault()?.Cursor }).ConfigureAwait(false)
        )
        {
            if (!listed.Is(out var page, out var refusal))
                return refusal;
            recent.AddRange(page.Items);
        }

        List<ScreeningStatus> all = [.. _backlog, .. recent];
        if (isDue)
        {
            _backlog.AddRange(recent.TakeWhile(status => status.Cursor is { } cursor && _recentAtReview.Contains(cursor)));
            _recentAtReview = [.. recent.Select(status => status.Cursor).OfType<string>()];
            _reviewed = time.GetTimestamp();
        }

        return all;
    }

    /// <summary>Drops the cases that have got their verdicts.</summary>
    public void Forget(HashSet<Hash256> answered) => _backlog.RemoveAll(status => answered.Contains(status.Id));

    private static bool IsUpTo(ScreeningStatus status, string? cursor) => string.CompareOrdinal(status.Cursor, cursor) <= 0;

    private async Task<Refusal?> ReviewPageAsync()
    {
        if (!(await list(new ScreeningQuery { After = _reviewedThrough }).ConfigureAwait(false)).Is(out var page, out var refusal))
            return refusal;
        var end = _backlog[^1].Cursor;
        var unread = _backlog.FindAll(status => page.Next is not null && !IsUpTo(status, page.Next));
        _backlog =
        [
            .. _backlog.Where(status => IsUpTo(status, _reviewedThrough)),
            .. page.Items.Where(status => status.Cursor is not null && IsUpTo(status, end)),
            .. unread,
        ];
        _reviewedThrough = unread.Count > 0 ? page.Next : null;
        return null;
    }
}
