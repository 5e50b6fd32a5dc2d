using VaultGrid.Model.Effects;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Enclave;

/// <summary>
/// Whether a session may sign: this enclave verifies request and approvals, computes what is signed, and asks the key's rules, by itself
/// (Enclave/SPEC.md, "Sessions").
/// </summary>
internal sealed class SessionApproval(RequestCheck requests, CallGate calls, RuleGate rules, TokenBucket audits)
{
    private readonly VerifiedApprovals _verified = new();

    /// <summary>For a session that opens: its request, its audit, or nothing yet.</summary>
    /// <returns>What may be signed, in a list: none for a session that is prepared.</returns>
    public Outcome<IReadOnlyList<ApprovedMessage>> Opening(SessionHeader header, OpenSessionCall call, VaultKey key, CallContext context)
    {
        switch (header.Subject)
        {
            case SessionSubject.Request:
                return Request(header, call.Request, call.Approvals, key, context)
                    .Then<IReadOnlyList<ApprovedMessage>>(approved => new[] { approved });
            case SessionSubject.Presign when call.Request.IsEmpty:
                return Array.Empty<ApprovedMessage>();
            case SessionSubject.Audit audit when call.Request.IsEmpty:
                if (!audits.TryTake())
                    return new Refusal(RefusalCode.AuditRate, "audit signatures are asked for too often; wait a second");
                return new[] { Audited(audit) };
            default:
                return new Refusal(RefusalCode.SessionMismatch, "this session is opened without a request");
        }
    }

    /// <summary>What an audit signs: a digest that no request can ask for, with the key itself.</summary>
    public static ApprovedMessage Audited(SessionSubject.Audit audit) =>
        new(audit.Approval!.Value, AuditSignCall.DigestOf(audit.Bytes).AsSpan(), DerivationPath.Master);

    /// <summary>What the participants are to sign together, and may. Under rules it counts from now on.</summary>
    public Outcome<ApprovedMessage> Request(
        SessionHeader header,
        ReadOnlyMemory<byte> bytes,
        IReadOnlyList<Approval> approvals,
        VaultKey key,
        CallContext context
    )
    {
        if (!Check(header, bytes, approvals, key, context.State, _verified.Verifies).Is(out var check, out var refusal))
            return refusal;
        var signers = header.Participants.Select(one => new NodeId(new ClusterId(one.Cluster), one.Node));
        return rules.Pass(key, check.Wish.Request?.Document, check.Meaning, check.Asker, signers, context) is { } unpermitted
            ? unpermitted
            : check.Message;
    }

    /// <summary>
    /// Looks at a request that will be brought soon: the signatures of its approvals are remembered, if all is well with it. No limit is
    /// touched yet.
    /// </summary>
    public Outcome<Done> Announced(
        SessionHeader header,
        ReadOnlyMemory<byte> bytes,
        IReadOnlyList<Approval> approvals,
        VaultKey key,
        VaultState state
    ) => Check(header, bytes, approvals, key, state, _verified.VerifiesAhead).Then<Done>(_ => default(Done));

    /// <summary>
    /// What a request or call asks a shared key to sign, without asking whether it may: for who puts shares together that their signers
    /// have checked.
    /// </summary>
    public static Outcome<ApprovedMessage> Asked(ReadOnlyMemory<byte> bytes, VaultKey key) =>
        SessionWish.Parse(bytes).Then(wish => wish.Read(key)).Then<ApprovedMessage>(reading => reading.Message);

    // All but the rules.
    private Outcome<CheckedWish> Check(
        SessionHeader header,
        ReadOnlyMemory<byte> bytes,
        IReadOnlyList<Approval> approvals,
        VaultKey key,
        VaultState state,
        StatementVerifier signatures
    )
    {
        if (!SessionWish.Parse(bytes).Is(out var wish, out var refusal))
            return refusal;
        var ofPeople = Clearances.Without(approvals, key);
        if (
            !(
                wish.Call is { } call
                    ? Call(call, wish, ofPeople, key, state)
                    : Approved(header, wish.Request!.Document, ofPeople, key, state, signatures)
            ).Is(out var asker, out refusal)
        )
            return refusal;
        if (wish.Subject is not SigningSubject.Document && !key.Policies.Current.CheckUse(wish.Algorithm, wish.Path).Is(out _, out refusal))
            return refusal;
        if (!wish.Read(key).Is(out var reading, out refusal))
            return refusal;
        if (wish.Request?.CheckNotRejected(reading.Meaning, state).Refusal is { } rejected)
            return rejected;

        // A replacement under a call has the call's sheet, or a sweep could be cleared as a mere payment.
        return rules
            .Clearances.Add(asker, approvals, key, wish.Call is null ? wish.Request!.Document : null, Meaning, state)
            .Then<CheckedWish>(cleared => new CheckedWish(wish, reading.Message, Meaning, cleared with { Ticket = wish.Hash }));

        // What came without a document was decoded to find its digest.
        SigningReading Meaning() =>
            reading.Meaning
            ?? SigningReader.Read(wish.Subject, wish.Path, default, key.Policies.Current.Rules?.Book ?? TokenBook.BuiltIn).Value;
    }

    private Outcome<RuleAsker> Approved(
        SessionHeader header,
        RequestDocument document,
        IReadOnlyList<Approval> approvals,
        VaultKey key,
        VaultState state,
        StatementVerifier signatures
    )
    {
        var request = (SignRequest)document.Request;
        if (!header.Participants.All(p => request.IsFor(new ClusterId(p.Cluster))))
            return new Refusal(RefusalCode.RequestCluster, "the request is not for all clusters of the session");
        if (request.Key != key.Hash)
            return new Refusal(RefusalCode.SessionMismatch, "the request is for another key than the session");
        return key.Policies.Current.Rules is null
            ? requests.Approved(document, approvals, key.Policies, state, signatures).Then<RuleAsker>(_ => new RuleAsker(document.Hash, []))
            : requests
                .Approvers(document, approvals, key.Policies, state, signatures)
                .Then<RuleAsker>(approvers => new RuleAsker(document.Hash, approvers));
    }

    private Outcome<RuleAsker> Call(CallDocument call, SessionWish wish, IReadOnlyList<Approval> approvals, VaultKey key, VaultState state)
    {
        if (approvals.Count > 0)
            return new Refusal(RefusalCode.CallInvalid, "a call comes without approvals");
        if (wish.Subject is SigningSubject.Document)
            return calls.Asker(call, key, state, wish.Request);

        string? client = null;
        return calls
            .Authorise(call.Call, call.Parameters.Span, state, Permit)
            .Then<RuleAsker>(_ => new RuleAsker(wish.Hash, []) { Client = client });

        Outcome<Done> Permit(CallBody body, RoleCertificate caller)
        {
            client = caller.Identity.Name;
            return KeyCalls.Permit(body, caller, key, SignParameters.Action);
        }
    }

    private readonly record struct CheckedWish(SessionWish Wish, ApprovedMessage Message, Func<SigningReading> Meaning, RuleAsker Asker);
}
