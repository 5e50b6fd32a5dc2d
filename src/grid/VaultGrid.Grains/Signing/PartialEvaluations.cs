using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Signing;

/// <summary>
/// Collects f + 1 partial evaluations of one version of a DiSE key, for the caller of a signed call, who alone can read and check them.
/// </summary>
/// <remarks>
/// Holders evaluate independently, in no session: one that is silent or refuses is replaced alone, and the others' answers stay. Penalties,
/// final refusals and the hedging delay are those of signatures.
/// </remarks>
internal sealed class PartialEvaluations(SigningGroup group, HedgingDelay hedging)
{
    private readonly SessionFailures _failures = group.NewFailures();
    private readonly Dictionary<Task<Outcome<EvaluateAnswer>>, (NodeId Node, long Asked)> _running = [];
    private readonly List<EvaluationReport> _answers = [];

    // When the last was asked of the holders that have answered.
    private long _lastAnsweredAsked;

    private int OfOneVersion => _answers.CountBy(one => one.Version).Select(same => same.Value).DefaultIfEmpty(0).Max();

    /// <summary>Asks the holders, except those whose evaluations the caller has already.</summary>
    public async Task<Outcome<EvaluationsReport>> RunAsync(EvaluateKey command, CancellationToken cancellationToken)
    {
        if (!CallBody.Parse(command.Body.Span).Is(out var body, out var malformed))
            return malformed;
        using var deadline = new CancellationTokenSource(group.Limits.Deadline, group.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        var call = new EvaluateCall(new SignedCall(command.Body, command.Certificate, command.Signature), command.Input);
        var candidates = await group.Candidates.ListAsync(fresh: false, either.Token);
        var left = new Queue<NodeId>(
            candidates.Where(node => body.IsFor(node.Cluster)).Except(command.Besides).OrderBy(_failures.Suspicions)
        );
        var faulty = group.Key.Threshold - 1;
        var needed = Math.Max(1, group.Key.Threshold - Math.Max(0, command.Besides.Length - faulty));

        while (OfOneVersion < needed)
        {
            while (_running.Count < needed - OfOneVersion && left.TryDequeue(out var next))
                Ask(next);
            if (_running.Count == 0)
                break;

            var first = Task.WhenAny(_running.Keys);
            await ((Task)first)
                .WaitAsync(hedging.Delay, group.Time, either.Token)
                .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
            if (either.IsCancellationRequested)
                break;
            if (first.IsCompleted)
                await TakeAsync(await first);
            else if (left.TryDequeue(out var spare))
                Ask(spare);

            // A site that lies may have brought the call to other holders first. The caller signs a new one for what is missing.
            if (_failures.Agreed is { } agreed && (agreed.Code != RefusalCode.CallReplayed || group.Candidates.Home is null))
                return agreed;
        }

        if (_answers.Count == 0)
            return _failures.BestRefusal(group.Candidates.TooFew(group.Key.Threshold, []));
        foreach (var (late, asked) in _running.Values)
        {
            // A holder that another had to stand in for is asked last from now on. The stand-in itself has had less time.
            if (asked < _lastAnsweredAsked)
                _failures.AddLate(late);
            else
                _failures.Blames.Add(late, SessionFailures.Late);
        }

        _failures.Succeeded(_answers.Select(one => one.Node));
        return new EvaluationsReport([.. _answers], _failures.Blames.ToReports());

        void Ask(NodeId node) => _running.Add(group.Reach(node).AskAsync(call, either.Token), (node, group.Time.GetTimestamp()));
    }

    private async Task TakeAsync(Task<Outcome<EvaluateAnswer>> ended)
    {
        _running.Remove(ended, out var asked);
        if ((await ended).Is(out var answer, out var refusal))
        {
            _answers.Add(new EvaluationReport(asked.Node, answer.Version, answer.Share, answer.Sealed));
            _lastAnsweredAsked = Math.Max(_lastAnsweredAsked, asked.Asked);
            hedging.Observe(group.Time.GetElapsedTime(asked.Asked));
        }
        else
        {
            _failures.Add(asked.Node, refusal);
        }
    }
}
