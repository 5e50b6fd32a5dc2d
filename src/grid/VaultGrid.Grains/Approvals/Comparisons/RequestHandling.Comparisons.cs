namespace VaultGrid.Grains.Approvals;

internal sealed partial class RequestHandling
{
    // An order has one requester, or a few that repeat it.
    private const int MaxComparisons = 8;

    /// <summary>Approvers verify a comparison themselves. The check here only keeps a false one from taking a true one's place.</summary>
    public async Task<Answer<RequestReport>> AddComparisonAsync(AddComparison command, CancellationToken cancellationToken)
    {
        if (Report is null)
            return Unknown;
        var report = await SettledAsync();
        var stored = report.Comparisons ?? [];
        if (await desk.SharedKeys.Authorities.GetAsync(desk.Grains, fresh: true, cancellationToken) is not { } trusted)
            return new Refusal(RefusalCode.GridUnavailable, "the grid has no CAs yet to verify a comparison under");
        var now = Now.NotBefore(trusted.HighestSignedTime);
        var verified = ComparisonStatement.Verify(report.Hash, command.Certificate.Span, command.Signature.Span, trusted, now);
        if (!verified.Is(out var client, out var refusal))
            return refusal;
        if (report.State != RequestState.Open || stored.Any(one => PublicBytes.Equal(one.Certificate.Span, command.Certificate.Span)))
            return report;

        // A renewed certificate takes the old one's place, which may be revoked.
        stored = stored.RemoveAll(one => one.By == client.Uri);
        if (stored.Length >= MaxComparisons)
            return new Refusal(RefusalCode.StateConflict, $"a request keeps the comparisons of {MaxComparisons} clients at most");
        await PersistAsync(report = report with { Comparisons = stored.Add(new(client.Uri, command.Certificate, command.Signature)) });
        return report;
    }
}
