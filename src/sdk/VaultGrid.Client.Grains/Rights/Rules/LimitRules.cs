using VaultGrid.Client.Operations;
using VaultGrid.Model.Rules;
using static VaultGrid.Client.Operations.Requirement;

namespace VaultGrid.Client.Grains;

/// <summary>Only whoever sees a key, and so its policy, learns about its totals: from their listing, or from a refusal.</summary>
internal static class LimitRules
{
    public static Task<Outcome<Page<KeyLimitsStatus>>> ListAsync(GuardedCall call, KeyLimitsQuery query) =>
        call.Grid.ListKeyLimitsAsync(
            query,
            key => new PlacedKey(key.KeyId, key.Clusters).Allows(call.Rights, Right.See),
            call.Cancellation
        );

    /// <summary>An operation's outcome without the <see cref="LimitAdvice"/> that the caller may not have.</summary>
    public static async ValueTask<Outcome<TAnswer>> NarrowAsync<TAnswer>(GuardedCall call, Requirement needs, Outcome<TAnswer> outcome)
        where TAnswer : notnull
    {
        if (!outcome.Is(out var answer, out var refusal))
        {
            var hides = refusal.Code == RefusalCode.PolicyRules && await HidesAsync(call, needs, refusal.Detail).ConfigureAwait(false);
            return hides ? refusal with { Detail = LimitAdvice.Without(refusal.Detail) } : refusal;
        }

        return (TAnswer)await NarrowAsync(call, answer).ConfigureAwait(false);
    }

    private static async ValueTask<object> NarrowAsync(GuardedCall call, object answer)
    {
        switch (answer)
        {
            case PaymentStatus payment
                when await HidesAsync(call, new OnAccount(Right.See, payment.Account), payment.Detail).ConfigureAwait(false):
                return payment with { Detail = LimitAdvice.Without(payment.Detail!) };
            case RequestStatus { Refusal: { } why } request when LimitAdvice.IsIn(why.Detail):
                // Whoever filed a request sees it without seeing its key.
                var unseen = await call.Access.SeeAsync(request with { Caller = "" }, call.Cancellation).ConfigureAwait(false);
                return unseen is null ? request : request with { Refusal = why with { Detail = LimitAdvice.Without(why.Detail) } };
            case Page<RequestStatus> page when page.Items.Any(request => LimitAdvice.IsIn(request.Refusal?.Detail)):
                var items = new List<RequestStatus>();
                foreach (var request in page.Items)
                    items.Add((RequestStatus)await NarrowAsync(call, request).ConfigureAwait(false));
                return page with { Items = items };
            default:
                return answer;
        }
    }

    private static async ValueTask<bool> HidesAsync(GuardedCall call, Requirement needs, string? detail) =>
        LimitAdvice.IsIn(detail) && await RequirementCheck.RefusalAsync(call, ToSee(needs)).ConfigureAwait(false) is not null;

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
