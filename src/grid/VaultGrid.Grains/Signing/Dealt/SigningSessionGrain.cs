using Orleans.Placement;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Signing;

/// <summary>
/// One signature of a dealt key, so that they don't wait for each other. Its journal is written once, when it has ended, beside what its
/// caller writes; a silo that dies before loses a journal and no more, and whoever asked asks again under a new id.
/// </summary>
[PreferLocalPlacement]
internal sealed partial class SigningSessionGrain(
    [Kept("session", ReadOnDemand = true)] Kept<SigningSessionState> kept,
    DealtKeys keys,
    SessionCoordination coordination,
    ILogger<SigningSessionGrain> logger
) : Grain, ISigningSessionGrain
{
    private SessionReport? _unkept;
    private bool _wasToBeKept;

    public async Task<SessionReport> RunAsync(SessionOrder order, CancellationToken cancellationToken)
    {
        if (_unkept is { } ended)
            return ended;
        var report = await SignAsync(order);
        Tell(report);
        return _unkept = report;
    }

    public async Task KeepAsync(CancellationToken cancellationToken)
    {
        if (_unkept is null)
            return;
        await WriteAsync();
        DeactivateOnIdle();
    }

    public async Task ForgetAsync(CancellationToken cancellationToken)
    {
        var mayBeStored = _unkept is null || _wasToBeKept;
        _unkept = null;
        if (mayBeStored)
        {
            await kept.ReadAsync(cancellationToken);
            await kept.ClearAsync(cancellationToken);
        }

        DeactivateOnIdle();
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken) =>
        _unkept is null ? Task.CompletedTask : WriteAsync();

    public async Task<Answer<SessionReport>> GetAsync(CancellationToken cancellationToken) =>
        (_unkept ?? (await kept.ReadAsync(cancellationToken)).Report) is { } report
            ? report
            : new Refusal(RefusalCode.SessionUnknown, $"the grid has no journal of a session {this.GetPrimaryKeyString()}");

    // It runs to its end whatever becomes of its caller, so that its journal is complete.
    private async Task<SessionReport> SignAsync(SessionOrder order)
    {
        var started = coordination.Time.GetTimestamp();
        var report = new SessionReport
        {
            Session = Hash256.Parse(this.GetPrimaryKeyString()),
            Key = order.Key,
            Protocol = "",
            Purpose = order.Request.IsEmpty ? SessionPurposes.Audit : SessionPurposes.Request,
            Request = order.Request.IsEmpty ? null : RequestPart.RequestOf(order.Request.Span),
            Started = coordination.Time.GetUtcNow(),
            Elapsed = default,
            Tries = [],
        };
        using var deadline = new CancellationTokenSource(keys.Options.Deadline, coordination.Time);
        var found = await keys.FindAsync(GrainFactory, order.Key, order.Clusters, deadline.Token);
        var result = found.Then(key => keys.GroupOf(GrainFactory, key, order.Clusters)).Is(out var group, out var refusal)
            ? await new SessionRunner(coordination, group, JobOf(order)).RunAsync(deadline.Token)
            : new SessionResult(refusal, [], []);

        report = report with
        {
            Protocol = found.Is(out var known, out _) ? known.Kind : "",
            Elapsed = coordination.Time.GetElapsedTime(started),
            Tries = result.Tries,
        };
        if (!result.Outcome.Is(out var made, out refusal))
            return report with { Refusal = Refused.Of(refusal) };
        var signature = made.Ecdsa! with { Node = result.Signers[^1], Session = report.Session, Participants = result.Signers };
        return report with { Signature = signature, Message = made.Statement };
    }

    private static SigningJob JobOf(SessionOrder order)
    {
        var job = order.Request.IsEmpty
            ? SigningJob.ForAudit(order.Key, order.Audit, order.Clusters)
            : SigningJob.ForRequest(order.Request, order.Approvals, order.Clusters);
        return job with { FixedSigners = order.Participants };
    }

    private async Task WriteAsync()
    {
        var report = _unkept;
        _wasToBeKept = true;
        await kept.WriteAsync(state => state with { Report = report }, CancellationToken.None);
        _unkept = null;
    }

    private void Tell(SessionReport report)
    {
        foreach (var failed in report.Tries)
        {
            foreach (var failure in failed.Mishaps)
            {
                var culprits = failure.Culprits.IsEmpty ? "nobody" : string.Join(", ", failure.Culprits);
                LogFailed(logger, report.Session, failed.Id, failure.Node, failure.Round, failure.Code, culprits);
            }
        }

        if (report.Signature is { } signature)
            LogSigned(logger, report.Session, report.Tries.Length, signature.Participants.Length);
        else
            LogGivenUp(logger, report.Session, report.Tries.Length, report.Refusal!.Code);
    }
}
