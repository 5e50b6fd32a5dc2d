using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Totals;

namespace VaultGrid.Grains.Signing;

/// <summary>
/// The coordinator of one signature, for every protocol. It takes a presignature or chooses signers, and tries others after a failure or
/// beside a slow try, until a signature verifies, a refusal is final, nobody is left or the time is over.
/// </summary>
/// <remarks>
/// It isn't trusted: a wrong decision costs tries, never a key. Each try is a session of its own, with its own id and nonces. Used once,
/// on the turns of one activation.
/// </remarks>
internal sealed class SessionRunner(SessionCoordination coordination, SigningGroup group, SigningJob job)
{
    private static readonly Refusal NoSignature = new(RefusalCode.GridUnavailable, "the key's holders made no signature in time");

    private readonly ISessionFlow _flow = group.Flow;
    private readonly SessionFailures _failures = group.NewFailures();
    private readonly List<Try> _running = [];
    private readonly ImmutableArray<SessionTry>.Builder _ended = ImmutableArray.CreateBuilder<SessionTry>();
    private bool _hasRefreshed;
    private bool _isHedging;

    // Tries that only found links or room missing. They don't count towards the limit: each kind has a bound of its own.
    private int _excused;

    // The signers for whom room was just made. Others would count a small payment a second time.
    private ImmutableArray<NodeId>? _again;

    /// <summary>Null where the key's holders pool no totals.</summary>
    public Shortage? Shortage { get; init; }

    private TimeProvider Time => coordination.Time;

    private int Begun => _ended.Count + _running.Count;

    /// <summary>Signs, or says why not.</summary>
    public async Task<SessionResult> RunAsync(CancellationToken cancellationToken)
    {
        var started = Time.GetTimestamp();
        using var load = group.Load.Begin();
        using var span = SessionInstruments.Session(_flow.Protocol);
        using var deadline = new CancellationTokenSource(group.Limits.Deadline, Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            var outcome = _flow.Expect(group.Key, job).Is(out var expected, out var refusal)
                ? await SignAsync(expected, either.Token)
                : refusal;
            var result = new SessionResult(outcome, _ended.ToImmutable(), _failures.Blames.ToReports());
            coordination.Instruments.OnSession(_flow.Protocol, result.IsPrepared, outcome.Refusal?.Code, Time.GetElapsedTime(started));
            return result;
        }
        finally
        {
            if (_isHedging)
                group.Hedging!.Leave();
            foreach (var overtaken in _running)
                overtaken.Drive.Abandon();
            if (_running.Count > 0)
                await either.CancelAsync();
        }
    }

    private async Task<Outcome<SessionSignature>> SignAsync(IExpectedSignature expected, CancellationToken deadline)
    {
        while (!deadline.IsCancellationRequested)
        {
            if ((await BeginAsync(expected, deadline)).Is(out var begun, out var refusal))
                _running.Add(begun);
            else if (_running.Count == 0)
                return _failures.BestRefusal(refusal);

            if (await FirstToEndAsync(mayHedge: refusal is null) is not { } ended)
                continue;
            if (await JudgeAsync(ended, expected, deadline) is { } signature)
                return signature;
            if (_failures.Agreed is { } agreed)
                return agreed;

            // Where nobody else may take part, a check that failed would fail again, and raise an alarm each time.
            if (job.HasFixedSigners && _failures.HasAbort)
                break;
        }

        return _failures.BestRefusal(NoSignature);
    }

    private async ValueTask<Outcome<Try>> BeginAsync(IExpectedSignature expected, CancellationToken deadline)
    {
        if (Begun - _excused >= group.Limits.Tries)
            return NoSignature;
        var started = Time.GetTimestamp();

        // Only the first try: whatever spoiled it may have spoiled the other presignatures too.
        if (Begun == 0 && group.Presignatures is { } pool && await pool.TakeAsync(job, deadline) is { } presignature)
        {
            var resumed = new SessionDrive(coordination, group, presignature.Signers) { Meanwhile = expected.Precompute };
            return new Try(resumed, DriveAsync(resumed, () => resumed.ResumeAsync(presignature, job, deadline)), started);
        }

        if (!(await ChooseAsync(deadline)).Is(out var signers, out var refusal))
            return refusal;

        // Beside a slow try, the choice is only among those that it doesn't wait for. Asking them about a certificate again would use up
        // the tries, and say nothing of the slow ones.
        if (_running.Count > 0 && _failures.HasRefusedCertificate(signers))
            return NoSignature;
        if (_running.Count == 0 && _failures.HasFailed(signers))
            _failures.AddLastResort(signers);
        var drive = new SessionDrive(coordination, group, signers) { Meanwhile = expected.Precompute };
        return new Try(drive, DriveAsync(drive, () => drive.SignAsync(job, deadline)), started);
    }

    private static List<NodeId> ShortOfRoom(SessionDrive drive) =>
        [.. drive.Failures.Where(failure => Shortage.MayCause(failure.KnownCode())).Select(failure => failure.Node)];

    private Task DriveAsync(SessionDrive drive, Func<Task> run) =>
        Shortage is null
            ? run()
            : Shortage.TryAsync(async () =>
            {
                await run();
                return ShortOfRoom(drive);
            });

    private async Task<bool> MakeRoomAsync(SessionDrive drive, CancellationToken deadline)
    {
        if (Shortage is null)
            return false;
        if (await Shortage.MakeRoomAsync(deadline))
        {
            _again = drive.Signers;
            return true;
        }

        // Asked first again, a holder without room would make its partner count payment after payment in vain.
        if (Shortage.IsShort && drive.Failures.Length < drive.Signers.Length)
            ShortOfRoom(drive).ForEach(group.Penalties.Add);
        return false;
    }

    // Once, before giving up, the clusters ask their nodes: some may be back by now.
    private async ValueTask<Outcome<ImmutableArray<NodeId>>> ChooseAsync(CancellationToken deadline)
    {
        if (_again is { } same)
        {
            _again = null;
            return same;
        }

        var chosen = Choose(await group.Candidates.ListAsync(fresh: false, deadline));
        if (chosen.Refusal is not { Code: RefusalCode.GridUnavailable } || !group.Candidates.TracksHealth || _hasRefreshed)
            return chosen;
        _hasRefreshed = true;
        _failures.ReadmitAbsent();
        return Choose(await group.Candidates.ListAsync(fresh: true, deadline));
    }

    private Outcome<ImmutableArray<NodeId>> Choose(IEnumerable<NodeId> candidates) =>
        SignerChoice.Choose(group, candidates.Where(node => job.Admits(node) && !IsAwaited(node)), _failures, job.RequiredSigner);

    private bool IsAwaited(NodeId node) => _running.Exists(one => one.Drive.Awaited.Contains(node));

    // Null where it is time for a hedged try.
    private async Task<Try?> FirstToEndAsync(bool mayHedge)
    {
        var first = _running is [var only] ? only.Run : Task.WhenAny(_running.Select(one => one.Run));
        var hedging = mayHedge ? group.Hedging : null;
        while (true)
        {
            var waiting = hedging is null ? first : first.WaitAsync(hedging.Delay, Time);
            await waiting.ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
            if (_running.Find(one => one.Run.IsCompleted) is { } ended)
                return ended;
            _isHedging = _isHedging || hedging!.TryEnter();
            if (_isHedging)
                return null;
        }
    }

    private async Task<SessionSignature?> JudgeAsync(Try ended, IExpectedSignature expected, CancellationToken deadline)
    {
        await ended.Run;
        var drive = ended.Drive;
        var signature = drive.HasFailed ? null : await CombineAsync(drive, expected, deadline);
        if (signature is not null)
        {
            // Tries that began later have had less time: nobody in them is late.
            foreach (var late in _running.TakeWhile(earlier => earlier != ended).SelectMany(earlier => earlier.Drive.Awaited))
                _failures.AddLate(late);
            _failures.Succeeded(drive.Signers);
            group.Hedging?.Observe(Time.GetElapsedTime(ended.Started));
        }
        else
        {
            drive.Abandon();
            var hasRoomNow = await MakeRoomAsync(drive, deadline);

            // A call that was given up says nothing about the nodes that it waited for.
            if (hasRoomNow || (!deadline.IsCancellationRequested && !coordination.RecordFailure(group, drive, _failures)))
                _excused++;
        }

        _running.Remove(ended);
        _ended.Add(drive.ToJournal());
        return signature;
    }

    private async Task<SessionSignature?> CombineAsync(SessionDrive drive, IExpectedSignature expected, CancellationToken deadline)
    {
        var results = drive.Results;
        if ((await expected.CombineAsync(results)).Is(out var signature, out var refusal))
            return signature;
        if (expected is not IExpectedAggregate aggregate)
        {
            // Each signer's part is a check of the session like any other. One signer's whole result was checked by its enclave.
            var why = _flow.HasLinks ? new Refusal(RefusalCode.SessionAborted, refusal.Detail) : refusal;
            drive.Fail(results[0].Round, drive.Signers[results[0].Sender], why, drive.Signers);
            return null;
        }

        var others = (await group.Candidates.ListAsync(fresh: false, deadline)).Where(job.Admits);
        var call = new AggregateCall(drive.Plan!, job.Request, drive.Published);
        return await new ShareArbitration(group, _failures, drive.Signers).RunAsync(call, aggregate, others, deadline);
    }

    private sealed record Try(SessionDrive Drive, Task Run, long Started);
}
