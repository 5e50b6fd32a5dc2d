namespace VaultGrid.Grains.Approvals;

/// <summary>Keeps and reads the list of a key's latest changes.</summary>
internal sealed class FiledChangeList(IGrainFactory grains, RequestRecords records, TimeProvider time)
{
    /// <summary>Lists a change just before it is first stored: no crash then hides it, and nothing refused is listed.</summary>
    public Task AddAsync(Request request, CancellationToken cancellationToken) =>
        request is ChangePolicyRequest change
            ? grains.ChangesOf(change.Key).AddAsync(new FiledChange(change.Id, change.NextPolicy, change.Expires), cancellationToken)
            : Task.CompletedTask;

    /// <summary>Wakes the changes that this one may have overtaken. If that is lost, their reminders do it.</summary>
    public Task NoticeEndAsync(Request request) =>
        request is ChangePolicyRequest change
            ? grains.ChangesOf(change.Key).NoticeEndAsync(change.Id, CancellationToken.None)
            : Task.CompletedTask;

    /// <summary>A page of a key's latest changes, newest first.</summary>
    public async Task<HistoryPage> ListAsync(Hash256 key, HistoryQuery query, CancellationToken cancellationToken)
    {
        var filed = (await grains.ChangesOf(key).ListAsync(cancellationToken)).Changes.Select(change => change.Request).Reverse();
        var left = (query.After is null ? filed : filed.SkipWhile(id => id.ToString() != query.After).Skip(1)).ToList();
        var rows = ImmutableArray.CreateBuilder<RequestReport>();
        foreach (var id in left.Take(query.Limit))
        {
            if (await FindAsync(id, cancellationToken) is { } report && report.State == (query.State ?? report.State))
                rows.Add(report with { Request = default, Document = default });
        }

        return new HistoryPage(rows.ToImmutable(), left.Count > query.Limit ? left[query.Limit - 1].ToString() : null);
    }

    /// <summary>The listed requests that ask for this policy.</summary>
    public async Task<List<RequestReport>> BringingAsync(Hash256 key, Hash256 policy, CancellationToken cancellationToken)
    {
        var found = new List<RequestReport>();
        foreach (var one in (await grains.ChangesOf(key).ListAsync(cancellationToken)).Changes.Where(one => one.NextPolicy == policy))
        {
            if (await FindAsync(one.Request, cancellationToken) is { } report)
                found.Add(report);
        }

        return found;
    }

    private async Task<RequestReport?> FindAsync(RequestId id, CancellationToken cancellationToken) =>
        (await records.FindAsync(id, cancellationToken)).Report is { } report ? RequestDecisions.At(report, time.GetUtcNow()) : null;
}
