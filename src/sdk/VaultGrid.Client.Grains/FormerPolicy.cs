namespace VaultGrid.Client.Grains;

/// <summary>Sends a request's policy along where the key may show another. Only that one is bound to the request.</summary>
internal static class FormerPolicy
{
    public static async Task<RequestStatus> AddAsync(IGrainFactory grains, RequestStatus status, CancellationToken cancellationToken)
    {
        if (
            status is not ({ State: "open" } or { Action: "change-policy" })
            || !RecentRequests.Read((status.Request ?? default).Span).Is(out var document, out _)
            || document.Request is not (SignRequest or ChangePolicyRequest)
            || document.Request.Policy == default
        )
            return status;
        var request = document.Request;
        var found = await GrainDoor.AskAsync(AskAsync, (PolicyNews news) => news.Document).ConfigureAwait(false);
        return found.Is(out var policy, out _) && !policy.IsEmpty ? status with { InForce = [policy] } : status;

        async Task<Answer<PolicyNews>> AskAsync() =>
            await (
                request is ChangePolicyRequest change
                    ? grains.GetGrain<IKeyChangesGrain>(change.Key.ToString()).FindPolicyAsync(change.Policy, cancellationToken)
                    : grains.GetGrain<IFormerPolicyGrain>(request.Policy.ToString()).GetAsync(cancellationToken)
            ).ConfigureAwait(false);
    }
}
