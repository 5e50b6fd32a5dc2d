using VaultGrid.Client;

namespace VaultGrid.Cli.Requests;

/// <summary>What open requests ask and whom they wait for, for lists and statuses. The grid is asked once for each policy.</summary>
internal sealed class OpenRequestText(Invocation run)
{
    private readonly Dictionary<Hash256, ReadingContext> _contexts = [];

    /// <summary>Null for a request that is closed, or that the caller can't read.</summary>
    public async Task<(string Headline, ApprovalProgress? Progress)?> OfAsync(RequestStatus status)
    {
        if (status.State != "open")
            return null;

        // Listings leave the bytes out.
        if (status.Request is null && (await run.Grid.GetRequestAsync(status.RequestId, run.Cancellation)).Is(out var whole, out _))
            status = whole;
        if (!RequestDocument.Parse((status.Request ?? default).Span).Is(out var parsed, out _) || parsed.Hash != status.Hash)
            return null;
        var (request, document) = (parsed.Request, status.Document ?? default);
        var named = RequestHeadline.KeyPolicyOf(request);
        if (!_contexts.TryGetValue(named, out var context))
            _contexts[named] = context = await ReadingContext.AskAsync(run.Grid, request, run.Cancellation);
        var brief = RequestBrief.Of(request, document.ToArray(), context with { Status = status }, lines: []);
        return (brief.Headline, brief.Approvals);
    }
}
