namespace VaultGrid.Enclave;

/// <summary>What administrators approved: one call for all of it, whatever subject carries it out.</summary>
internal sealed class ActionModule : IEnclaveModule
{
    private const int ShortCall = 8 * 1024;

    private readonly KeyModule _keys;
    private readonly TrustModule _trusts;
    private readonly SessionModule _sessions;
    private readonly CeremonyModule _ceremonies;
    private readonly ApprovedActions _actions;
    private readonly RequestCheck _requests;
    private readonly TokenBucket _refusals;

    /// <param name="services">What all subjects use.</param>
    /// <param name="keys">Signs, and takes dealt parts.</param>
    /// <param name="trusts">Seals Bootstrap Trusts.</param>
    /// <param name="sessions">Ends at retirement.</param>
    /// <param name="ceremonies">Likewise.</param>
    /// <param name="shares">Repairs, restores, deletes.</param>
    /// <param name="deletion">Deletes keys of clusters.</param>
    public ActionModule(
        EnclaveServices services,
        KeyModule keys,
        TrustModule trusts,
        SessionModule sessions,
        CeremonyModule ceremonies,
        ShareModule shares,
        KeyDeletion deletion
    )
    {
        (_keys, _trusts, _sessions, _ceremonies) = (keys, trusts, sessions, ceremonies);
        _requests = services.Requests;
        _actions = new ApprovedActions(
            services.Standing,
            services.Requests,
            services.Maker,
            services.Memberships,
            services.Recipients,
            keys.Imports,
            keys.Backups,
            keys.Restoring,
            trusts.Sealing,
            shares.Actions,
            deletion,
            new RootChanging(services.Clock, services.Certificates, services.Maker),
            DestroyKeys
        );
        _refusals = new TokenBucket(services.Time, CallNotes.RefusalBurst, CallNotes.RefusalsPerSecond);
    }

    /// <inheritdoc/>
    public void Register(CallTable calls)
    {
        calls.Add(EnclaveCallKind.Perform, PerformCall.Read, Perform, Performed.Write);
        calls.Urge(EnclaveCallKind.Perform, IsShortSignature);
    }

    // Other actions and batches take long. A body begins with its request, behind the length; a canonical request with its action.
    private static bool IsShortSignature(ReadOnlySpan<byte> body) =>
        body.Length is > sizeof(uint) and <= ShortCall
        && body[sizeof(uint)..].StartsWith("{\"action\":\"sign\""u8)
        && body.IndexOf("\"batch\":"u8) < 0;

    private Outcome<Performed> Perform(PerformCall call, CallContext context)
    {
        if (CallDocument.Is(call.Request.Span))
            return CheckSigningPhase(context) ?? _keys.Calls.Sign(call, context);
        if (!ApprovedRequest.Parse(call.Request).Is(out var approved, out var refusal))
            return refusal;
        if (approved.Call is not null)
            return Sign(approved, call, context);
        var document = approved.Document;
        var performed =
            document.Request is SignRequest
                ? context.Noted(Sign(approved, call, context), _ =>
                    AuditNote.Of(document, call.Approvals).ForItem(call.Request).Instead(approved.Instead)
                )
                : Act(document, call, context);
        if (performed.Refusal is null && context.State.Phase == EnclavePhase.Retired)
            _ceremonies.Table.Destroy();
        if (performed.Refusal is null && document.Request is DeleteKeyRequest)
            _ceremonies.Table.EndOver();
        if (performed.Refusal is { } refused && CallNotes.IsNoted(refused) && _refusals.TryTake())
            context.Note(AuditNote.Of(document, _requests.Own(document, call.Approvals, context.State), refused));
        return performed;
    }

    private Outcome<Performed> Sign(ApprovedRequest approved, PerformCall call, CallContext context) =>
        CheckSigningPhase(context)
        ?? (approved.Call is null ? _keys.Use.Sign(approved, call, context) : _keys.Calls.SignCovered(approved, call, context));

    private static Refusal? CheckSigningPhase(CallContext context) =>
        PhaseTable.Carries(context.State.Phase, PhaseTable.Sign) ? null : PhaseTable.Refused(context.State.Phase, $"'{PhaseTable.Sign}'");

    private Outcome<Performed> Act(RequestDocument document, PerformCall call, CallContext context)
    {
        // A held enclave has not read its journals, and may be let go at any moment: a new key comes only of a call that found it a member,
        // once the names that ceremonies wait for are claimed.
        var seen = context.State;
        _ceremonies.Table.Recall();
        if (seen.IsHeld && document.Request is CreateKeyRequest && Repetition.Find(document, seen) is null)
            return PhaseTable.Refused(seen.Phase, $"'{document.Request.Action}'");

        CheckedKey? key = null;
        if (_actions.Check(document, call, seen) is { } outcome && !outcome.Is(out key, out var refusal))
            return refusal;
        using (key)
            return context.Change(
                state => _actions.Carry(document, call, key, state).Then(step => KeepFreezes(document.Request, step, state)),
                _ => AuditNote.Of(document, _requests.Own(document, call.Approvals, seen))
            );
    }

    // In the restore's own step, so that the key is never usable without them. A repetition changes nothing.
    private static Outcome<Step<Performed>> KeepFreezes(Request request, Step<Performed> step, VaultState before) =>
        ReferenceEquals(step.Next, before) ? step : step with { Next = step.Next.WithFreezes(request.Freezes) };

    // At retirement, under the vault's gate; the vault sees to the D key itself.
    private void DestroyKeys(VaultState state)
    {
        state.Keys.Destroy();
        foreach (var wrap in state.WrapKeys)
            wrap.Scalar.Close();
        state.Chains.Close();
        state.Identity?.Key?.Dispose();
        _sessions.Dispose();
        _keys.Dispose();
        _trusts.Dispose();
    }
}
