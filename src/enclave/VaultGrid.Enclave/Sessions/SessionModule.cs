using VaultGrid.Protocols.Dkls;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Enclave;

/// <summary>Sessions of several nodes, and which entry of the audit log their answers wait for.</summary>
internal sealed class SessionModule : IEnclaveModule
{
    private readonly EnclaveServices _services;
    private readonly LinkTable _links = new();
    private readonly SessionTable _table;
    private readonly SharedAggregation _aggregation;
    private readonly ITimer _hourly;

    /// <param name="services">What all subjects use.</param>
    /// <param name="rules">Asks keys' rules.</param>
    /// <param name="witness">Told of every nonce that is spent: in tests of what is above an enclave; null in service.</param>
    public SessionModule(EnclaveServices services, RuleGate rules, INonceWitness? witness)
    {
        _services = services;
        var gate = new SessionGate(services.Peers, services.SessionKeys);
        _table = new SessionTable(
            services.Clock,
            services.Standing,
            gate,
            new SessionApproval(services.Requests, services.Calls, rules, services.Audits),
            services.SessionKeys,
            Protocols(_links),
            witness
        );
        _aggregation = new SharedAggregation(services.Standing, gate);
        var vault = services.Vault;
        Filling = new NoiseFilling(
            () => vault.State.Keys.All.Select(key => key.Material).OfType<DealtShare>().Select(dealt => dealt.Share),
            () => vault.State.Keys,
            services.Peers.FillOne
        );
        _hourly = services.Time.CreateTimer(_ => TurnSessionKey(), null, TimeSpan.Zero, SessionKeys.Period);
    }

    /// <summary>How many sessions hold secrets.</summary>
    public int Live => _table.Live;

    /// <summary>Uses idle time for what sessions will need.</summary>
    public NoiseFilling Filling { get; }

    /// <summary>The protocols that sessions run.</summary>
    public static ISessionProtocol[] Protocols(LinkTable links) =>
        [new EcdsaSessions(), new FrostSessions(), new BlsSessions(), new DklsSessions(links), new LinkSessions(links)];

    /// <summary>Gives up all sessions and links of a key: its shares were replaced or destroyed.</summary>
    public void EndOf(Hash256 key)
    {
        _table.EndOf(key);
        _links.Burn(key);
    }

    /// <inheritdoc/>
    public void Register(CallTable calls)
    {
        calls.Add(EnclaveCallKind.SessionKey, SessionKeyCall.Read, (_, context) => _table.SessionKey(context.State), SignedStatement.Write);
        calls.Add(EnclaveCallKind.OpenSession, OpenSessionCall.Read, Open, SessionAnswer.Write);
        calls.Add(EnclaveCallKind.StepSession, StepSessionCall.Read, Step, SessionAnswer.Write);
        calls.Add(EnclaveCallKind.AnnounceRequest, AnnounceRequestCall.Read, _table.Announce);
        calls.Add(EnclaveCallKind.CloseSession, CloseSessionCall.Read, (call, _) => _table.Close(call));
        calls.Add(
            EnclaveCallKind.Aggregate,
            AggregateCall.Read,
            (call, context) => _aggregation.Aggregate(call, context.State),
            AggregateAnswer.Write
        );
        calls.Urge(EnclaveCallKind.AnnounceRequest);
        calls.Urge(EnclaveCallKind.OpenSession, IsOpeningAwaited);
        calls.Urge(EnclaveCallKind.StepSession, IsStepAwaited);
    }

    /// <inheritdoc/>
    public void Sweep() => _table.Sweep();

    /// <inheritdoc/>
    public void Dispose()
    {
        _hourly.Dispose();
        _table.Dispose();
        _links.Dispose();
        _services.SessionKeys.Dispose();
    }

    // Nobody waits for a session to be prepared, and a signature that comes meanwhile must not wait for its powers.
    private static bool IsOpeningAwaited(ReadOnlySpan<byte> body)
    {
        var reader = new WireReader(body);
        return SessionPlan.Read(ref reader).Purpose != SessionPurpose.Presign;
    }

    private bool IsStepAwaited(ReadOnlySpan<byte> body)
    {
        // Mostly the session's id decides, and the packets needn't be copied.
        var reader = new WireReader(body);
        return !_table.IsPresigning(new WireReader(body).Hash()) || !StepSessionCall.Read(ref reader).Request.IsEmpty;
    }

    // What an opening sends signs nothing yet: its entry goes before those of the steps that follow, and they wait for it; one that is the
    // whole part waits itself.
    private Outcome<SessionAnswer> Open(OpenSessionCall call, CallContext context)
    {
        var opened = context.Noted(_table.Open(call, context), _ => CallNotes.Opened(call));
        if (opened.Is(out var answer, out _) && !answer.HasEnded)
            context.Entries.WaitForNone(isNeeded: call.Plan.Purpose != SessionPurpose.Presign);
        return opened;
    }

    // A part's last step waits until the log tells of its opening or request; not for its own entry, which says that it is over. One that
    // was spoiled waits for the entry that says so. What an earlier step sends signs nothing yet, like an opening's.
    private Outcome<SessionAnswer> Step(StepSessionCall call, CallContext context)
    {
        var (stepped, request) = (_table.Step(call, context), context.Entries.Awaited);
        _ = context.Noted(stepped, answer => CallNotes.Stepped(call, answer));
        if (!stepped.Is(out var answer, out _) || answer.Failure is not null)
            return stepped;
        if (context.Entries.Awaited > request)
            context.Entries.WaitForThoseBefore();
        else if (!answer.HasEnded)
            context.Entries.WaitForNone(isNeeded: true);
        return stepped;
    }

    // On a timer: a fault here must not end the process; the next call that needs a session key makes one, or says why not.
    private void TurnSessionKey()
    {
        try
        {
            new CallContext(EnclaveCallKind.Join, _services.Vault).Exclusive<Done>(state =>
            {
                _services.SessionKeys.Current(state.Identity!);
                return default(Done);
            });
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            Notices.Failed("the session key could not be renewed", fault);
        }
    }
}
