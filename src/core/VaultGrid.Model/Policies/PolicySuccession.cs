using VaultGrid.Model.Effects;

namespace VaultGrid.Model;

/// <summary>Makes a key's next policy, and tells what becomes of the requests that were made under earlier ones.</summary>
public static class PolicySuccession
{
    /// <summary>Numbers a changed policy and links it to the one in force. The result is checked as everybody else will read it.</summary>
    /// <param name="changed">What the next policy is to say.</param>
    /// <param name="inForce">The policy that it replaces.</param>
    /// <param name="keepsRequests">True lets open signing requests live on under the new rules; false ends them all.</param>
    public static Outcome<KeyPolicy> Following(this KeyPolicy changed, KeyPolicy inForce, bool keepsRequests)
    {
        ArgumentNullException.ThrowIfNull(changed);
        ArgumentNullException.ThrowIfNull(inForce);

        // Its approvals look like those of its holder's key, and one that doesn't verify spoils a request's others.
        if (keepsRequests && changed.Admins.SelectMany(inForce.OwnPasskeysOf).Except(changed.OwnPasskeys).Any())
            return new Refusal(RefusalCode.PolicyMalformed, "a change that removes an own passkey can't keep the requests that are open");
        var next = changed with { Number = inForce.Number + 1, Predecessor = inForce.Hash(), Kept = KeptRequests.None };
        if (keepsRequests)
            next = WithAllThatFits(next, KeptRequests.After(inForce, next));
        return next.CheckSize().Then(_ => next.CheckFollows(inForce)).Then(_ => KeyPolicy.Parse(next.ToUtf8()));
    }

    /// <summary>True where a request names this policy, or is one that it <see cref="Keeps"/>.</summary>
    public static bool Governs(this KeyPolicy policy, Request request) => policy.Keeps(request) || request.Policy == policy.Hash();

    /// <summary>True for a signing request that was made under an earlier policy, and that this one judges in its place.</summary>
    /// <remarks>Anybody can write a policy that says so. It proves nothing unless the policy is known to be in force.</remarks>
    public static bool Keeps(this KeyPolicy policy, Request request)
    {
        ArgumentNullException.ThrowIfNull(policy);
        ArgumentNullException.ThrowIfNull(request);
        return request is SignRequest && policy.Kept.Policies.Contains(request.Policy);
    }

    /// <summary>False for a policy that has ended all signing requests that were open before it.</summary>
    public static bool KeepsRequests(this KeyPolicy policy) => policy is { Kept.IsEmpty: false };

    /// <summary>The number of the oldest policy whose signing requests are still open; its own where it has ended all.</summary>
    public static ulong OldestKept(this KeyPolicy policy)
    {
        ArgumentNullException.ThrowIfNull(policy);
        return policy.Number - (ulong)policy.Kept.Policies.Length;
    }

    /// <summary>Ends a kept request whose payee or token has lost its name since; <c>policy.superseded</c>.</summary>
    /// <param name="policy">The policy in force.</param>
    /// <param name="request">The request.</param>
    /// <param name="reading">What it has signed; read only where it is needed.</param>
    public static Outcome<Done> CheckMeaning(this KeyPolicy policy, Request request, Func<SigningReading> reading)
    {
        ArgumentNullException.ThrowIfNull(reading);
        if (!policy.Keeps(request) || policy.Kept.Unnamed.IsEmpty || ((SignRequest)request).Algorithm.IsRaw())
            return default(Done);
        var madeUnder = policy.OldestKept() + (ulong)policy.Kept.Policies.IndexOf(request.Policy);
        return policy.Kept.FindUnnamed(reading(), madeUnder) is { } address
            ? new Refusal(
                RefusalCode.PolicySuperseded,
                $"the policy of '{policy.KeyId}' has removed or renamed {address} since the request was made; make a new one"
            )
            : default(Done);
    }

    /// <summary>True where the same people open a backup under either policy.</summary>
    public static bool HasQuorumOf(this KeyPolicy policy, KeyPolicy other)
    {
        ArgumentNullException.ThrowIfNull(policy);
        ArgumentNullException.ThrowIfNull(other);
        return policy.Quorum == other.Quorum && policy.Admins.SequenceEqual(other.Admins);
    }

    /// <summary>The number of the last policy in which passkeys that are removed by now made a quorum; 0 where there is none.</summary>
    /// <remarks>A backup from then or before can bring that policy back, even one from before the passkeys were enrolled.</remarks>
    public static ulong LastOfRemovedPasskeys(this KeyPolicy inForce, IEnumerable<KeyPolicy> history) =>
        history
            .Where(policy =>
                policy.OwnPasskeys.Except(inForce.OwnPasskeys).DistinctBy(passkey => passkey.Identity).Count() >= policy.Quorum
            )
            .Select(policy => policy.Number)
            .DefaultIfEmpty()
            .Max();

    // The oldest policies give way to a full address book. Approvers are told where the kept ones begin.
    private static KeyPolicy WithAllThatFits(KeyPolicy next, KeptRequests all)
    {
        var count = Math.Min(all.Policies.Length, KeptRequests.MaxPolicies);
        while (count > 1 && Keeping(count).CheckSize().Refusal is not null)
            count--;
        return Keeping(count);

        KeyPolicy Keeping(int newest) => next with { Kept = all.Newest(newest, next.Number) };
    }
}
