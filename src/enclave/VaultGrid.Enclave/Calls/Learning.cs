namespace VaultGrid.Enclave;

/// <summary>
/// Takes approved records that other nodes carried out: all of a call or none. What is known is skipped. Runs under the vault's gate.
/// </summary>
internal sealed class Learning(
    RecordCheck records,
    Memberships memberships,
    PolicyChangeCheck policies,
    KeyDeletion deletion,
    RootChanging roots
)
{
    private const int AnswerBytes = EnclaveLimits.Frame / 2;

    /// <summary>
    /// What this enclave could teach, from a place on: as much as one answer holds. Administrators come first, since they approve the rest.
    /// </summary>
    public static RecordsPart Known(uint from, VaultState state)
    {
        List<ApprovedRecord> all =
        [
            .. state.AdminChanges,
            .. state.Memberships,
            .. state.RootChanges,
            .. state.Deleted.Records,
            .. state.Keys.All.SelectMany(key => key.Evidence.Changes),
        ];
        var (part, size) = (new List<ApprovedRecord>(), new WireWriter());
        foreach (var record in all.Skip((int)Math.Min(from, all.Count)).Take(EnclaveLimits.Records))
        {
            ApprovedRecord.Write(size, record);
            if (part.Count > 0 && size.Written.Length > AnswerBytes)
                break;
            part.Add(record);
        }

        return new RecordsPart(part, (uint)all.Count);
    }

    /// <summary>Takes records.</summary>
    public Outcome<Step<Done>> Learn(LearnCall call, VaultState state)
    {
        var next = state;
        var changes = new List<(Hash256 Key, ApprovedRecord Record)>();
        foreach (var record in call.Records)
        {
            if (RequestDocument.Parse(record.Request.Span).Is(out var document, out _) && document.Request is ChangePolicyRequest change)
                changes.Add((change.Key, record));
            else if (!Learn(record, next).Is(out next, out var refusal))
                return refusal;
        }

        // A key's changes are verified together, since a gap is crossed by two of them.
        foreach (var ofKey in changes.GroupBy(change => change.Key, change => change.Record))
        {
            if (!Policies(ofKey.Key, ofKey, next).Is(out next, out var refusal))
                return refusal;
        }

        return new Step<Done>(memberships.Admit(next), default, deletion.Destroying(state, next));
    }

    private Outcome<VaultState> Learn(ApprovedRecord record, VaultState state)
    {
        if (!RecordCheck.Read(record, state).Is(out var document, out var refusal))
            return refusal;
        return document.Request switch
        {
            ChangeAdminsRequest request => Admins(record, document, request, state),
            ChangeMembershipRequest request => Membership(record, document, request, state),
            ChangeRootRequest request => roots.Learn(record, document, request, state),
            // It is told again when its witness can be judged.
            DeleteKeyRequest when memberships.AwaitsDevices(state) => state,
            DeleteKeyRequest request => deletion.Learn(record, document, request, state),
            _ => new Refusal(RefusalCode.RequestAction, $"a record of '{document.Request.Action}' can't be learned"),
        };
    }

    private Outcome<VaultState> Admins(ApprovedRecord record, RequestDocument document, ChangeAdminsRequest request, VaultState state)
    {
        var admins = state.Admins!;
        var hash = Documents.PolicyHash(record.Document.Span);
        if (admins.Knows(hash))
            return state;
        if (request.Replaces != admins.CurrentHash || request.Policy != request.Replaces)
            return new Refusal(
                RefusalCode.StateConflict,
                $"a record replaces another administrators' policy than number {admins.Current.Number}"
            );
        if (!Documents.Check(hash, request.NextPolicy, "policy").Is(out _, out var refusal))
            return refusal;
        if (!records.VerifyLearned(record, document, state).Is(out _, out refusal))
            return refusal;
        if (!KeyPolicy.Parse(record.Document.Span).Then(policy => admins.Add(policy, record.Time)).Is(out var next, out refusal))
            return refusal;
        return state with { Admins = next, AdminChanges = state.AdminChanges.Add(record) };
    }

    private Outcome<VaultState> Membership(
        ApprovedRecord record,
        RequestDocument document,
        ChangeMembershipRequest request,
        VaultState state
    )
    {
        var hash = Documents.MembershipHash(record.Document.Span);
        if (state.Memberships.Any(known => Documents.MembershipHash(known.Document.Span) == hash))
            return state;
        if (!Memberships.Next(state, request, record.Document.Span).Is(out var membership, out var refusal))
            return refusal;

        // The record may name its own witness: a replacement carries it out when the others are held for want of that node.
        var next = Memberships.Take(state, membership, record);
        return records.VerifyLearned(record, document, next).Is(out _, out refusal) ? next : refusal;
    }

    private Outcome<VaultState> Policies(Hash256 name, IEnumerable<ApprovedRecord> changes, VaultState state)
    {
        // A key that isn't here comes with its policies when it comes.
        if (!state.Keys.Find(name).Is(out var key, out _))
            return state;
        if (!policies.Learn(key, changes, state).Is(out var changed, out var refusal))
            return refusal;
        return ReferenceEquals(changed, key) ? state : state.WithChanged(key, changed);
    }
}
