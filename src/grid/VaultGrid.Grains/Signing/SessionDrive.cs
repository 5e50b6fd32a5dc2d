using System.Security.Cryptography;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Signing;

/// <summary>
/// Drives one try, whatever its protocol: opens every signer's part, and carries packets between them until none is left to carry or one
/// has failed. Steps of different signers run side by side. It opens no packet, and a packet that leads nowhere is its sender's fault.
/// </summary>
/// <remarks>Used once, on the turns of one activation, so its fields need no lock.</remarks>
internal sealed class SessionDrive(SessionCoordination coordination, SigningGroup group, ImmutableArray<NodeId> signers)
{
    private const byte Opening = 0;

    private readonly ISessionFlow _flow = group.Flow;
    private readonly PacketRouter _router = new(group.Flow, signers.Length);
    private readonly IEnclavePort[] _enclaves = [.. signers.Select(group.Reach)];
    private readonly List<SessionStepEntry> _steps = [];
    private readonly List<SessionMishap> _failures = [];
    private readonly HashSet<NodeId> _awaited = [];
    private readonly List<SessionMishap> _missedLinks = [];
    private List<LinkSession> _links = [];
    private Hash256 _id;
    private CancellationToken _deadline;
    private bool _isPreparing;

    // The job of a prepared session, which its signers get in the request round.
    private SigningJob? _resumedFor;

    /// <summary>Called whenever steps were sent: openings keep the processors busy, the steps after them leave some idle.</summary>
    public Action? Meanwhile { get; init; }

    /// <summary>The signers, in the plan's order.</summary>
    public ImmutableArray<NodeId> Signers => signers;

    /// <summary>Null while a signer's session key is missing.</summary>
    public SessionPlan? Plan { get; private set; }

    /// <summary>The signers that haven't answered their last call, of this try or of a link that it waits for.</summary>
    public IEnumerable<NodeId> Awaited => _awaited.Union(_links.SelectMany(link => link.Drive.Awaited));

    /// <summary>Everything that signers sent to the coordinator.</summary>
    public IReadOnlyList<SessionPacket> Published => _router.Published;

    /// <summary>The packets that the signature is made of.</summary>
    public IReadOnlyList<SessionPacket> Results => [.. Published.Where(IsResult)];

    /// <summary>All signers of a round are heard before any is judged, so there may be several; in the signers' order.</summary>
    public ImmutableArray<SessionMishap> Failures => HasFailed ? [.. _failures.OrderBy(failure => signers.IndexOf(failure.Node))] : [];

    public bool HasFailed => _failures.Count > 0;

    /// <summary>True for a try that began as a presignature.</summary>
    public bool IsResumed => _resumedFor is not null;

    /// <summary>Those of the failures in which a signer lacks its link with the one culprit.</summary>
    public IReadOnlyList<SessionMishap> MissedLinks => _missedLinks;

    /// <summary>True where a check of linked signers has failed, other than that of their links.</summary>
    public bool HasFailedCheck =>
        _flow.HasLinks && _failures.Except(_missedLinks).Any(failure => failure.KnownCode() == RefusalCode.SessionAborted);

    /// <summary>True where a signer has refused what may be another signer's fault.</summary>
    public bool IsDisputed => _failures.Exists(failure => IsAboutPeers(failure.KnownCode()));

    /// <summary>Runs the whole protocol.</summary>
    public async Task SignAsync(SigningJob job, CancellationToken deadline)
    {
        _deadline = deadline;
        if (await PlanAsync(job.Purpose, job.Subject) is { } plan)
            await OpenAsync(new OpenSessionCall(plan, job.Request, job.Approvals));
        RequireResult();
    }

    /// <summary>Runs the protocol up to where it needs the request.</summary>
    /// <returns>Null where that failed.</returns>
    public async Task<Presignature?> PrepareAsync(CancellationToken deadline)
    {
        (_deadline, _isPreparing) = (deadline, true);
        if (await PlanAsync(SessionPurpose.Presign, default) is { } plan)
            await OpenAsync(new OpenSessionCall(plan, default, []));
        return !HasFailed
            ? new Presignature(Plan!, signers, [.. _steps], [.. Published.Where(packet => _flow.IsBroadcast(packet.Round))])
            : null;
    }

    /// <summary>Brings a prepared session its request, and runs the rest of the protocol.</summary>
    public async Task ResumeAsync(Presignature presignature, SigningJob job, CancellationToken deadline)
    {
        var round = _flow.RequestRound ?? throw new InvalidOperationException($"{_flow.Protocol} has no presignatures.");
        (_deadline, _resumedFor, _id, Plan) = (deadline, job, presignature.Plan.Session, presignature.Plan);
        _steps.AddRange(presignature.Steps);
        _router.Resume(round, presignature.Broadcasts);

        var running = AdvanceAsync();
        var announced = Announce(job);
        await running;

        // The others have seen the request too. Their word on it spares a second try that would only ask for it.
        if (_failures.Exists(failure => failure.KnownCode()?.IsFinal() is true))
        {
            foreach (var (node, answer) in announced)
            {
                if ((await answer).Refusal is { } refusal && refusal.Code.IsFinal())
                    Fail(round, node, refusal);
            }
        }

        RequireResult();
    }

    /// <summary>Has every signer wipe its part.</summary>
    public void Abandon()
    {
        if (Plan is not null)
            group.Close(_id, signers);
    }

    /// <summary>Ends the try.</summary>
    public void Fail(byte round, NodeId node, Refusal why, params ImmutableArray<NodeId> culprits) =>
        _failures.Add(new SessionMishap(round, node, why.Code.Name(), why.Detail, culprits));

    /// <summary>The try as a journal has it.</summary>
    public SessionTry ToJournal() => new(_id, IsResumed, signers, [.. _steps], Failures);

    private async Task<SessionPlan?> PlanAsync(SessionPurpose purpose, ReadOnlyMemory<byte> subject)
    {
        _id = new Hash256(RandomNumberGenerator.GetBytes(Hash256.Length));
        if (group.Candidates.Home is { } home)
            _id = SiteSessionId.Of(home, _id);
        var keys = await Task.WhenAll(signers.Select(SessionKeyAsync));
        if (HasFailed)
            return null;
        var key = group.Key;
        return Plan = new SessionPlan(_flow.Protocol, _flow.Version, _id, key.Hash, key.ShareVersion, purpose, subject, keys!);
    }

    private async Task<SignedStatement?> SessionKeyAsync(NodeId node, int place)
    {
        _awaited.Add(node);
        var outcome = await coordination.SessionKeys.GetAsync(node, _enclaves[place], _deadline);
        _awaited.Remove(node);
        if (!outcome.Is(out var statement, out var refusal))
            Fail(Opening, node, refusal);
        return statement;
    }

    // No step is sent before every part is open.
    private async Task OpenAsync(OpenSessionCall call)
    {
        if (group.Links is { } links)
            await AwaitLinksAsync(links);
        if (HasFailed)
            return;
        await Task.WhenAll(signers.Select((_, place) => AskAsync(Opening, place, call)));
        await AdvanceAsync();
    }

    private async Task AwaitLinksAsync(LinkMaker links)
    {
        _links = links.Of(group, signers);
        var made = Task.WhenAll(_links.Select(link => link.Made));
        await made.WaitAsync(_deadline)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        if (!made.IsCompleted)
        {
            Fail(Opening, Awaited.FirstOrDefault(signers[0]), new Refusal(RefusalCode.EnclaveDetached, "its links were not made in time"));
            return;
        }

        await made;

        // A node that is down fails each of its links, and counts once. What names nobody in a pair names nobody here.
        _failures.AddRange(
            _links
                .SelectMany(link => link.Drive.Failures)
                .DistinctBy(failure => failure.Node)
                .Select(failure => failure.Culprits.Length > 1 ? failure with { Culprits = signers } : failure)
        );
    }

    private Task AdvanceAsync()
    {
        var steps = new List<Task>();
        while (!HasFailed && _router.TryTakeStep(out var step))
        {
            if (!_isPreparing || step.Round != _flow.RequestRound)
                steps.Add(StepAsync(step));
        }

        if (!HasFailed)
            Meanwhile?.Invoke();
        return Task.WhenAll(steps);
    }

    private async Task StepAsync(DueStep step)
    {
        var job = step.Round == _flow.RequestRound ? _resumedFor : null;
        await AskAsync(
            step.Round,
            step.Place,
            new StepSessionCall(_id, step.Round, step.Packets, job?.Request ?? default, job?.Approvals ?? [])
        );
        _router.End(step);
        await AdvanceAsync();
    }

    private async Task AskAsync(byte round, int place, EnclaveCall<SessionAnswer> call)
    {
        var (node, started) = (signers[place], coordination.Time.GetTimestamp());
        using var span = SessionInstruments.Round(_flow.Protocol, round, node);
        _awaited.Add(node);
        var outcome = await _enclaves[place].AskAsync(call, _deadline);
        _awaited.Remove(node);

        var elapsed = coordination.Time.GetElapsedTime(started);
        coordination.Instruments.OnRound(_flow.Protocol, round, outcome.Refusal?.Code, elapsed);
        var isAnswered = outcome.Is(out var answer, out var refusal);
        if (group.HasJournal)
            _steps.Add(new SessionStepEntry(round, node, elapsed, isAnswered ? [.. answer!.Packets.Select(HashOf)] : []));

        if (!isAnswered)
            Fail(round, node, refusal!, IsAboutPeers(refusal!.Code) ? Suspects(node, IsAboutMail(call, refusal) ? signers : []) : []);
        else if (answer!.Failure is { Kind: SessionFailureKind.Unlinked } unlinked && IsPeer(unlinked.Detail, place))
            MissLink(round, node, signers[unlinked.Detail]);
        else if (answer.Failure is { } failure)
            Fail(round, node, new Refusal(RefusalCode.SessionAborted, failure.Why), Suspects(node, failure.Culprits));
        else if (!answer.Packets.All(packet => packet.Session == _id && _router.TryPost(place, packet)))
            Fail(round, node, new Refusal(RefusalCode.SessionMismatch, "it sent a packet that leads nowhere"), node);
    }

    // Of a shared key's signers, one is named only where the report leaves no other. Else all are suspected alike, which names nobody:
    // suspecting the reporter alone would put a liar before the honest holders that it makes fail.
    private ImmutableArray<NodeId> Suspects(NodeId reporter, IEnumerable<NodeId> reported)
    {
        if (!group.Key.Kind.IsShared())
            return [.. reported];
        return signers.Remove(reporter).Intersect(reported).ToList() is [var only] ? [only] : signers;
    }

    // An honest holder also refuses like this for a peer's session key, device, revocation list or packet.
    private bool IsAboutPeers(RefusalCode? code) =>
        group.Key.Kind.IsShared()
        && code
            is RefusalCode.SessionMismatch
                or RefusalCode.NodeNotMember
                or RefusalCode.RevocationsMissing
                or RefusalCode.RevocationsOverdue;

    // Only its receiver can open a sealed packet, so nobody knows which of them spoiled it.
    private bool IsAboutMail(EnclaveCall<SessionAnswer> call, Refusal refusal) =>
        _flow.HasLinks && refusal.Code == RefusalCode.SessionMismatch && call is StepSessionCall { Packets.Count: > 0 };

    private bool IsPeer(byte other, int place) => group.Links is not null && other < signers.Length && other != place;

    // A prepared session has no links here: it may have been made with older ones, and the next try finds out.
    private void MissLink(byte round, NodeId node, NodeId peer)
    {
        _links.Find(link => link.Drive.Signers.Contains(node) && link.Drive.Signers.Contains(peer))?.Miss();
        Fail(round, node, new Refusal(RefusalCode.SessionAborted, $"it has no link with {peer}, or not the one that {peer} names"), peer);
        _missedLinks.Add(_failures[^1]);
    }

    // Signers that get the request only with others' packets can check it while those work.
    private List<(NodeId Node, Task<Outcome<Done>> Answer)> Announce(SigningJob job) =>
        [
            .. signers
                .Where((node, place) => !_flow.BeginsRequest(place, signers.Length) && group.Candidates.TakesHints(node))
                .Select(node =>
                    (node, group.Reach(node).AskAsync(new AnnounceRequestCall(_id, job.Request, job.Approvals), CancellationToken.None))
                ),
        ];

    private bool IsResult(SessionPacket packet) => !_flow.IsBroadcast(packet.Round);

    private void RequireResult()
    {
        if (HasFailed || Published.Any(IsResult))
            return;

        // Where some have broadcast, the round waits for those that haven't.
        ImmutableArray<NodeId> mute = [.. signers.Where((_, place) => Published.All(packet => packet.Sender != place))];
        var culprits = mute.IsEmpty ? signers : mute;
        Fail(Opening, culprits[0], new Refusal(RefusalCode.SessionMismatch, "the session ended without a result"), culprits);
    }

    private static Hash256 HashOf(SessionPacket packet)
    {
        var writer = new WireWriter();
        SessionPacket.Write(writer, packet);
        return Hash256.Sha256(writer.Written);
    }
}
