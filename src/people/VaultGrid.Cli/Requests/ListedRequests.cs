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
        var items = new JsonArray();
        foreach (var status in page)
            items.Add(await JsonAsync(run, status, null));
        return items;
    }

    /// <summary>One status. Its signature is compared with the user's own copy of the request, or without one with the grid's.</summary>
    public static async Task<JsonNode> JsonAsync(Invocation run, RequestStatus status, RequestFile? own)
    {
        if (!run.Screen.Json || !SignatureVerifier.HasSignature(status))
            return StatusText.Json(status, null);

        var verified = await (own is null ? VerifyAsync(run, status) : RequestResult.VerifyAsync(run, own, status));
        var json = StatusText.Json(status, verified.Is(out var signed, out var refusal) ? signed : null);
        if (refusal is not null)
            run.Screen.Progress($"warning: the signature of request {status.RequestId} is left out: {refusal.Detail}");
        if ((refusal is null ? signed!.Unverified : $"the signature is left out: {refusal.Detail}") is { } what)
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
