using System.Text;
using VaultGrid.Client;
using VaultGrid.Model.Json;

namespace VaultGrid.Silo.Webhooks;

/// <summary>
/// Adds to a request's event what a message to its approvers needs. Made at delivery, so that filing pays nothing for it.
/// </summary>
internal static class RequestNotices
{
    /// <param name="news">The event.</param>
    /// <param name="grid">The grid as the webhook's owner sees it.</param>
    /// <param name="console">The console's address, if it is known.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    /// <returns>The event, with a notice if it takes one. Refused only where asking again may help.</returns>
    public static async Task<Outcome<GridEvent>> AddAsync(
        GridEvent news,
        IVaultGrid grid,
        Uri? console,
        CancellationToken cancellationToken
    )
    {
        if (news.Data.Request is not { } status || news.Type == EventTypes.RequestExecuted)
            return news;
        if (!(await grid.GetRequestAsync(status.RequestId, cancellationToken)).Is(out var filed, out var refusal))
            return refusal.Code.IsRetriable() ? refusal : news;

        // Nobody approves a batch's item, a replacement or a client's own call.
        if (!RequestDocument.Parse((filed.Request ?? default).Span).Is(out var asked, out _))
            return news;

        var (request, document) = (asked.Request, filed.Document ?? default);
        var context = await ReadingContext.AskAsync(grid, request, cancellationToken);
        var policy = context.JudgeOf(request);
        var progress = policy is null
            ? null
            : RequestBrief.ProgressOf(request, document.Span, policy, filed with { Approvers = status.Approvers });

        // Nobody is called for a stricter permit while the total may have room.
        if (progress is not null && (status.State != "open" || progress is { Missing: 0, Hindrance: null }))
            progress = progress with { Waiting = [], Missing = 0 };
        var notice = new RequestNotice
        {
            UnverifiedSummary = Seen(RequestHeadline.Of(request, document.Span, context.PolicyOf(request))),
            Purpose = Seen(request.Purpose),
            Expires = request.Expires,
            Approved = progress?.Approved.Select(AdminOf).ToList(),
            WaitsFor = progress?.Waiting.Select(AdminOf).ToList(),
            Missing = progress?.Missing,
            Link = console is null ? null : LinkTo(console, request.Id),
        };
        return news with { Data = news.Data with { Notice = notice } };
    }

    // An address without a path can only mean that host's console.
    private static string LinkTo(Uri console, RequestId request) =>
        new Uri(console, $"{(console.AbsolutePath == "/" ? "/console" : "")}#/request/{request}").AbsoluteUri;

    private static NoticeAdmin AdminOf(NamedAdmin admin) => new(admin.Identity, Seen(admin.Label));

    // A request may be filed with characters that enclaves and approvers' tools refuse later.
    private static string Seen(string text) =>
        PlainText.IsSeen(text)
            ? text
            : string.Concat(text.EnumerateRunes().Select(rune => PlainText.IsSeen(rune.ToString()) ? rune : Rune.ReplacementChar));
}
