using VaultGrid.Client.Operations;
using VaultGrid.Model.Certificates;
using static VaultGrid.Client.Operations.Requirement;

namespace VaultGrid.Client.Grains;

/// <summary>Decides whether a caller meets an operation's <see cref="Requirement"/>.</summary>
internal static class RequirementCheck
{
    /// <summary>Null where the caller does. A requirement that isn't listed here is refused.</summary>
    public static ValueTask<Refusal?> RefusalAsync(GuardedCall call, Requirement requirement)
    {
        var (access, rights) = (call.Access, call.Rights);
        return requirement switch
        {
            AnyCaller => default,
            OnScope(var right, var scope) => new(rights.Check(right, scope)),
            OnSharedKey(var right, var key) => access.KeyAsync(right, key, [], call.Cancellation),
            OnKey(var right, var cluster, var key) => access.KeyAsync(right, key, [cluster], call.Cancellation),
            OnRequest(var right, var document, _) => access.RequestAsync(right, document, call.Cancellation),
            OnFiledRequest(var right, var id) => FiledRequestAsync(call, right, id),
            OnAccount(var right, var account) => AccountCheck.RefusalAsync(call, right, account),
            AsRelay(var right, var cluster) when call.Caller.Role == CertificateRole.Relay => RefusalAsync(call, On(right, cluster)),
            AsRelay(var right, _) => new(rights.Lacks(right, "the routes for other grids' relays")),
            SeeInto(var cluster) => rights.SeesInto(cluster) ? default : RefusalAsync(call, On(Right.See, cluster)),
            SeeNodes(var cluster) => access.SeesNodes(cluster) ? default : RefusalAsync(call, On(Right.See, cluster)),
            SeeAnything(var subject) => new(access.SeesAll || rights.Clusters.Any() ? null : rights.Lacks(Right.See, subject)),
            Both(var first, var second) => BothAsync(call, first, second),
            Either(var first, var second) => EitherAsync(call, first, second),
            _ => new(new Refusal(RefusalCode.CallerRefused, $"the rights check can't decide the requirement {requirement}")),
        };
    }

    private static async ValueTask<Refusal?> FiledRequestAsync(GuardedCall call, Right right, RequestId id)
    {
        if (call.Rights.Has(right, RightsScope.Grid))
            return null;
        if (!(await call.Grid.GetRequestAsync(id, call.Cancellation).ConfigureAwait(false)).Is(out var filed, out var refusal))
            return refusal;
        return await call.Access.RequestAsync(right, filed.Request ?? default, call.Cancellation).ConfigureAwait(false);
    }

    private static async ValueTask<Refusal?> BothAsync(GuardedCall call, Requirement first, Requirement second) =>
        await RefusalAsync(call, first).ConfigureAwait(false) ?? await RefusalAsync(call, second).ConfigureAwait(false);

    private static async ValueTask<Refusal?> EitherAsync(GuardedCall call, Requirement first, Requirement second) =>
        await RefusalAsync(call, first).ConfigureAwait(false) is null ? null : await RefusalAsync(call, second).ConfigureAwait(false);
}
