using System.Collections.Immutable;

namespace VaultGrid.Enclave;

/// <summary>
/// A subject's policies from the first to the one in force, with their hashes computed once. A key's chain has gaps where
/// <see cref="PolicyHistory"/> left policies out; the administrators' chain has none. Immutable.
/// </summary>
internal sealed class PolicyChain
{
    /// <summary>The most hashes that are remembered of policies that were left out.</summary>
    public const int DroppedLimit = 256;

    private readonly ImmutableArray<Link> _links;

    private PolicyChain(ImmutableArray<Link> links, ImmutableArray<Hash256> dropped) => (_links, Dropped) = (links, dropped);

    /// <summary>The policy in force.</summary>
    public KeyPolicy Current => _links[^1].Policy;

    /// <summary>Its hash.</summary>
    public Hash256 CurrentHash => _links[^1].Hash;

    /// <summary>When it took effect, by its record; null for a first or pinned policy.</summary>
    public DateTimeOffset? Since => _links[^1].Since;

    /// <summary>How many policies are kept.</summary>
    public int Length => _links.Length;

    /// <summary>The policies that are kept, in order.</summary>
    public IReadOnlyList<KeyPolicy> All => [.. _links.Select(link => link.Policy)];

    /// <summary>Their hashes.</summary>
    public IEnumerable<Hash256> Hashes => _links.Select(link => link.Hash);

    /// <summary>True where policies were left out.</summary>
    public bool HasGaps => Current.Number != (ulong)Length;

    /// <summary>
    /// Hashes of the policies that were left out last: a request that names one is superseded, not ahead of this enclave.
    /// </summary>
    public ImmutableArray<Hash256> Dropped { get; }

    /// <summary>True where a policy of this hash is known to be or have been in force.</summary>
    public bool Knows(Hash256 hash) => _links.Any(link => link.Hash == hash || link.Policy.Predecessor == hash) || Dropped.Contains(hash);

    /// <summary>The policy of this hash, in force or before; null where it is none of those kept.</summary>
    public KeyPolicy? Find(Hash256 hash) => _links.FirstOrDefault(link => link.Hash == hash)?.Policy;

    /// <summary>The hash of the policy of a number; null where it lies in a gap or ahead.</summary>
    public Hash256? HashOf(ulong number) =>
        _links.FirstOrDefault(link => link.Policy.Number == number)?.Hash
        ?? _links.FirstOrDefault(link => link.Policy.Number - 1 == number)?.Policy.Predecessor;

    /// <summary>A chain that starts with the first policy of its subject.</summary>
    public static Outcome<PolicyChain> Start(KeyPolicy first) =>
        first.Number == 1
            ? new PolicyChain([new Link(first, first.Hash(), null)], [])
            : new Refusal(RefusalCode.StateConflict, $"policy {first.Number} of '{first.KeyId}' is not the first");

    /// <summary>All policies of a key's evidence, as they follow each other; nothing else of it is verified.</summary>
    public static Outcome<PolicyChain> Of(KeyEvidence evidence)
    {
        if (!KeyPolicy.Parse(evidence.FirstPolicy.Span).Then(Start).Is(out var policies, out var refusal))
            return refusal;
        foreach (var change in evidence.Changes)
        {
            var next = KeyPolicy
                .Parse(change.Document.Span)
                .Then(policy => policies.IsFarAhead(policy) ? policies.SkipTo(policy, change.Time) : policies.Add(policy, change.Time));
            if (!next.Is(out policies, out refusal))
                return refusal;
        }

        return policies;
    }

    /// <summary>True for a policy of this subject with others between it and the one in force.</summary>
    public bool IsFarAhead(KeyPolicy policy) => policy.KeyId == Current.KeyId && policy.Number - 1 > Current.Number;

    /// <summary>The chain with one more policy; <c>state.conflict</c> where it doesn't follow.</summary>
    /// <param name="next">The next policy.</param>
    /// <param name="since">When it took effect by the record's witness; null for what was pinned at provisioning.</param>
    public Outcome<PolicyChain> Add(KeyPolicy next, DateTimeOffset? since) =>
        next.CheckFollows(Current).Is(out _, out var refusal) ? SkipTo(next, since) : refusal;

    /// <summary>The chain with a policy that <see cref="IsFarAhead"/>. The caller has checked that it may skip.</summary>
    public PolicyChain SkipTo(KeyPolicy later, DateTimeOffset? since) => new(_links.Add(new Link(later, later.Hash(), since)), Dropped);

    /// <summary>The chain with its first policy and the changes at these indexes, and no others.</summary>
    public PolicyChain Keeping(IReadOnlyList<int> changes)
    {
        ImmutableArray<Link> kept = [_links[0], .. changes.Select(change => _links[change + 1])];
        var dropped = _links.Select(link => link.Hash).Except(kept.Select(link => link.Hash));
        return new PolicyChain(kept, []).WithDropped(Dropped.Concat(dropped));
    }

    /// <summary>The same chain with the last of these hashes as <see cref="Dropped"/>.</summary>
    public PolicyChain WithDropped(IEnumerable<Hash256> hashes) => new(_links, [.. hashes.TakeLast(DroppedLimit)]);

    /// <summary>The policy that a new request names: it must be the one in force (<c>policy.superseded</c>, <c>state.stale</c>).</summary>
    public Outcome<KeyPolicy> InForce(Hash256 named)
    {
        if (named == CurrentHash)
            return Current;
        var orOld = HasGaps ? ", or the policy was replaced long ago and the request must be made anew" : "";
        return Knows(named)
            ? new Refusal(
                RefusalCode.PolicySuperseded,
                $"the request is under a policy of '{Current.KeyId}' that policy {Current.Number} has replaced; make a new one"
            )
            : new Refusal(
                RefusalCode.StateStale,
                $"this enclave does not know the request's policy of '{Current.KeyId}'; it knows up to number {Current.Number} and must be synchronised{orOld}"
            );
    }

    /// <summary>The policy that judges a request about a key: the one in force, if the request names it or is kept by it.</summary>
    public Outcome<KeyPolicy> For(Request request) => Current.Keeps(request) ? Current : InForce(request.Policy);

    /// <summary>The policy that a record names: one that was in force at the record's time, as far as this chain tells.</summary>
    public Outcome<KeyPolicy> InForceAt(Hash256 named, DateTimeOffset time)
    {
        for (var i = 0; i < _links.Length; i++)
        {
            if (_links[i].Hash != named)
                continue;
            return i + 1 < _links.Length && _links[i + 1].Since is { } replaced && replaced < time
                ? new Refusal(
                    RefusalCode.PolicySuperseded,
                    $"the record is under a policy of '{Current.KeyId}' that had been replaced before"
                )
                : _links[i].Policy;
        }

        return new Refusal(
            RefusalCode.StateStale,
            $"this enclave does not know the record's policy of '{Current.KeyId}'; it knows up to number {Current.Number} and must be synchronised"
        );
    }

    private sealed record Link(KeyPolicy Policy, Hash256 Hash, DateTimeOffset? Since);
}
