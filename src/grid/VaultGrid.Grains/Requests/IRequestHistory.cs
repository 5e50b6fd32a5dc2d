namespace VaultGrid.Grains.Approvals;

/// <summary>Requests, a row for each: a table of its own, because it only ever grows and is listed.</summary>
public interface IRequestHistory
{
    /// <summary>A request's record; <see cref="RequestRecord.None"/> where there is none.</summary>
    ValueTask<RequestRecord> FindAsync(RequestId request, CancellationToken cancellationToken);

    /// <summary>Puts a record in the place of the one that it was made of, and counts its signature.</summary>
    /// <returns>The record, once it is on the disk; null where another one has taken that place, and nothing was written.</returns>
    Task<RequestRecord?> SaveAsync(RequestRecord record);

    /// <summary>A page, newest first; <c>page.invalid</c> where the mark or the limit is none.</summary>
    Task<Outcome<HistoryPage>> ListAsync(HistoryQuery query, CancellationToken cancellationToken);

    /// <summary>A cluster's open requests that expire before a moment, the oldest first.</summary>
    Task<IReadOnlyList<RequestId>> ListOpenAsync(
        ClusterId cluster,
        DateTimeOffset expiringBefore,
        int limit,
        CancellationToken cancellationToken
    );

    /// <summary>The oldest requests, as far as they expired before a moment; none where the oldest of all haven't.</summary>
    Task<IReadOnlyList<RequestId>> ListExpiredAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken);

    /// <summary>Removes a request's row. What a key signed stays counted.</summary>
    Task RemoveAsync(RequestId request, CancellationToken cancellationToken);

    /// <summary>How many signing requests were carried out with a key.</summary>
    Task<long> CountSignaturesAsync(ClusterId cluster, Hash256 key, CancellationToken cancellationToken);
}
