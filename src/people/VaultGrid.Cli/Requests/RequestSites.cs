using VaultGrid.Cli.Approvals;
using VaultGrid.Client;
using VaultGrid.Client.Secrets;

namespace VaultGrid.Cli.Requests;

/// <summary>Brings a request with its approvals to a site that carries it out: any for a shared key, else the home site.</summary>
internal static class RequestSites
{
    /// <summary>A second coordinator does no harm, but no good either while the first one works.</summary>
    public static readonly TimeSpan CeremonyTimeout = TimeSpan.FromMinutes(1);

    /// <summary>Has a request carried out.</summary>
    /// <param name="run">The run.</param>
    /// <param name="request">The request.</param>
    /// <param name="document">The document that it names, if any.</param>
    /// <param name="execute">Brings it to the site whose turn it is.</param>
    /// <returns>The answer, and whether any site may be asked about it.</returns>
    public static async Task<(RequestStatus Status, bool IsAtAnySite)> ExecuteAsync(
        Invocation run,
        Request request,
        byte[]? document,
        Func<Task<RequestStatus>> execute
    )
    {
        var key = await SharedKeyAsync(run, request);
        if (key is null && !(run.Sites.AreSeveral && request is ISharedKeyBirth))
            return (await execute(), false);
        if (request is SignRequest sign)
            return (await run.Sites.AnyAsync(async () => SharedSignature.Verified(key!, sign, document, await execute())), true);

        // 'Done' is one site's word. The others repeat it once it is true, and do the work if it isn't.
        _ = await run.Sites.AnyAsync(execute, CeremonyTimeout);
        return (await run.Sites.AgreedAsync(execute, status => (status.Hash, status.State, status.Key)), true);
    }

    /// <summary>Files a request about a shared key at the first of several sites that takes it.</summary>
    /// <returns>That site; null, with nothing sent, for a request that stays with the home site.</returns>
    public static async Task<int?> FileAsync(Invocation run, Request request, RequestSubmission submission)
    {
        if (!run.Sites.AreSeveral || (request is not ISharedKeyBirth && await SharedKeyAsync(run, request) is null))
            return null;
        var site = await run.Sites.AnyAsync(async () =>
        {
            _ = await run.Grid.SubmitAsync(submission, run.Cancellation).OrEnd();
            return GridSites.Of(run.Grid).Current;
        });
        if (site != 0)
            run.Screen.Progress(
                $"note: the request is filed at {FiledRequests.AddressOf(run, site)}, and only approvals that are given there count"
            );
        return site;
    }

    // The request doesn't say whether its key is shared, and other sites are not to read those of the home site's own keys.
    private static async Task<VerifiedKey?> SharedKeyAsync(Invocation run, Request request) =>
        run.Sites.AreSeveral
        && KeyOf(request) is { } hash
        && (await run.SharedKeys.VerifyAsync(hash, run.Cancellation)).Is(out var key, out _)
            ? key
            : null;

    private static Hash256? KeyOf(Request request) =>
        request switch
        {
            SignRequest { Subject: not SigningSubject.Batch } sign => sign.Key,
            ChangePolicyRequest change => change.Key,
            RefreshKeyRequest refresh => refresh.Key,
            ReshareKeyRequest reshare => reshare.Key,
            RepairShareRequest repair => repair.Key,
            DeleteKeyRequest delete => delete.Key,
            _ => null,
        };
}
