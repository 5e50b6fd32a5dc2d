using VaultGrid.Client.Operations;
using static VaultGrid.Client.Grains.SpendingLimitRedaction;
using static VaultGrid.Client.Operations.Requirement;

namespace VaultGrid.Client.Grains;

/// <summary>Only whoever sees a key, and so its policy, learns about its totals: from their listing, or from a refusal.</summary>
internal static class LimitRules
{
    public static Task<Outcome<Page<KeyLimitsStatus>>> ListAsync(GuardedCall call, KeyLimitsQuery query) =>
        call.Grid.ListKeyLimitsAsync(
            query,
            key => call.Access.Allows(Right.See, new PlacedKey(key.Key, key.KeyId, key.Clusters)),
            call.Cancellation
        );

    /// <summary>An operation's outcome without the short totals that the caller may not see.</summary>
    public static async ValueTask<Outcome<TAnswer>> NarrowAsync<TAnswer>(GuardedCall call, Requirement needs, Outcome<TAnswer> outcome)
        where TAnswer : notnull
    {
        if (call.Access.SeesAll)
            return outcome;
        if (!outcome.Is(out var answer, out var refusal))
            return await ChooseAsync(call, ToSee(needs), refusal, Redact(refusal)).ConfigureAwait(false);
        return (TAnswer)await NarrowAsync(call, answer).ConfigureAwait(false);
    }

    // Listings and events of payments need no case: they take the right to see the account.
    private static async ValueTask<object> NarrowAsync(GuardedCall call, object answer)
    {
        switch (answer)
        {
            case PaymentStatus payment:
                return await ChooseAsync(call, ToSee(payment.Account), payment, Redact(payment)).ConfigureAwait(false);
            case BatchStatus batch:
                return await ChooseAsync(call, ToSee(batch.Account), batch, Redact(batch)).ConfigureAwait(false);
            case SweepStatus sweep:
                // The gas account pays the top-up, perhaps with another key. The sweep's sentence may quote either key's total.
                var topUp = sweep.TopUp is null ? null : (PaymentStatus)await NarrowAsync(call, sweep.TopUp).ConfigureAwait(false);
                var seeBoth = new Both(ToSee(sweep.Account), ToSee(topUp?.Account ?? sweep.Account));
                var shown = await ChooseAsync(call, seeBoth, sweep, Redact(sweep)).ConfigureAwait(false);
                return shown with { TopUp = topUp };
            case RequestStatus request when Redact(request) is var redacted && redacted != request:
                // Whoever filed a request sees it without seeing its key.
                var unseen = await call.Access.SeeAsync(request with { Caller = "" }, call.Cancellation).ConfigureAwait(false);
                return unseen is null ? request : redacted;
            case GridEvent { Data.Request: { } request } news:
                var narrowed = (RequestStatus)await NarrowAsync(call, request).ConfigureAwait(false);
                return news with { Data = news.Data with { Request = narrowed } };
            case Page<RequestStatus> requests:
                return requests with { Items = await NarrowEachAsync(call, requests.Items).ConfigureAwait(false) };
            case Page<SweepStatus> sweeps:
                return sweeps with { Items = await NarrowEachAsync(call, sweeps.Items).ConfigureAwait(false) };
            case EventPage events:
                return events with { Items = await NarrowEachAsync(call, events.Items).ConfigureAwait(false) };
            default:
                return answer;
        }
    }

    private static async ValueTask<List<T>> NarrowEachAsync<T>(GuardedCall call, IReadOnlyList<T> items)
        where T : notnull
    {
        var narrowed = new List<T>(items.Count);
        foreach (var item in items)
            narrowed.Add((T)await NarrowAsync(call, item).ConfigureAwait(false));
        return narrowed;
    }

    // Checking the right may call a grain, so it is checked only where there is something to hide.
    private static async ValueTask<T> ChooseAsync<T>(GuardedCall call, Requirement toSee, T whole, T redacted)
        where T : IEquatable<T>
    {
        if (redacted.Equals(whole))
            return redacted;
        var denied = await RequirementCheck.RefusalAsync(call, toSee).ConfigureAwait(false);
        return denied is null ? whole : redacted;
    }

    private static OnAccount ToSee(string account) => new(Right.See, account);

    // The right to see what the operation acts on.
    private static Requirement ToSee(Requirement needs) =>
        needs switch
        {
            OnScope scope => scope with { Right = Right.See },
            OnSharedKey key => key with { Right = Right.See },
            OnKey key => key with { Right = Right.See },
            OnRequest request => request with { Right = Right.See },
            OnFiledRequest request => request with { Right = Right.See },
            OnAccount account => account with { Right = Right.See },
            Both(var first, var second) => new Both(ToSee(first), ToSee(second)),
            Either(var first, var second) => new Either(ToSee(first), ToSee(second)),
            _ => new OnScope(Right.See, RightsScope.Grid),
        };
}
