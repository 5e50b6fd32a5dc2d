using Orleans.Placement;

namespace VaultGrid.Grains.Sessions;

/// <summary>
/// One session, one activation: sessions of one key do not wait for each other. It is written once, when it has ended, and beside what its
/// caller writes; a silo that dies before loses a journal and no more, and whoever asked asks again under a new id.
/// </summary>
[PreferLocalPlacement]
internal sealed partial class SigningSessionGrain(
    [Kept("session", ReadOnDemand = true)] Kept<SigningSessionState> kept,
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
        var session = Hash256.Parse(this.GetPrimaryKeyString());
        var report = await new SessionRunner(coordination, GrainFactory, session, order).RunAsync();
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
            foreach (var mishap in failed.Mishaps)
            {
                var culprits = mishap.Culprits.IsEmpty ? "nobody" : string.Join(", ", mishap.Culprits);
                LogFailed(logger, report.Session, failed.Id, mishap.Node, mishap.Round, mishap.Code, culprits);
            }
        }

        if (report.Signature is { } signature)
            LogSigned(logger, report.Session, report.Tries.Length, signature.Participants.Length);
        else
            LogGivenUp(logger, report.Session, report.Tries.Length, report.Refusal!.Code);
    }
}
