using Orleans.Placement;
using Orleans.Storage;
using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// Keeps order among the commands on one request; each reads the record anew. What some clusters have destroyed the others have to destroy
/// as well, whenever they are there again: such a request goes on by itself.
/// </summary>
[PreferLocalPlacement]
internal sealed partial class ApprovalRequestGrain(RequestDesk desk, IExecutionRights rights) : Grain, IApprovalRequestGrain
{
    // In checks of a cluster: while the request lives, and for those that are away for longer.
    private const int GoesOnEvery = 12;
    private const int GoesOnLateEvery = 120;

    // A signature that needed no grain writes twice at most.
    private const int Tries = 3;

    private IGrainTimer? _goingOn;
    private TimeSpan? _period;

    private RequestId Id => RequestId.Parse(this.GetPrimaryKeyString());

    public Task<Answer<RequestReport>> SubmitAsync(SubmitRequest command, CancellationToken cancellationToken) =>
        HandleAsync(handling => handling.SubmitAsync(command, cancellationToken), cancellationToken);

    public async Task<Answer<RequestReport>> ApproveAsync(GivenApproval approval, CancellationToken cancellationToken)
    {
        var answer = await HandleAsync(handling => handling.ApproveAsync(approval, cancellationToken), cancellationToken);
        if (answer.Value is { State: RequestState.Open, Key: not null })
            await GrainFactory.GetGrain<IWalletBridgeGrain>(IGridGrain.Key).NoticeApprovalAsync(Id, CancellationToken.None);
        return answer;
    }

    public async Task<Answer<RequestReport>> RejectAsync(RejectRequest command, CancellationToken cancellationToken)
    {
        var answer = await HandleAsync(handling => handling.RejectAsync(command, cancellationToken), cancellationToken);
        if (answer.Value is { Key: not null })
            await GrainFactory.GetGrain<IWalletBridgeGrain>(IGridGrain.Key).NoticeApprovalAsync(Id, CancellationToken.None);
        return answer;
    }

    public Task<Answer<RequestReport>> WithdrawAsync(SubmitRequest command, string why, CancellationToken cancellationToken) =>
        HandleAsync(handling => handling.WithdrawAsync(command, why, cancellationToken), cancellationToken);

    public Task<Answer<RequestReport>> ExecuteAsync(CancellationToken cancellationToken) =>
        HandleAsync(handling => handling.ExecuteAsync(cancellationToken), cancellationToken);

    public Task<Answer<RequestReport>> ExecuteApprovedAsync(ExecuteRequest command, CancellationToken cancellationToken) =>
        HandleAsync(handling => handling.ExecuteApprovedAsync(command, cancellationToken), cancellationToken);

    public Task SettleAsync(CancellationToken cancellationToken) => HandleAsync(handling => handling.SettleAsync(), cancellationToken);

    public async Task ForgetAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        if ((await desk.Records.FindAsync(Id, cancellationToken)).Report is { } report)
        {
            if (report.Expires >= before)
                return;
            if (report.Session is { } session)
                await SessionRuns.ForgetAsync(GrainFactory, session, cancellationToken);
        }

        await desk.Records.RemoveAsync(Id, cancellationToken);
        DeactivateOnIdle();
    }

    private async Task<Answer<RequestReport>> HandleAsync(
        Func<RequestHandling, Task<Answer<RequestReport>>> command,
        CancellationToken cancellationToken
    )
    {
        for (var tried = 1; ; tried++)
        {
            var handling = await desk.OpenAsync(Id, cancellationToken);
            var before = handling.Report?.State ?? RequestState.Open;
            try
            {
                var answer = await command(handling);
                if (before == RequestState.Open && handling.Report is { State: not RequestState.Open })
                    DeactivateOnIdle();
                return answer;
            }
            catch (InconsistentStateException) when (tried < Tries)
            {
                // Every command may be repeated.
            }
            finally
            {
                GoOnLater(handling.Report);
                ExecuteSoon(handling);
            }
        }
    }

    private void GoOnLater(RequestReport? report)
    {
        TimeSpan? period =
            report is not null && RequestDecisions.IsBegunDeletion(report)
                ? (desk.Time.GetUtcNow() > report.Expires ? GoesOnLateEvery : GoesOnEvery) * desk.Options.CheckEvery
                : null;
        if (period == _period)
            return;
        _goingOn?.Dispose();
        (_period, _goingOn) = (
            period,
            period is { } every
                ? this.RegisterGrainTimer(GoOnAsync, new GrainTimerCreationOptions(every, every) { KeepAlive = true })
                : null
        );
    }

    private async Task GoOnAsync(CancellationToken cancellationToken)
    {
        try
        {
            _ = await ExecuteAsync(cancellationToken);
        }
        catch (Exception exception) when (exception.MayPass())
        {
            LogInterrupted(desk.Logger, exception, Id);
        }
    }

    [LoggerMessage(
        EventId = 4603,
        Level = LogLevel.Warning,
        Message = "Request {Request}, which some clusters have carried out, could not go on; it will be tried again"
    )]
    private static partial void LogInterrupted(ILogger logger, Exception exception, RequestId request);
}
