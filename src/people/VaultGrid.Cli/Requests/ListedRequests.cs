using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Requests;

/// <summary>
/// Statuses within the JSON of a command that is about something else, such as a listing. A signature that fails the verifier is left
/// out, with the reason, so that one bad answer doesn't hide the other requests.
/// </summary>
internal static class ListedRequests
{
    /// <summary>The items of a page. Without <c>--json</c> no signature is shown, so none is verified.</summary>
    public static async Task<JsonArray> JsonAsync(Invocation run, IEnumerable<RequestStatus> page)
    {
        // A cluster that doesn't answer is waited for once, not for each of its requests.
        var (items, silent) = (new JsonArray(), new Dictionary<ClusterId, Refusal>());
        foreach (var status in page)
        {
            items.Add(await JsonAsync(run, status, async () =>
                {
                    var verified = silent.TryGetValue(status.Cluster, out var earlier) ? earlier : await VerifyAsync(run, status);
                    if (verified.Refusal is { } refusal && refusal.Code.IsRetriable())
                        silent[status.Cluster] = refusal;
                    return verified;
                }));
        }

        return items;
    }

    /// <summary>One status. Its signature is compared with the user's own copy of the request, or without one with the grid's.</summary>
    public static Task<JsonNode> JsonAsync(Invocation run, RequestStatus status, RequestFile? own) =>
        JsonAsync(run, status, () => own is null ? VerifyAsync(run, status) : RequestResult.VerifyAsync(run, own, status));

    /// <summary>Warns that a signature is left out, and says so in the JSON of its status.</summary>
    public static void LeaveOut(Invocation run, RequestStatus status, JsonNode json, Refusal why)
    {
        run.Screen.Progress($"warning: the signature of request {status.RequestId} is left out: {why.Detail}");
        json[SignatureText.UnverifiedMember] = $"the signature is left out: {why.Detail}";
    }

    private static async Task<JsonNode> JsonAsync(Invocation run, RequestStatus status, Func<Task<Outcome<VerifiedSignature>>> verify)
    {
        if (!run.Screen.Json || !SignatureVerifier.HasSignature(status))
            return StatusText.Json(status, null);

        var json = StatusText.Json(status, (await verify()).Is(out var signed, out var refusal) ? signed : null);
        if (refusal is not null)
            LeaveOut(run, status, json, refusal);
        else if (signed!.Unverified is { } what)
            json[SignatureText.UnverifiedMember] = what;
        return json;
    }

    // Listings leave out the request's bytes.
    private static async Task<Outcome<VerifiedSignature>> VerifyAsync(Invocation run, RequestStatus status)
    {
        var filed = status.Request is { IsEmpty: false } ? status : await run.Grid.GetRequestAsync(status.RequestId, run.Cancellation);
        if (!filed.Is(out var whole, out var refusal))
            return refusal;
        var listed = status with { Request = whole.Request, Document = whole.Document };
        return await run.Signatures.VerifyFiledAsync(status.RequestId, null, listed, run.Cancellation);
    }
}
