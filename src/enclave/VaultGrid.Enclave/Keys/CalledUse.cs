namespace VaultGrid.Enclave;

/// <summary>
/// Signs with a cluster's key for a client's own call, without people: only where the key's rules have a permit that names the client.
/// </summary>
internal sealed class CalledUse(Standing standing, CallGate calls, KeySigner signer, RuleGate rules)
{
    /// <summary>What the audit log calls such a signature.</summary>
    private const string Signed = "key.sign";

    /// <summary>
    /// Answers a call that stands in a request's place. Like a request it authorises its bytes until it expires: the same again costs
    /// nothing of any limit.
    /// </summary>
    public Outcome<Performed> Sign(PerformCall call, CallContext context) =>
        CallDocument.Parse(call.Request.Span).Then(document => Sign(document, covered: null, call, context));

    /// <summary>Signs a gap's filler or a replacement, which a client's call covers.</summary>
    public Outcome<Performed> SignCovered(ApprovedRequest covered, PerformCall call, CallContext context) =>
        Sign(covered.Call!, covered, call, context);

    private Outcome<Performed> Sign(CallDocument document, ApprovedRequest? covered, PerformCall call, CallContext context)
    {
        var state = context.State;
        if (!CallBody.Parse(document.Call.Body.Span).Is(out var body, out var refusal))
            return refusal;
        if (!SubjectParameters.Parse(document.Parameters.Span).Is(out var asked, out refusal))
            return refusal;
        if (!standing.Member(state).Is(out _, out refusal))
            return refusal;
        if (body.Target is not CallTarget.Key target)
            return new Refusal(RefusalCode.CallDenied, "the call is for no key");
        if (!state.Keys.Find(target.Birth).Is(out var key, out refusal))
            return refusal;
        if (key.Material is not Seed)
            return KeyUse.InSessions(key);
        if (Clearances.Without(call.Approvals, key).Count > 0)
            return new Refusal(RefusalCode.CallInvalid, "a client's call comes without approvals");
        if (!calls.Asker(document, key, state, covered).Is(out var asker, out refusal))
            return refusal;
        var read = covered?.Read(call.Document, key, AccountAt)
            ?? SubjectReading.Of(asked.Subject, asked.Path, call.Document, key, AccountAt);
        if (!read.Is(out var reading, out refusal))
            return refusal;
        if (!rules.Clearances.Add(asker, call.Approvals, key, request: null, () => reading, state).Is(out asker, out refusal))
            return refusal;
        if (
            rules.Pass(
                key,
                request: null,
                () => reading,
                asker with
                {
                    Ticket = Hash256.Sha256(call.Request.Span),
                },
                [state.Node],
                context
            ) is
            { } unpermitted
        )
            return unpermitted;
        var note = new AuditNote(Signed)
        {
            Key = key.Hash,
            Request = document.Hash(),
            Approvals = AuditNote.Fingerprints(call.Approvals),
            Subject = asker.Caller!.Identity.Uri,
        };
        var subject = (SigningSubject.Document?)covered?.Subject ?? asked.Subject;
        return context.Noted(signer.SignDocument(key, subject, reading, call.Document), _ => note.Instead(covered?.Instead));

        Outcome<ExtendedPublicKey> AccountAt(DerivationPath path) => signer.ExtendedPublic(key, path);
    }
}
