namespace VaultGrid.Client;

/// <summary>A key whose policy enclaves enforce: copied, dealt or shared. All three take the same requests and own calls.</summary>
internal abstract class PolicyKey(GridCaller caller, PolicyKeyState opened) : KeyHandle
{
    private volatile PolicyKeyState _state = opened;
    private ClusterId? _home;

    public override KeyDescription Description => _state.Description;

    public override KeyOperations OwnCalls =>
        _state
            .Policy.Permissions.Where(grant => grant.Permits(caller.Identity.Certificate, grant.Operations))
            .Aggregate(KeyOperations.None, (all, grant) => all | grant.Operations);

    protected GridCaller Caller => caller;

    protected PolicyKeyState State => _state;

    /// <summary>The sites that serve the key. A request is filed at the first that takes it.</summary>
    protected virtual GridSites Sites => GridSites.One;

    /// <summary>The key's clusters, the one that it was opened in first.</summary>
    protected IReadOnlyList<ClusterId> ClustersToAsk => ClustersOf(_state);

    protected override string Route => string.Join(',', _state.Clusters);

    public override async Task<Outcome<SignResult>> ResumeAsync(ReadOnlyMemory<byte> request, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        if (!RequestDocument.Parse(request.Span).Is(out var document, out var refusal))
            return refusal;
        if (document.Request is not SignRequest sign || sign.Key != State.Hash)
            return ForeignRequest;
        if (
            !(await FiledCopy.FindAsync(caller.Grid, Sites, sign.Id, cancellationToken).ConfigureAwait(false)).Is(
                out var copies,
                out refusal
            )
        )
            return refusal;

        // Any site may claim to have it, so only a signature ends the search.
        var outcomes = new List<Outcome<SignResult>>();
        foreach (var copy in copies.OrderByDescending(copy => copy.Status.Approvals))
        {
            var outcome = await ResumeAtAsync(copy, document, cancellationToken).ConfigureAwait(false);
            if (outcome.Is(out var result, out _) && result is SignResult.Signed)
                return outcome;
            outcomes.Add(outcome);
        }

        return outcomes.FirstOrDefault(outcome => outcome.Refusal is null, outcomes[0]);
    }

    /// <summary>With pins, checks that the key which the grid found is the one that was meant. Null if it is, or without pins.</summary>
    public async Task<Refusal?> VerifyAsync(KeyReference asked, CancellationToken cancellationToken)
    {
        if (asked is KeyReference.Named named)
        {
            _home = named.Cluster;
            if (caller.Verifier?.CheckName(named, State.Hash, null).Refusal is { } other)
                return other;
        }

        return await VerifyAsync(State, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Asks for the key's state now.</summary>
    protected abstract Task<Outcome<PolicyKeyState>> ReadAsync(CancellationToken cancellationToken);

    protected override bool Signs(KeyAlgorithm algorithm) => algorithm.InPolicies is { } known && State.Kind.Signs(known);

    protected override async Task<Outcome<Done>> ReloadAsync(CancellationToken cancellationToken)
    {
        if (!(await ReadAsync(cancellationToken).ConfigureAwait(false)).Is(out var state, out var refusal))
            return refusal;
        if (state.Hash != State.Hash)
            return Deleted;
        if (state.Reference != State.Reference)
            return new Refusal(RefusalCode.GridUnverified, $"the grid answered with '{state.Reference}' for '{State.Reference}'");

        // Every request for approvals reloads, and must not cost an enclave's statement.
        var isSame = state.Kind == State.Kind && state.Policy.Hash() == State.Policy.Hash() && state.Clusters.SequenceEqual(State.Clusters);
        if (!isSame && await VerifyAsync(state, cancellationToken).ConfigureAwait(false) is { } unverified)
            return unverified;
        _state = state;
        return default(Done);
    }

    protected override async Task<Outcome<SignResult>> CallAsync(ExpectedSignature expected, CancellationToken cancellationToken)
    {
        if (expected.Subject is not SigningSubject.Document subject)
            return new Refusal(
                RefusalCode.CallDenied,
                $"'{Description.Name}' signs with {expected.Input.Algorithm} only under approvals: no rule can read what such a signature does"
            );
        if (SigningRequests.CheckExpiry(expected, caller.Time.GetUtcNow()) is { } expired)
            return expired;
        return await CallAgain.AskAsync(caller.Time, CallOnceAsync, cancellationToken).ConfigureAwait(false);

        // Every site gets the same call, which holders count against a limit once.
        Task<Outcome<SignResult>> CallOnceAsync()
        {
            var asked = new SubjectParameters(subject, expected.Input.Path);
            var call = OwnCall.ToSign(caller.Identity, State.Hash, State.Clusters, asked, expected.Input.Data, caller.Time.GetUtcNow());
            return Sites.AnyAsync(cancel => ExecuteAsync(call, cancel), cancellationToken);
        }

        async Task<Outcome<SignResult>> ExecuteAsync(RequestSubmission call, CancellationToken cancel)
        {
            var request = (SignRequest)RequestDocument.ParseAsked(call.Request.Span).Value.Request;
            var executed = await PsbtSigning
                .FinishAsync(caller.Grid, request, () => caller.Grid.ExecuteApprovedAsync(call, [], cancel), null, cancel)
                .ConfigureAwait(false);
            return executed.Then(status =>
                Verify(expected, status).Then<SignResult>(signed => ((SignResult.Signed)signed).WarnedBy(status))
            );
        }
    }

    protected override async Task<Outcome<SignResult>> RequestApprovalAsync(
        ExpectedSignature expected,
        Authorisation.Approvals approvals,
        CancellationToken cancellationToken
    )
    {
        // A request names the policy in force. Under a replaced one, people would approve it for nothing.
        if (!(await ReloadAsync(cancellationToken).ConfigureAwait(false)).Is(out _, out var refusal))
            return refusal;
        if (!SigningRequests.Write(caller, State, expected, approvals).Is(out var request, out refusal))
            return refusal;
        var hasDocument = request.Request is SignRequest { Subject: SigningSubject.Document };
        var submission = new RequestSubmission(request.Utf8, hasDocument ? expected.Input.Data : default(ReadOnlyMemory<byte>?));
        approvals.BeforeFiling?.Invoke(Awaiting(request, 0, null));
        var filed = await Sites.AnyAsync(cancel => caller.Grid.SubmitAsync(submission, cancel), cancellationToken).ConfigureAwait(false);
        return filed.Then<SignResult>(status => Awaiting(request, status.Approvals, null));
    }

    private static SignResult.AwaitingApproval Awaiting(RequestDocument request, int approvals, Refusal? reason) =>
        new(request.Request.Id.ToString(), request.Utf8, request.Request.Expires, approvals) { Reason = reason };

    private static Outcome<SignResult> Verify(ExpectedSignature expected, RequestStatus status) =>
        status switch
        {
            { State: not "done", Refusal: { } problem } when problem.ToRefusal() is { } refusal => refusal,
            { Signatures: { } parts } => expected.Verify([.. parts.Select(part => part.Signature)]),
            { Message: { } message } => expected.Verify(message.Signature),
            { Signature: { } ecdsa } => expected.Verify(new ReadOnlyMemory<byte>([.. ecdsa.R.Span, .. ecdsa.S.Span, (byte)ecdsa.V])),
            _ => new Refusal(RefusalCode.EnclaveFault, $"request {status.RequestId} is {status.State}, and has no signature"),
        };

    private async Task<Outcome<SignResult>> ResumeAtAsync(FiledCopy copy, RequestDocument document, CancellationToken cancellationToken)
    {
        var (sign, filed) = ((SignRequest)document.Request, copy.Status);
        if (!SigningRequests.InputOf(document, filed).Is(out var input, out var refusal))
            return refusal;
        if (filed.State == "open" && LacksApprovals(sign, filed.Approvals))
            return Awaiting(document, filed.Approvals, null);
        if (!(await ExpectAsync(input, cancellationToken).ConfigureAwait(false)).Is(out var expected, out refusal))
            return refusal;

        var executed = filed.State == "done" ? filed : await Sites.AtAsync(copy.Site, ExecuteAsync).ConfigureAwait(false);

        // Rules don't say what they miss. They were judged before filing, so it is approvers, or room in a limit.
        if (executed.Refusal is { Hold: SigningHold.Approvals or SigningHold.Deferred or SigningHold.Blocked } reason)
            return Awaiting(document, filed.Approvals, reason);
        return executed.Then(status => Verify(expected, status));

        Task<Outcome<RequestStatus>> ExecuteAsync() =>
            PsbtSigning.FinishAsync(caller.Grid, sign, () => caller.Grid.ExecuteAsync(sign.Id, cancellationToken), null, cancellationToken);
    }

    private async Task<Refusal?> VerifyAsync(PolicyKeyState state, CancellationToken cancellationToken)
    {
        if (caller.Verifier is not { } verifier)
            return null;
        var stated = await Sites
            .AnyAsync(cancel => verifier.VerifyPolicyAsync(state.Hash, ClustersOf(state), state.Policy, cancel), cancellationToken)
            .ConfigureAwait(false);
        return stated.Refusal ?? KeyChecks.Differs(stated.Value, ("kind", stated.Value.Birth.Kind == state.Kind));
    }

    private IReadOnlyList<ClusterId> ClustersOf(PolicyKeyState state) =>
        _home is { } home ? [.. state.Clusters.Prepend(home).Distinct()] : state.Clusters;

    // Polling must not cost an enclave's check, or a signing session, each time.
    private bool LacksApprovals(SignRequest request, int approvals) =>
        approvals == 0 || (State.Policy is { Rules: null } policy && approvals < policy.Quorum && policy.Governs(request));
}
