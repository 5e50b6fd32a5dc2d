using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Relay;

/// <summary>
/// A request in plain words. All of it is worked out here from bytes that its hash covers, so that silos and relays further in can't put
/// words to another request's hash.
/// </summary>
/// <param name="Hash">What an approval signs.</param>
/// <param name="Action">What it asks for.</param>
/// <param name="Purpose">The requester's words.</param>
/// <param name="Lines">What it does.</param>
/// <param name="Policy">The key's policy that it names, while that is in force.</param>
internal sealed record RequestReading(
    Hash256 Hash,
    string Action,
    string Purpose,
    IReadOnlyList<SummaryLine> Lines,
    ReadOnlyMemory<byte>? Policy
)
{
    public static async Task<Outcome<RequestReading>> AskAsync(IVaultGrid grid, RequestId id, CancellationToken cancellationToken)
    {
        var filed = await grid.GetRequestAsync(id, cancellationToken);
        if (!filed.Then(status => RequestDocument.ParseAsked((status.Request ?? default).Span)).Is(out var document, out var refusal))
            return refusal;

        var request = document.Request;
        var said = await PolicyAsync(grid, request, cancellationToken);
        var policy = KeyPolicy.Parse(said.Span).Is(out var parsed, out _) && parsed.Hash() == request.Policy ? parsed : null;
        var lines = RequestSummary.Of(request, filed.Value.Document?.ToArray(), KnownNames.Of(policy)).Is(out var summary, out refusal)
            ? summary
            : [new(SummaryLine.WarningLabel, refusal.Detail)];

        // A batch's item and a replacement count under the approvals of another request, which these lines don't show.
        var shown = Hash256.Sha256(document.Utf8.Span);
        if (shown != document.Hash)
            lines = lines.Add(
                new(SummaryLine.WarningLabel, "this is signed under the approvals of another request: read and approve that one")
            );
        return new RequestReading(shown, request.Action, request.Purpose, lines, policy is null ? default(ReadOnlyMemory<byte>?) : said);
    }

    private static async Task<ReadOnlyMemory<byte>> PolicyAsync(IVaultGrid grid, Request request, CancellationToken cancellationToken)
    {
        if (((request as SignRequest)?.Key ?? (request as ChangePolicyRequest)?.Key) is not { } key)
            return default;
        foreach (var cluster in request.Clusters?.All ?? [request.Cluster])
        {
            var nodes = (await grid.GetClusterAsync(cluster, cancellationToken)).Is(out var status, out _) ? status.Nodes : [];
            if (
                nodes.SelectMany(node => node.Keys).FirstOrDefault(held => held.Key == key) is { } named
                && (await grid.GetKeyAsync(cluster, named.KeyId, cancellationToken)).Is(out var found, out _)
            )
                return found.PolicyDocument;
        }

        return (await grid.SharedKeys.GetAsync(key, cancellationToken)).Is(out var shared, out _) ? shared.PolicyDocument : default;
    }
}
