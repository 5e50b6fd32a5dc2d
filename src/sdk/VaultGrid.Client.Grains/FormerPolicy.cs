namespace VaultGrid.Client.Grains;

/// <summary>Sends an open signing request's policy along once the key shows another. Only that one is bound to the request.</summary>
internal static class FormerPolicy
{
    public static async Task<RequestStatus> AddAsync(IGrainFactory grains, RequestStatus status, CancellationToken cancellationToken)
    {
        if (
            status is not { State: "open", Request: { } bytes }
            || !RecentRequests.Read(bytes.Span).Is(out var document, out _)
            || document.Request is not SignRequest request
            || request.Policy == default
        )
            return status;
        var found = await GrainDoor.AskAsync(AskAsync, (PolicyNews news) => news.Document).ConfigureAwait(false);
        return found.Is(out var policy, out _) && !policy.IsEmpty ? status with { InForce = [policy] } : status;

        async Task<Answer<PolicyNews>> AskAsync() =>
            await grains.GetGrain<IFormerPolicyGrain>(request.Policy.ToString()).GetAsync(cancellationToken).ConfigureAwait(false);
    }
}
