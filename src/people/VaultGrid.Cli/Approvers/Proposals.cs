using System.Text.Json.Nodes;
using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Approvers;

/// <summary>Files what an administrator asks of the quorum. That signs nothing: they read and approve it like the others.</summary>
internal static class Proposals
{
    /// <summary>Files a key's next policy, which the grid enacts once it is approved. The answer has the <c>requestId</c>.</summary>
    public static async Task<JsonNode> ChangePolicyAsync(Invocation run, NamedKey key, KeyPolicy next, string purpose, RequestId? id = null)
    {
        var terms = await RequestOptions.DefaultTermsAsync(run, purpose);
        terms = terms with { Id = id ?? terms.Id };
        var request = RequestDocument.Of(terms.ChangePolicy(key.Cluster, KeyTerms.Of(key), next));
        var submission = new RequestSubmission(request.Utf8, next.ToUtf8()) { ExecuteWhenApproved = true };
        _ = await run.Grid.SubmitAsync(submission, run.Cancellation).OrEnd();
        return new JsonObject { ["requestId"] = terms.Id.ToString(), ["hash"] = request.Hash.ToString() };
    }
}
