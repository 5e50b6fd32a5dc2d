using Microsoft.Extensions.Options;
using Orleans.Concurrency;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Sites;
using VaultGrid.Model.Wire;

namespace VaultGrid.Grains.Enclaves;

/// <summary>Carries calls to the socket. It opens nothing, decides nothing and keeps nothing.</summary>
[Reentrant]
internal sealed partial class EnclaveGrain(
    IEnclaveAttachments attachments,
    OtherSites sites,
    IOptions<GridGrainOptions> options,
    TimeProvider time,
    EnclaveInstruments instruments,
    ILogger<EnclaveGrain> logger
) : Grain, IEnclaveGrain
{
    private const int WitnessAttempts = 3;
    private const int EvidenceAttempts = 3;

    // A hung enclave costs each status call this long, and not the whole timeout: they wait in line at the node's and the cluster's grain.
    private static readonly TimeSpan SilentTimeout = TimeSpan.FromMilliseconds(250);

    // The search for RSA primes takes a random time, often seconds. Orleans ends a call after 30.
    private static readonly TimeSpan KeyGenerationTimeout = TimeSpan.FromSeconds(25);

    private int _underWay;

    // A status call that outlived its timeout, and is still waiting for its answer.
    private Task _overdue = Task.CompletedTask;

    // An enclave tells a step's answer once, so all calls that wait share one courier.
    private readonly SharedCall<WitnessNeed?> _witnessing = new();

    public async Task<Answer<EnclaveReply>> CallAsync(EnclaveMessage message, CancellationToken cancellationToken)
    {
        var node = this.GetPrimaryKeyString();
        if (!NodeId.TryParse(node, out var id) || attachments.Find(id) is not { } port)
        {
            // A silo that has the enclave may be there by the next call.
            DeactivateOnIdle();
            return new Refusal(RefusalCode.EnclaveDetached, $"no enclave of node {node} is attached to this silo");
        }

        if (_underWay >= options.Value.EnclaveCalls)
            return new Refusal(RefusalCode.EnclaveBusy, $"{_underWay} calls wait for node {node}; try again in a second");

        _underWay++;
        instruments.OnBegun(node);
        var started = time.GetTimestamp();
        try
        {
            message = await CollateralFolder.AddToAsync(message, options.Value.CollateralDirectory, logger, cancellationToken);
            var outcome = (EnclaveCallKind)message.Kind is EnclaveCallKind.Status or EnclaveCallKind.Ping or EnclaveCallKind.DescribeHost
                ? await AskStatusAsync(port, node, message, cancellationToken)
                : await AskAsync(port, node, message, TimeoutOf(message), cancellationToken);
            if (outcome.Refusal is { Code: RefusalCode.NodeUnattested })
                outcome = await AttestedAsync(port, id, message, cancellationToken);
            if (outcome.Refusal is { Code: RefusalCode.WitnessPending })
                outcome = await WitnessedAsync(port, id, message, outcome, cancellationToken);
            if ((EnclaveCallKind)message.Kind == EnclaveCallKind.Status && outcome.Is(out var status, out _))
                ResumeWitnessing(id, status);
            instruments.OnCall(node, message.Kind, outcome.Refusal?.Code, time.GetElapsedTime(started));
            return outcome;
        }
        finally
        {
            _underWay--;
            instruments.OnEnded(node);
        }
    }

    public Task FinishStepAsync(CancellationToken cancellationToken) =>
        EndsWithinAsync(CarryAsync(NodeId.Parse(this.GetPrimaryKeyString())), options.Value.StatusTimeout, cancellationToken);

    private TimeSpan TimeoutOf(EnclaveMessage message) =>
        MayGenerateRsaKey((EnclaveCallKind)message.Kind) ? KeyGenerationTimeout : options.Value.EnclaveTimeout;

    private static bool MayGenerateRsaKey(EnclaveCallKind kind) =>
        kind is EnclaveCallKind.Provision or EnclaveCallKind.ChainKey or EnclaveCallKind.CreateDomain or EnclaveCallKind.RotateDomain;

    // The call is made again even if no evidence was awaited: another call's courier may just have brought it.
    private async Task<Outcome<EnclaveReply>> AttestedAsync(
        IEnclavePort port,
        NodeId node,
        EnclaveMessage message,
        CancellationToken cancellationToken
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            var wasAwaited = await new EvidenceCourier(GrainFactory, sites, options.Value.EnclaveTimeout, time).RunAsync(
                node,
                cancellationToken
            );
            var outcome = await AskAsync(port, node.ToString(), message, TimeoutOf(message), cancellationToken);
            if (!wasAwaited || attempt == EvidenceAttempts || outcome.Refusal is not { Code: RefusalCode.NodeUnattested })
                return outcome;
        }
    }

    // The step is stored and waits: this one's, or one before it, after which the call is made again.
    private async Task<Outcome<EnclaveReply>> WitnessedAsync(
        IEnclavePort port,
        NodeId node,
        EnclaveMessage message,
        Outcome<EnclaveReply> pending,
        CancellationToken cancellationToken
    )
    {
        var call = WitnessNeed.CallHash((EnclaveCallKind)message.Kind, message.Body.Span);
        var began = time.GetTimestamp();
        for (var attempts = 0; attempts < WitnessAttempts; )
        {
            var done = await CarryAsync(node).WaitAsync(cancellationToken);
            if (done?.Call == call && !done.Answer.IsEmpty)
                return new EnclaveReply(done.Answer);
            pending = await AskAsync(port, node.ToString(), message, TimeoutOf(message), cancellationToken);
            if (pending.Refusal is not { Code: RefusalCode.WitnessPending })
                return pending;

            // Steps take turns. Another call's turn is no failure of this one, while there is time.
            if (done is null || done.Call == default || time.GetElapsedTime(began) > options.Value.EnclaveTimeout)
                attempts++;
        }

        return pending;
    }

    // A step outlives the call that took it, when its silo dies or its witnesses are away, and no status shows it. So the checks send
    // couriers until one leaves nothing waiting. They don't wait for them: a witness may hang.
    private void ResumeWitnessing(NodeId node, EnclaveReply status)
    {
        if (_witnessing.Latest is { IsCompletedSuccessfully: true, Result: not null })
            return;
        var reader = new WireReader(status.Body.Span);
        if (EnclaveStatus.Read(ref reader).Phase is EnclavePhase.Certified or EnclavePhase.Member)
            CarryAsync(node).Ignore();
    }

    private Task<WitnessNeed?> CarryAsync(NodeId node) =>
        _witnessing.RunAsync(() => new WitnessCourier(GrainFactory, time).RunAsync(node, CancellationToken.None), Freshness.InFlight);

    private async Task<Outcome<EnclaveReply>> AskStatusAsync(
        IEnclavePort port,
        string node,
        EnclaveMessage message,
        CancellationToken cancellationToken
    )
    {
        var timeout = options.Value.StatusTimeout;
        if (!await EndsWithinAsync(_overdue, SilentTimeout, cancellationToken))
            return Silent(node, timeout);

        var asking = AskAsync(port, node, message, timeout + options.Value.EnclaveTimeout, CancellationToken.None);
        if (await EndsWithinAsync(asking, timeout, cancellationToken))
            return await asking;
        _overdue = asking;
        LogSilent(logger, node, (EnclaveCallKind)message.Kind, timeout.TotalSeconds);
        return Silent(node, timeout);
    }

    private async Task<bool> EndsWithinAsync(Task task, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var hasEnded = await task.EndsWithinAsync(timeout, time, cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        return hasEnded;
    }

    private static Refusal Silent(string node, TimeSpan timeout) =>
        new(RefusalCode.EnclaveDetached, $"node {node} did not answer within {timeout.TotalSeconds} s");

    private async Task<Outcome<EnclaveReply>> AskAsync(
        IEnclavePort port,
        string node,
        EnclaveMessage message,
        TimeSpan patience,
        CancellationToken cancellationToken
    )
    {
        var kind = (EnclaveCallKind)message.Kind;
        using var deadline = new CancellationTokenSource(patience, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            var outcome = await port.CallAsync(kind, message.Body, either.Token);
            return outcome.Is(out var body, out var refusal) ? new EnclaveReply(body) : refusal;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            LogSilent(logger, node, kind, patience.TotalSeconds);
            return Silent(node, patience);
        }
    }
}
