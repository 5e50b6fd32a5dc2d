using VaultGrid.Grains.Authorities;

namespace VaultGrid.Grains.Approvals;

/// <summary>Stores clients' signed comparisons with an open request.</summary>
internal sealed class RequestComparisons(IGrainFactory grains, AuthoritiesView authorities, TimeProvider time)
{
    // An order has one requester, or a few that repeat it.
    private const int MaxComparisons = 8;

    /// <summary>Approvers verify a comparison themselves. The check here only keeps a false one from taking a true one's place.</summary>
    public async Task<Answer<RequestReport>> AddAsync(StoredRequest stored, AddComparison command, CancellationToken cancellationToken)
    {
        if (!(await stored.SettleAsync()).Is(out var report, out var refusal))
            return refusal;
        var kept = report.Comparisons ?? [];
        if (await authorities.GetAsync(grains, fresh: true, cancellationToken) is not { } trusted)
            return new Refusal(RefusalCode.GridUnavailable, "the grid has no CAs yet to verify a comparison under");
        var now = time.GetUtcNow().NotBefore(trusted.HighestSignedTime);
        var verified = ComparisonStatement.Verify(report.Hash, command.Certificate.Span, command.Signature.Span, trusted, now);
        if (!verified.Is(out var client, out refusal))
            return refusal;
        if (report.State != RequestState.Open || kept.Any(one => PublicBytes.Equal(one.Certificate.Span, command.Certificate.Span)))
            return report;

        // A renewed certificate takes the old one's place, which may be revoked.
        kept = kept.RemoveAll(one => one.By == client.Uri);
        if (kept.Length >= MaxComparisons)
            return new Refusal(RefusalCode.StateConflict, $"a request keeps the comparisons of {MaxComparisons} clients at most");
        return await stored.SaveAsync(report with { Comparisons = kept.Add(new(client.Uri, command.Certificate, command.Signature)) });
    }
}
