using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.WebConsole;

/// <summary>
/// A request in plain words. All of it is worked out here from bytes that its hash covers, so that silos and relays further in can't put
/// words to another request's hash. What only they can tell is marked as their word. The members are those of <see cref="RequestBrief"/>,
/// with the hash that an approval signs, the requester's purpose, the expiry, and the policy that the request names while that is in force.
/// <c>IsRead</c> is false where the request's document is missing, is another one, or is needed and can't be read here.
/// <c>MaxFees</c> sums up the facts about fees.
/// </summary>
internal sealed record RequestReading(
    Hash256 Hash,
    string Action,
    string Purpose,
    DateTimeOffset Expires,
    bool IsRead,
    ReadOnlyMemory<byte>? Policy,
    string Headline,
    IReadOnlyList<SummaryLine> Facts,
    IReadOnlyList<Difference> Changes,
    IReadOnlyList<string> Warnings,
    IReadOnlyList<SummaryLine> Details,
    ApprovalProgress? Approvals,
    IReadOnlyList<MaxFee> MaxFees
)
{
    /// <summary>In the approver: the clients whose comparisons with their orders it has verified.</summary>
    public IReadOnlyList<string>? ComparedBy { get; init; }

    /// <summary>In the approver: the hash of the key that is asked to sign.</summary>
    public string? SigningKey { get; init; }

    /// <summary>In the approver: the hash of the key whose freeze it lifts.</summary>
    public Hash256? LiftedKey { get; init; }

    /// <summary>The permits by which approvals can have it signed, as the rules spell them.</summary>
    public IReadOnlyList<string> Permits { get; init; } = [];

    /// <summary>In the approver: true where it would sign an approval of this reading.</summary>
    public bool IsApprovable { get; init; }

    public static async Task<Outcome<RequestReading>> AskAsync(IVaultGrid grid, RequestId id, CancellationToken cancellationToken)
    {
        var filed = await grid.GetRequestAsync(id, cancellationToken);
        if (!filed.Then(status => RequestDocument.ParseAsked((status.Request ?? default).Span)).Is(out var asked, out var refusal))
            return refusal;

        var (request, document) = (asked.Request, filed.Value.Document?.ToArray());
        var context = await ReadingContext.AskAsync(grid, request, cancellationToken) with { Status = filed.Value };

        // An account's history is long, and matters only to those who still decide.
        if (filed.Value.State == "open")
        {
            context = await context.WithWalletAsync(grid, request, cancellationToken);
            context = await context.WithRevocationsAsync(grid, cancellationToken);
        }

        var lines = RequestSummary.Of(request, document, context.NamesFor(request)).Is(out var summary, out refusal)
            ? summary
            : [new(SummaryLine.WarningLabel, refusal.Detail)];

        // A batch's item and a replacement count under the approvals of another request, which these lines don't show.
        if (Hash256.Sha256(asked.Utf8.Span) != asked.Hash)
            lines = lines.Add(
                new(SummaryLine.WarningLabel, "this is signed under the approvals of another request: read and approve that one")
            );
        return Of(asked, document, context, lines, isRead: refusal is null);
    }

    /// <summary>Arranges lines that were read from a request and its document.</summary>
    public static RequestReading Of(
        RequestDocument asked,
        byte[]? document,
        ReadingContext context,
        IReadOnlyList<SummaryLine> lines,
        bool isRead
    )
    {
        var request = asked.Request;
        var brief = RequestBrief.Of(request, document, context, lines);
        return new RequestReading(
            Hash256.Sha256(asked.Utf8.Span),
            request.Action,
            request.Purpose,
            request.Expires,
            isRead,
            context.PolicyOf(request) is { } policy ? policy.ToUtf8() : default(ReadOnlyMemory<byte>?),
            brief.Headline,
            brief.Facts,
            brief.Changes,
            brief.Warnings,
            brief.Details,
            brief.Approvals,
            request is SignRequest sign ? MaxFee.Of(sign, document) : []
        )
        {
            Permits = context.JudgeOf(request) is { } judge
                ?
                [
                    .. ApprovalProgress
                        .PermitsOf(request, document, judge, context.Status?.Changed ?? default)
                        .Select(permit => $"{permit}"),
                ]
                : [],
        };
    }
}
