using VaultGrid.Client;

namespace VaultGrid.Cli.Requests;

/// <summary>Brings a request with its approvals to a site that carries it out: any for a shared key, else the home site.</summary>
internal static class RequestSites
{
    /// <summary>A second coordinator does no harm, but no good either while the first one works.</summary>
    public static readonly TimeSpan CeremonyTimeout = TimeSpan.FromMinutes(1);

    /// <summary>Has a request carried out, and verifies the signature that it asks for.</summary>
    /// <param name="run">The run.</param>
    /// <param name="asked">The request.</param>
    /// <param name="document">The document that it names, if any.</param>
    /// <param name="execute">Brings it to the site whose turn it is.</param>
    public static async Task<RequestAnswer> ExecuteAsync(
        Invocation run,
        RequestDocument asked,
        byte[]? document,
        Func<Task<RequestStatus>> execute
    )
    {
        // A pins file that can't be read ends the command before anything is executed.
        _ = run.Pins;
        var request = asked.Request;
        if (!await IsAtAnySiteAsync(run, request))
        {
            if (await RequestAnswer.MustSignAsync(run, request))
                return await SignAtHomeAsync(run, asked, document, execute);
            var status = await ExecuteAskedAsync();
            return SignatureVerifier.HasSignature(status)
                ? new(status, await run.Signatures.VerifyAsync(asked, document, status, run.Cancellation).OrEnd())
                : new(status, null);
        }

        if (request is SignRequest)
        {
            var verify = await run.Signatures.PrepareAsync(asked, document, run.Cancellation).OrEnd();
            return await run.Sites.AnyAsync(async () =>
            {
                var status = await execute();
                return new RequestAnswer(status, verify(status).OrEnd(), IsAtAnySite: true);
            });
        }

        // 'Done' is one site's word. The others repeat it once it is true, and do the work if it isn't.
        _ = await run.Sites.AnyAsync(ExecuteAskedAsync, CeremonyTimeout);
        return new(
            await run.Sites.AgreedAsync(ExecuteAskedAsync, status => (status.Hash, status.State, status.Key)),
            null,
            IsAtAnySite: true
        );

        async Task<RequestStatus> ExecuteAskedAsync()
        {
            var status = await execute();
            _ = SignatureVerifier.CheckAbout(asked, status).OrEnd();
            return status;
        }
    }

    /// <summary>Files a request about a shared key at the first of several sites that takes it.</summary>
    /// <returns>That site; null, with nothing sent, for a request that stays with the home site.</returns>
    public static async Task<int?> FileAsync(Invocation run, Request request, RequestSubmission submission)
    {
        if (!await IsAtAnySiteAsync(run, request))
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

    // Nothing is signed that could not be shown.
    private static async Task<RequestAnswer> SignAtHomeAsync(
        Invocation run,
        RequestDocument asked,
        byte[]? document,
        Func<Task<RequestStatus>> execute
    )
    {
        var prepared = await run.Signatures.PrepareAsync(asked, document, run.Cancellation);

        // Across an air gap each call waits for a trip, and both must go on the same one. An answer can be taken once, so if the execution
        // has one already, it is sent again.
        if (prepared.Refusal?.Code == RefusalCode.ChannelWaiting)
            _ = (await execute(), await execute());
        var verify = prepared.OrEnd();
        var status = await execute();
        return new(status, verify(status).OrEnd());
    }

    // The request doesn't say whether its key is shared, and other sites are not to read those of the home site's own keys.
    private static async Task<bool> IsAtAnySiteAsync(Invocation run, Request request)
    {
        if (!run.Sites.AreSeveral)
            return false;
        if (request is ISharedKeyBirth)
            return true;
        return MayLeaveHome(request)
            && request.ExistingKey() is { } key
            && (await run.SharedKeys.VerifyAsync(key, run.Cancellation)).Refusal is null;
    }

    private static bool MayLeaveHome(Request request) =>
        request
            is SignRequest { Subject: not SigningSubject.Batch }
                or ChangePolicyRequest
                or RefreshKeyRequest
                or ReshareKeyRequest
                or RepairShareRequest
                or DeleteKeyRequest;
}
