namespace VaultGrid.Chain;

/// <summary>Runs a family's probes at all nodes at once. Each node gets one call at a time, within its rate limit.</summary>
internal sealed class NodeExaminer<TTrial>(
    IReadOnlyList<Probe<TTrial>> probes,
    Func<RpcNode, CancellationToken, TTrial> beginTrial,
    Func<RpcNode, Task> identify,
    IHeadReader heads,
    ChainSettings settings
)
{
    // Less than a caller waits for a silo.
    private const int MaxSeconds = 20;

    public async Task<ChainExamination> ExamineAsync(NodeSet nodes, TimeProvider time, CancellationToken cancellationToken)
    {
        var began = time.GetUtcNow();
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(MaxSeconds), time);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        var examined = await Task.WhenAll(nodes.All.Select(node => ExamineAsync(node, end.Token)));
        cancellationToken.ThrowIfCancellationRequested();

        var reached = examined.Select(node => node.Height).OrderDescending().ElementAt(nodes.Quorum - 1);
        return new(began, nodes.Quorum, [.. examined.Select(node => WithLag(node, reached))]);
    }

    private NodeExamination WithLag(NodeExamination node, ulong? reached)
    {
        if (reached > node.Height && reached - node.Height > (ulong)settings.MaxLag)
            return node with { Problem = $"it is at block {node.Height}, more than MaxLag behind block {reached}" };
        return node;
    }

    private async Task<NodeExamination> ExamineAsync(RpcNode node, CancellationToken end)
    {
        if (await FailureOfAsync(() => identify(node), end) is { } unidentified)
            return new(node.Name, []) { Problem = $"{settings.NodeFamily.BasicMethod}: {unidentified.Detail}" };

        // Where these two fail, the probes of their methods say why.
        string? progress = null;
        await FailureOfAsync(async () => progress = await heads.SyncProgressAsync(node), end);
        if (progress is not null)
            return new(node.Name, []) { Problem = progress };
        ulong? height = null;
        await FailureOfAsync(async () => height = await heads.HeightAsync(node), end);

        var attempts = await ProbeAsync(beginTrial(node, end), end);

        // A sound node errs now and then, or replaces a block. Later probes build on earlier answers, so the whole trial is repeated.
        if (attempts.Exists(attempt => attempt.MayBeChance) && attempts[^1].Failure is not { EndsTrial: true })
        {
            var repeated = await ProbeAsync(beginTrial(node, end), end);
            attempts = attempts.ConvertAll(first => first.Or(repeated.Find(second => second.Need == first.Need)));
        }

        return new(node.Name, attempts.ConvertAll(attempt => attempt.Finding)) { Height = height };
    }

    private async Task<List<Attempt>> ProbeAsync(TTrial trial, CancellationToken end)
    {
        var attempts = new List<Attempt>();
        Failure? failure = null;
        foreach (var probe in probes)
        {
            var applies = probe.Applies(trial);
            if (applies is false)
                continue;
            if (failure is not { EndsTrial: true })
                failure = await FailureOfAsync(() => probe.Run(trial, probe.Need.Method), end);
            if (failure is { Blames: not null })
                failure = PassBlame(failure, attempts);
            var need = applies is true ? probe.Need : probe.Need with { Weight = NeedWeight.Optional };
            attempts.Add(new(need, failure));
        }

        return attempts;
    }

    // Returns what is left to say of the probe that found the fault.
    private static Failure PassBlame(Failure failure, List<Attempt> earlier)
    {
        var place = earlier.FindIndex(attempt => attempt.Need == failure.Blames && attempt.Failure is not null);
        if (place < 0)
            return failure;
        var need = earlier[place].Need;
        earlier[place] = new(need, failure);
        return new(ProbeResult.Untried, $"{need.Method} {need.Use} must work first");
    }

    private static async Task<Failure?> FailureOfAsync(Func<Task> attempt, CancellationToken end)
    {
        try
        {
            end.ThrowIfCancellationRequested();
            await attempt().WaitAsync(end);
            return null;
        }
        catch (ProbeException failure)
        {
            return new(failure.Result, failure.Message, Blames: failure.Blames);
        }
        catch (NodeException failure) when (failure.IsLimited)
        {
            // The calls that the node still allows are the wallet's.
            return new(ProbeResult.Untried, failure.Message, EndsTrial: true);
        }
        catch (NodeException failure)
        {
            return new(ProbeResult.Missing, failure.Message, IsBan: failure.IsForbidden);
        }
        catch (OperationCanceledException)
        {
            return new(ProbeResult.Untried, $"the check's {MaxSeconds} seconds were over", EndsTrial: true);
        }
        catch (ObjectDisposedException)
        {
            return new(ProbeResult.Untried, "the client was closed", EndsTrial: true);
        }
        catch (Exception failure) when (NodeJson.IsMisshapen(failure))
        {
            return new(ProbeResult.Wrong, "its answer is malformed");
        }
    }

    private sealed record Failure(ProbeResult Result, string Detail, bool EndsTrial = false, bool IsBan = false, NodeNeed? Blames = null);

    private sealed record Attempt(NodeNeed Need, Failure? Failure)
    {
        public NeedFinding Finding => new(Need, Failure?.Result ?? ProbeResult.Works, Failure?.Detail);

        public bool MayBeChance => Finding.Fitness != Fitness.Ok && Failure is { IsBan: false };

        /// <summary>What passed stands. For the rest, a second attempt decides if it came to a result.</summary>
        public Attempt Or(Attempt? second)
        {
            var hasPassed = Finding.Result is ProbeResult.Works or ProbeResult.Answers;
            return hasPassed || second is null or { Finding.Result: ProbeResult.Untried } ? this : second;
        }
    }
}
