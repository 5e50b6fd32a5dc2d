using System.Diagnostics;

namespace VaultGrid.Protocols.Sessions;

/// <summary>
/// One participant's part of one session, from its opening to its end, for any protocol: keeps the state, answers the same input again with
/// the same messages, and ends the session at any other input for a round that was answered. Any thread may call; calls wait for one
/// another.
/// </summary>
/// <remarks>
/// Messages of more than 8 KiB are kept only until the next step is taken: their receivers have answered them by then. Repeating their
/// input afterwards gives no message and no fault.
/// </remarks>
[DebuggerDisplay("SessionRun(redacted)")]
public sealed class SessionRun : IDisposable
{
    private const int LongestKept = 8 * 1024;

    private readonly Lock _gate = new();
    private readonly Dictionary<byte, (Hash256 Input, IReadOnlyList<RoundMessage> Send, SessionFault? Fault)> _answered = [];

    [DebuggerBrowsable(DebuggerBrowsableState.Never)]
    private ISessionParty? _party;

    private SessionFault? _fault;

    /// <param name="opened">What opening the session gave.</param>
    public SessionRun(SessionStep opened)
    {
        ArgumentNullException.ThrowIfNull(opened);
        Opening = opened switch
        {
            SessionStep.Continues step => step.Send,
            SessionStep.Ends step => step.Send,
            SessionStep.Aborts => [],
            _ => throw new InvalidOperationException("An unlisted step."),
        };
        Settle(opened);
    }

    /// <summary>What the opening sends.</summary>
    public IReadOnlyList<RoundMessage> Opening { get; private set; }

    /// <summary>True once no secret is left: the part is over, or the session aborted.</summary>
    public bool HasEnded
    {
        get
        {
            lock (_gate)
                return _party is null;
        }
    }

    /// <summary>Why the session ended early, or null.</summary>
    public SessionFault? Fault
    {
        get
        {
            lock (_gate)
                return _fault;
        }
    }

    /// <summary>True for a message that a repetition can still be answered with.</summary>
    /// <param name="message">Its <see cref="RoundMessage.Hash"/>.</param>
    public bool Keeps(Hash256 message)
    {
        lock (_gate)
            return Opening.Concat(_answered.Values.SelectMany(answer => answer.Send)).Any(kept => kept.Hash == message);
    }

    /// <summary>Takes one step, or repeats the answer to one.</summary>
    /// <returns>What to send, or the fault that ended the session.</returns>
    public (IReadOnlyList<RoundMessage> Send, SessionFault? Fault) Receive(SessionInput input)
    {
        ArgumentNullException.ThrowIfNull(input);
        lock (_gate)
        {
            if (_answered.TryGetValue(input.Round, out var earlier))
            {
                if (earlier.Input == input.Hash)
                    return (earlier.Send, earlier.Fault);
                End(
                    input.Messages is [var message, ..]
                        ? new SessionFault.Equivocated(message.From, input.Round)
                        : new SessionFault.Refused(new(RefusalCode.RequestConflict, "this session serves another request"))
                );
                return ([], _fault);
            }
            if (_party is null)
                return ([], _fault ?? new SessionFault.Refused(new(RefusalCode.RequestUnknown, "this session has ended")));

            var party = _party;
            _party = null;
            SessionStep step;
            using (party)
                step = party.Receive(input);
            DropLongMessages();
            var (send, fault) = Answer(step);
            _answered[input.Round] = (input.Hash, send, fault);
            Settle(step);
            return (send, fault);
        }
    }

    /// <summary>Ends the session from outside: it expired, or the coordinator gave it up.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            if (_party is not null)
                End(new SessionFault.Refused(new(RefusalCode.RequestUnknown, "this session was given up")));
        }
    }

    /// <summary>Always the same text.</summary>
    public override string ToString() => "SessionRun(redacted)";

    private static (IReadOnlyList<RoundMessage>, SessionFault?) Answer(SessionStep step) =>
        step switch
        {
            SessionStep.Continues continues => (continues.Send, null),
            SessionStep.Ends ends => (ends.Send, null),
            SessionStep.Aborts aborts => ([], aborts.Fault),
            _ => throw new InvalidOperationException("An unlisted step."),
        };

    private void Settle(SessionStep step)
    {
        if (step is SessionStep.Continues continues)
            _party = continues.Next;
        if (step is SessionStep.Aborts aborts)
            _fault = aborts.Fault;
    }

    // A session that had ended well before keeps its answers but not its good name.
    private void End(SessionFault fault)
    {
        _party?.Dispose();
        _party = null;
        _fault ??= fault;
        DropLongMessages();
    }

    private void DropLongMessages()
    {
        if (Opening.Any(IsLong))
            Opening = [];
        foreach (var (round, answer) in _answered.Where(entry => entry.Value.Send.Any(IsLong)).ToList())
            _answered[round] = answer with { Send = [] };

        static bool IsLong(RoundMessage message) => message.Body.Length > LongestKept;
    }
}
