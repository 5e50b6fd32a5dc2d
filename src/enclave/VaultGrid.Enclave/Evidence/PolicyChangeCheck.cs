namespace VaultGrid.Enclave;

/// <summary>
/// Verifies changes of a key's policy that other enclaves carried out, also across the gaps of <see cref="PolicyHistory"/>.
/// </summary>
/// <remarks>
/// Every change needs the approvals of the quorum that is in force here. They don't show that the policy which it replaces was ever in
/// force, so a gap is crossed only on the word of those who have the key: f + 1 holders of a shared key, or one node of any other. That
/// node must show two consecutive changes with the quorum of the policy in force here.
/// </remarks>
internal sealed class PolicyChangeCheck(RecordCheck records)
{
    /// <summary>The key after those of some changes that are news to it.</summary>
    public Outcome<VaultKey> Learn(VaultKey key, IEnumerable<ApprovedRecord> changes, VaultState state)
    {
        List<ApprovedRecord> news = [.. changes.DistinctBy(HashOf).Where(change => !IsPast(change, key.Policies))];
        if (news.Count == 0)
            return key;
        return Follow(key.Policies, news, key.Birth, state, own: key.Policies).Then(policies => After(key, news, policies, state));
    }

    /// <summary>The same for a shared key, by the voucher where the changes alone don't lead on from the policy in force here.</summary>
    public Outcome<VaultKey> Learn(VaultKey key, IReadOnlyList<ApprovedRecord> changes, PolicyVoucher? voucher, VaultState state)
    {
        var learned = Learn(key, changes, state);
        if (learned.Refusal is null || voucher is null)
            return learned;
        if (!VoucherCheck.Vouched(voucher, changes, key.Birth).Is(out var vouched, out var refusal))
            return refusal;

        // Where the voucher crosses no gap, the changes contradict this enclave's own: a fork.
        if (!key.Policies.IsFarAhead(KeyPolicy.Parse(vouched[0].Document.Span).Value))
            return learned;
        return FollowVouched(key.Policies, vouched, key.Birth, state, own: key.Policies).Then(all => After(key, vouched, all, state));
    }

    /// <summary>The chain after the changes of <see cref="VoucherCheck.Vouched"/>, whatever lies before the first of them.</summary>
    public Outcome<PolicyChain> FollowVouched(
        PolicyChain policies,
        IReadOnlyList<ApprovedRecord> vouched,
        BirthRecord birth,
        VaultState state,
        PolicyChain? own = null
    )
    {
        if (!Read(vouched[0], birth, state).Is(out var first, out var refusal))
            return refusal;

        // The time of the second is verified below; nothing covers that of the first.
        if (own?.Since is { } since && vouched[1].Time < since)
            return Older(first, own, birth);
        return Follow(policies.SkipTo(first.Policy, first.Record.Time), [.. vouched.Skip(1)], birth, state, own);
    }

    /// <summary>The chain after all of these changes.</summary>
    /// <remarks>
    /// No gap leads to a change that is older than the policy in force by <c>own</c>, the chain of a key that is held here. The changes
    /// themselves need not ascend in time: clocks differ, and a node may have carried one out after others carried out its successors.
    /// </remarks>
    public Outcome<PolicyChain> Follow(
        PolicyChain policies,
        IReadOnlyList<ApprovedRecord> changes,
        BirthRecord birth,
        VaultState state,
        PolicyChain? own = null
    )
    {
        for (var i = 0; i < changes.Count; i++)
        {
            if (!Read(changes[i], birth, state).Is(out var change, out var refusal))
                return refusal;
            if (policies.IsFarAhead(change.Policy) && i + 1 < changes.Count)
            {
                if (!Read(changes[++i], birth, state).Is(out var following, out refusal))
                    return refusal;
                if (!Skip(policies, change, birth, state).Is(out var skipped, out refusal))
                    return refusal;
                if (own?.Since is { } since && (change.Record.Time < since || following.Record.Time < since))
                    return Older(change, own, birth);
                (policies, change) = (skipped, following);
            }

            if (!Step(policies, change, birth, state).Is(out var next, out refusal))
                return refusal;
            policies = next;
        }

        return policies;
    }

    // The last change names the policy that it replaces, so its witness answers for those before.
    private Outcome<VaultKey> After(VaultKey key, IReadOnlyList<ApprovedRecord> changes, PolicyChain policies, VaultState state) =>
        records.NamedWitness(changes[^1], state).Then<VaultKey>(_ => key.After(changes, policies));

    private Outcome<PolicyChain> Step(PolicyChain policies, Change change, BirthRecord birth, VaultState state)
    {
        var (request, current) = (change.Request, policies.Current);
        if (request.Replaces != policies.CurrentHash || request.Policy != request.Replaces)
            return new Refusal(
                RefusalCode.StateConflict,
                $"a record replaces another policy of '{birth.KeyId}' than number {current.Number}"
            );
        return Approved(change, current, birth, state).Then(_ => policies.Add(change.Policy, change.Record.Time));
    }

    private Outcome<PolicyChain> Skip(PolicyChain policies, Change to, BirthRecord birth, VaultState state)
    {
        var current = policies.Current;
        var later = $"policy {to.Policy.Number} of '{birth.KeyId}'";
        if (birth.Kind.IsShared())
            return new Refusal(
                RefusalCode.StateStale,
                $"changes are missing between number {current.Number} and {later}, and only a voucher of its holders stands for them"
            );
        if (!PolicyHistory.HaveSameQuorum(to.Policy, current))
            return new Refusal(
                RefusalCode.StateStale,
                $"{later} has another quorum than number {current.Number}; the change of it is missing"
            );
        return Approved(to, current, birth, state).Then<PolicyChain>(_ => policies.SkipTo(to.Policy, to.Record.Time));
    }

    // A higher number alone could be of a line of policies that the administrators have given up.
    private static Refusal Older(Change change, PolicyChain own, BirthRecord birth) =>
        new(
            RefusalCode.StateConflict,
            $"policy {change.Policy.Number} of '{birth.KeyId}' is older than number {own.Current.Number}, which is in force here"
        );

    // Any cluster that holds the key may have carried the change out. Shared keys move, so their clusters are not those of today.
    // A pinned cluster still holds the witness to the request's clusters, or a stranger would pose as a node of any other.
    private Outcome<Done> Approved(Change change, KeyPolicy under, BirthRecord birth, VaultState state)
    {
        var verified = records.Verify(
            change.Record,
            change.Document,
            under,
            state,
            ofAnyCluster: birth.Kind.Custody() != KeyCustody.Copied
        );
        if (!verified.Is(out var witness, out var refusal))
            return refusal;
        return (birth.Kind.IsShared() && !state.NamesDevices) || (witness.Cluster is { } cluster && change.Request.IsFor(cluster))
            ? default(Done)
            : new Refusal(RefusalCode.NodeForeign, $"{witness} is of a cluster that was not asked to change the policy");
    }

    private static Outcome<Change> Read(ApprovedRecord record, BirthRecord birth, VaultState state)
    {
        var isShared = birth.Kind.IsShared();
        var read = isShared ? RequestDocument.Parse(record.Request.Span) : RecordCheck.Read(record, state);
        if (!read.Is(out var document, out var refusal))
            return refusal;
        if (document.Request is not ChangePolicyRequest request || request.Key != birth.Hash() || request.NextPolicy != HashOf(record))
        {
            var code = isShared ? RefusalCode.SessionMismatch : RefusalCode.JoinMismatch;
            return new Refusal(code, $"a record among the policies of '{birth.KeyId}' does not follow from its request");
        }

        return KeyPolicy.Parse(record.Document.Span).Then<Change>(policy => new Change(record, document, request, policy));
    }

    // An earlier policy that contradicts a known one is not passed over: it shows a fork, and is refused as one.
    private static bool IsPast(ApprovedRecord change, PolicyChain policies) =>
        policies.Knows(HashOf(change))
        || (
            KeyPolicy.Parse(change.Document.Span).Is(out var policy, out _)
            && policy.Number < policies.Current.Number
            && policies.HashOf(policy.Number) is null
        );

    private static Hash256 HashOf(ApprovedRecord change) => Documents.PolicyHash(change.Document.Span);

    private sealed record Change(ApprovedRecord Record, RequestDocument Document, ChangePolicyRequest Request, KeyPolicy Policy);
}
