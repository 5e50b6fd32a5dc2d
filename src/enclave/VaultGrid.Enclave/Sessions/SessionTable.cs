using System.Collections.Concurrent;
using System.Security.Cryptography;
using VaultGrid.Protocols.Sessions;

namespace VaultGrid.Enclave;

/// <summary>
/// The sessions that this enclave takes part in, whatever their protocol: opened after every check, bounded, given up when their time is
/// over, and never opened twice. In memory only: a restarted enclave knows none. Any thread may call.
/// </summary>
internal sealed class SessionTable(
    EnclaveClock clock,
    Standing standing,
    SessionGate gate,
    SessionApproval approvals,
    SessionKeys keys,
    IReadOnlyList<ISessionProtocol> protocols,
    INonceWitness? witness
) : IDisposable
{
    /// <summary>The places for sessions that hold secrets (<see cref="SessionPlan.Places"/>). Those that are over take none.</summary>
    public const int Capacity = 1024;

    /// <summary>The most sessions at all: those that are over are kept for repetitions.</summary>
    public const int MostKept = 4 * Capacity;

    /// <summary>How long a session for a request, an audit or a link lives.</summary>
    public static readonly TimeSpan Life = TimeSpan.FromMinutes(2);

    /// <summary>How long a prepared session waits for its request.</summary>
    public static readonly TimeSpan PreparedLife = TimeSpan.FromHours(1);

    // So many at once, so that the walk over all sessions is rare.
    private const int EvictedTogether = 16;

    private readonly ConcurrentDictionary<Hash256, LiveSession> _sessions = new();
    private readonly RandomNumberGenerator _random = RandomNumberGenerator.Create();
    private int _disposed;
    private int _taken;
    private int _kept;

    /// <summary>How many sessions hold secrets.</summary>
    public int Live => _sessions.Count(entry => !entry.Value.HasEnded);

    /// <summary>True for a session that was opened without a request, and has been brought none.</summary>
    public bool IsPresigning(Hash256 id) => _sessions.TryGetValue(id, out var session) && session.IsPresigning;

    /// <summary>The session key of this hour, signed. A node that is to be a member has one too: backups are opened for it.</summary>
    public Outcome<SignedStatement> SessionKey(VaultState state)
    {
        var stands = state.Phase == EnclavePhase.Member ? standing.Member(state) : standing.Certified(state);
        if (!stands.Is(out _, out var refusal))
            return refusal;
        var statement = keys.Current(state.Identity!).Statement;
        return new SignedStatement(statement.ToBytes(), state.Certificate!.Der, statement.Signature);
    }

    /// <summary>Opens this enclave's part, or repeats what it answered.</summary>
    public Outcome<SessionAnswer> Open(OpenSessionCall call, CallContext context)
    {
        var state = context.State;
        if (!standing.Member(state).Is(out _, out var refusal))
            return refusal;
        if (!gate.Check(call.Plan, state).Is(out var cast, out refusal))
            return refusal;
        if (_sessions.TryGetValue(call.Plan.Session, out var known))
        {
            if (IsUncounted(known, context))
                return SealedVault.Waits();
            if (IsOvertakenByFreeze(known, context))
                return LiveSession.Unknown(call.Plan.Session);
            return known.Cast.Header.Equals(cast.Header)
                ? known.Open(state.Identity!.Key!)
                : new Refusal(RefusalCode.SessionConflict, "another session has this id");
        }

        return Begin(call, cast, context).Is(out var session, out refusal) ? session.Open(state.Identity!.Key!) : refusal;
    }

    /// <summary>Takes one step of a session.</summary>
    public Outcome<SessionAnswer> Step(StepSessionCall call, CallContext context)
    {
        var state = context.State;
        if (!Find(call.Session, state).Is(out var session, out var refusal))
            return refusal;
        if (IsUncounted(session, context))
            return SealedVault.Waits();
        if (IsOvertakenByFreeze(session, context))
            return LiveSession.Unknown(call.Session);

        ApprovedMessage? approved = null;
        var header = session.Cast.Header;
        if (!call.Request.IsEmpty)
        {
            if (!TakesRequest(session, state).Is(out var key, out refusal))
                return refusal;
            if (!approvals.Request(header, call.Request, call.Approvals, key, context).Is(out approved, out refusal))
                return refusal;

            session.Counted = context.LeftWaiting ?? session.Counted;
            session.Freezes ??= state.Freezes.OfKey(key.Hash);

            // It is on its way to disk while the step is taken.
            session.Tell(CallNotes.Requested(key.Hash, call.Session, call.Request, call.Approvals), isAhead: false, context.NoteAhead);
        }

        return session.Step(call, approved, state.Identity!.Key!, _random, witness, nodes => CountAlarm(header.Key, nodes, context));
    }

    /// <summary>
    /// Looks at the request that a prepared session is about to be brought, and has the log tell of the first that is good. What the
    /// session may do does not change.
    /// </summary>
    public Outcome<Done> Announce(AnnounceRequestCall call, CallContext context)
    {
        var state = context.State;
        if (!Find(call.Session, state).Is(out var session, out var refusal))
            return refusal;
        if (!TakesRequest(session, state).Is(out var key, out refusal))
            return refusal;
        if (!approvals.Announced(session.Cast.Header, call.Request, call.Approvals, key, state).Is(out _, out refusal))
            return refusal;
        session.Tell(CallNotes.Requested(key.Hash, call.Session, call.Request, call.Approvals), isAhead: true, context.Note);

        // Whoever brings the request next waits for the entry: it goes to disk now, once this is answered.
        context.Entries.WaitForNone(isNeeded: true);
        return default(Done);
    }

    /// <summary>Gives a session up.</summary>
    public Outcome<Done> Close(CloseSessionCall call)
    {
        if (_sessions.TryGetValue(call.Session, out var session))
            Forget(session);
        return default(Done);
    }

    /// <summary>Gives up all sessions of a key: its shares were replaced, and what was begun with the old ones dies with them.</summary>
    public void EndOf(Hash256 key)
    {
        foreach (var (_, session) in _sessions)
        {
            if (session.Cast.Header.Key == key)
                Forget(session);
        }
    }

    /// <summary>
    /// Gives up what has lived too long; then, of what is over, as much as is too many. On a timer, and where the table is full.
    /// </summary>
    public void Sweep() => Sweep(MostKept);

    // An opening that finds the table full makes room for many more at once, so that the walk over all sessions is rare.
    private void Sweep(int most)
    {
        var now = clock.Now;
        foreach (var (_, session) in _sessions)
        {
            if (session.Until < now)
                Forget(session);
        }

        var spare = Volatile.Read(ref _kept) - most;
        if (spare <= 0)
            return;
        foreach (var session in _sessions.Values.Where(session => session.HasEnded).OrderBy(session => session.Until).Take(spare))
            Forget(session);
    }

    /// <summary>Wipes all sessions, for good.</summary>
    public void Dispose()
    {
        Volatile.Write(ref _disposed, 1);
        foreach (var session in _sessions.Values)
            Forget(session);
    }

    // The answer to the call that took the step is held back. Another call must not fetch it, or go on without it.
    private static bool IsUncounted(LiveSession session, CallContext context) => session.Counted?.Next.Version > context.State.Version;

    // A coordinator could keep an admitted session back until after the receipt. What the freeze doesn't concern passes in a new one.
    private static bool IsOvertakenByFreeze(LiveSession session, CallContext context) =>
        session.Freezes is { } admitted && admitted != context.State.Freezes.OfKey(session.Cast.Header.Key);

    // Before the answer leaves: an alarm that could be undone by a restart would be none.
    private static Refusal? CountAlarm(Hash256 key, IReadOnlyList<NodeId> nodes, CallContext context) =>
        context
            .Change(state =>
                (Outcome<Step<Done>>)
                    new Step<Done>(
                        state with
                        {
                            Alarms = state.StandingAlarms.Raise(key, nodes, state.Keys),
                        },
                        default,
                        Note: CallNotes.Alarm(key, nodes)
                    )
            )
            .Refusal;

    private Outcome<LiveSession> Find(Hash256 id, VaultState state)
    {
        if (!standing.Member(state).Is(out _, out var refusal))
            return refusal;
        if (!_sessions.TryGetValue(id, out var session))
            return LiveSession.Unknown(id);
        if (session.Until >= clock.Now)
            return session;
        Forget(session);
        return LiveSession.Unknown(id);
    }

    private static Outcome<VaultKey> TakesRequest(LiveSession session, VaultState state)
    {
        var header = session.Cast.Header;
        if (header.Subject is not SessionSubject.Presign)
            return new Refusal(RefusalCode.SessionMismatch, "only a prepared session takes a request later");
        if (!state.Keys.Find(header.Key).Is(out var key, out var refusal))
            return refusal;
        return header.ShareVersion == key.Material.Version ? key : LiveSession.Unknown(header.Session);
    }

    // Order: key, its version and kind, alarms, room, request and approvals; then the id is spent; then the protocol opens.
    // Only a session that has opened evicts others.
    private Outcome<LiveSession> Begin(OpenSessionCall call, SessionCast cast, CallContext context)
    {
        var (header, state) = (cast.Header, context.State);
        if (protocols.FirstOrDefault(known => known.Name == header.Protocol) is not { } protocol)
            return new Refusal(RefusalCode.InputUnsupported, $"this enclave does not run the protocol '{header.Protocol}'");
        if (!state.Keys.Find(header.Key).Is(out var key, out var refusal))
            return refusal;
        if (header.ShareVersion != key.Material.Version)
            return new Refusal(
                RefusalCode.SessionMismatch,
                $"'{key.Birth.KeyId}' has shares of version {key.Material.Version}, not {header.ShareVersion}"
            );
        if (!protocol.Accepts(key.Birth.Kind))
            return new Refusal(
                RefusalCode.KeyUnknown,
                $"'{key.Birth.KeyId}' is no key of {protocol.Name}: its kind is {key.Birth.Kind.Name()}"
            );
        if (state.StandingAlarms.Blocks(key.Hash, cast.Others))
            return new Refusal(
                RefusalCode.SessionAlarmed,
                $"what {string.Join(", ", cast.Others)} sent failed checks too often: administrators have to look into it"
            );
        if (Shareholders.Impostor(key, cast.Peers, state) is { } impostor)
            return new Refusal(RefusalCode.SessionMismatch, $"another device key of node {impostor.Node} holds the share of this key");

        // Before the rules: a holder that awaits its repair admits nothing under a total, and that refusal would end the payment.
        if (key.Material is Share { Secret: null })
            return key.NoShare();
        if (state.NamesDevices && key.Material is DealtShare dealt)
        {
            if (!dealt.SessionProof(header).Is(out var proof, out refusal))
                return refusal;
            cast = cast with { Proof = proof };
        }

        // Presignatures only save time. They give way to requests and links, or those of a lost silo would keep both out for an hour.
        var (places, isPresignature) = (call.Plan.Places, header.Subject is SessionSubject.Presign && protocol.Signs);
        if (!TryTake(places, mayEvict: !isPresignature))
            return new Refusal(RefusalCode.EnclaveBusy, $"sessions that are under way take all {Capacity} places");
        LiveSession? opened = null;
        try
        {
            if (!approvals.Opening(header, call, key, context).Is(out var approved, out refusal))
                return refusal;
            if (cast.Own.Claim(header.Session) is { } claimed)
                return claimed;
            if (!cast.Own.TryHold(out var own))
                return new Refusal(RefusalCode.SessionUnknown, "the session key is gone");
            var message = approved is [var only] ? only : null;
            if (!protocol.Open(key, header, cast.Place, message, _random).Is(out var opening, out refusal))
            {
                own.Dispose();
                return refusal;
            }

            opened = new LiveSession(cast, opening, own, clock.Now + (isPresignature ? PreparedLife : Life), () => GiveBack(places))
            {
                Counted = context.LeftWaiting,
                Freezes = header.Subject is SessionSubject.Request ? state.Freezes.OfKey(key.Hash) : null,
                EvictablePlaces = isPresignature ? places : 0,
            };
        }
        finally
        {
            if (opened is null)
                GiveBack(places);
        }

        if (!opened.HasEnded && !isPresignature)
            EvictExcess();
        if (!_sessions.TryAdd(header.Session, opened))
        {
            // The same id under the session keys of two hours, at the same moment.
            opened.Dispose();
            return new Refusal(RefusalCode.SessionConflict, "another session has this id");
        }

        Interlocked.Increment(ref _kept);
        if (Volatile.Read(ref _kept) > MostKept)
            Sweep(MostKept - Capacity);

        // Whoever ended the key's sessions since the state was looked at didn't see this one.
        var isCurrent = context.State.Keys.Find(header.Key).Is(out var current, out _) && current.Material.Version == header.ShareVersion;
        if (Volatile.Read(ref _disposed) != 0 || !isCurrent)
            Forget(opened);
        return opened;
    }

    // Taken before a session opens and given back when its last secret is gone: many openings at once can't pass the limit together.
    private bool TryTake(int places, bool mayEvict)
    {
        if (Interlocked.Add(ref _taken, places) <= Capacity)
            return true;
        Sweep();
        var evictable = mayEvict ? Presignatures().Sum(session => session.EvictablePlaces) : 0;
        if (Volatile.Read(ref _taken) - evictable <= Capacity)
            return true;
        GiveBack(places);
        return false;
    }

    private void GiveBack(int places) => Interlocked.Add(ref _taken, -places);

    private void EvictExcess()
    {
        if (Volatile.Read(ref _taken) <= Capacity)
            return;
        foreach (var oldest in Presignatures().OrderBy(session => session.Until))
        {
            Forget(oldest);
            if (Volatile.Read(ref _taken) <= Capacity - EvictedTogether)
                return;
        }
    }

    private IEnumerable<LiveSession> Presignatures() =>
        _sessions.Values.Where(session => session is { EvictablePlaces: > 0, IsPresigning: true, HasEnded: false });

    private void Forget(LiveSession session)
    {
        if (_sessions.TryRemove(new(session.Cast.Header.Session, session)))
            Interlocked.Decrement(ref _kept);
        session.Dispose();
    }
}
