using VaultGrid.Client.Operations;
using static VaultGrid.Model.Rights.RightsScope;

namespace VaultGrid.Client.Grains;

/// <summary>The part of the feed that a caller sees: the events of the resources that it may read.</summary>
internal static class EventRules
{
    public static Task<Outcome<EventPage>> ListAsync(GuardedCall call, EventQuery query) =>
        new GrainEventFeed(call.Guard.Grains, events => SiftAsync(call, query, events)).ListAsync(query, call.Cancellation);

    /// <summary>Null where the caller sees the event. Whatever this asks of an event must be part of its audience.</summary>
    public static ValueTask<Refusal?> RefusalAsync(GuardedCall call, GridEvent news)
    {
        if (call.Access.SeesAll)
            return default;
        return news switch
        {
            // As in the history's listing, no key is looked up in a cluster that the caller knows nothing of.
            { Data.Request: { } request } when (request.Clusters ?? [request.Cluster]).Any(call.Rights.SeesInto) => call.Access.SeeAsync(
                request,
                call.Cancellation
            ),
            { Data.Request: null, Account: { } account } => AccountCheck.RefusalAsync(call, Right.See, account),
            { Data.Alarm.Node: { } node } when call.Rights.Has(Right.See, new OfCluster(node.Cluster)) => default,
            { Data.Alarm: { Node: null, Chain: not null } } => default,
            { Data.Expiry: { } expiry } when ExpiryRules.Sees(call, expiry.Owner) => default,
            { Data.Key: { } key } when SafetyRules.Sees(call, key) => default,
            _ => new(call.Rights.Lacks(Right.See, "this event")),
        };
    }

    // With the rights of this moment: the call may have waited since it was admitted.
    private static async Task<Outcome<List<FeedEvent>>> SiftAsync(GuardedCall admitted, EventQuery query, ImmutableArray<FeedEvent> events)
    {
        if (!(await admitted.Guard.AccessAsync(admitted.Cancellation).ConfigureAwait(false)).Is(out var access, out var refusal))
            return refusal;
        var call = admitted with { Access = access };
        if (await RequirementCheck.RefusalAsync(call, EventOperations.RightsFor(query)).ConfigureAwait(false) is { } lost)
            return lost;

        // The caller sees each account that it names, so none of their events is passed over.
        if (query.Account is not null)
            return events.ToList();

        var audiences = new HashSet<string>();
        foreach (var sample in events.DistinctBy(stored => stored.Audience))
        {
            if (await RefusalAsync(call, Mapping.ToStatus(sample)).ConfigureAwait(false) is not { } denied)
                audiences.Add(sample.Audience);
            else if (denied.Code.IsRetriable())
                return denied;
        }

        return events.Where(stored => audiences.Contains(stored.Audience)).ToList();
    }
}
