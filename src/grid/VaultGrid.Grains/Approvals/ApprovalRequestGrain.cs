using Microsoft.Extensions.Options;
using Orleans.Placement;
using Orleans.Storage;
using VaultGrid.Grains.Signing;

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// Keeps order among the commands on one request; each reads the record anew. What some clusters have destroyed the others have to destroy
/// as well, whenever they are there again: such a request goes on by itself.
/// </summary>
[PreferLocalPlacement]
internal sealed partial class ApprovalRequestGrain(
    RequestReader reader,
    RequestRecords records,
    RequestHandling handling,
    RequestRejection rejection,
    RequestComparisons comparisons,
    FiledChangeList changes,
    OpenChanges openChanges,
    IRequestPayments payments,
    IExecutionRights rights,
    IOptions<GridGrainOptions> options,
    TimeProvider time,
    ILogger<ApprovalRequestGrain> logger
) : Grain, IApprovalRequestGrain
{
    // In checks of a cluster: while the request lives, and for those that are away for longer.
    private const int GoesOnEvery = 12;
    private const int GoesOnLateEvery = 120;

    // A signature that needed no grain writes twice at most.
    private const int MaxTries = 3;

    private IGrainTimer? _goingOn;
    private TimeSpan? _period;

    private RequestId Id => RequestId.Parse(this.GetPrimaryKeyString());

    public Task<Answer<RequestReport>> SubmitAsync(SubmitRequest command, CancellationToken cancellationToken) =>
        HandleAsync(stored => handling.SubmitAsync(stored, command, cancellationToken), cancellationToken);

    public async Task<Answer<RequestReport>> ApproveAsync(GivenApproval approval, CancellationToken cancellationToken)
    {
        var answer = await HandleAsync(stored => handling.ApproveAsync(stored, approval, cancellationToken), cancellationToken);
        if (answer.Value is { State: RequestState.Open, Action: "sign" })
            await payments.WakeAsync(Id, CancellationToken.None);
        return answer;
    }

    public async Task<Answer<RequestReport>> RejectAsync(RejectRequest command, CancellationToken cancellationToken)
    {
        var answer = await HandleAsync(stored => rejection.RejectAsync(stored, command, cancellationToken), cancellationToken);
        if (answer.Value is { Action: "sign" })
            await payments.WakeAsync(Id, CancellationToken.None);
        return answer;
    }

    public Task<Answer<RequestReport>> WithdrawAsync(SubmitRequest command, string why, CancellationToken cancellationToken) =>
        HandleAsync(stored => handling.WithdrawAsync(stored, command, why, cancellationToken), cancellationToken);

    public Task<Answer<RequestReport>> WithdrawChangeAsync(string caller, CancellationToken cancellationToken) =>
        HandleAsync(stored => openChanges.WithdrawAsync(stored, caller), cancellationToken);

    public Task<Answer<RequestReport>> ExecuteAsync(CancellationToken cancellationToken) =>
        HandleAsync(stored => handling.ExecuteAsync(stored, cancellationToken), cancellationToken);

    public Task<Answer<RequestReport>> ExecuteApprovedAsync(ExecuteRequest command, CancellationToken cancellationToken) =>
        HandleAsync(stored => handling.ExecuteApprovedAsync(stored, command, cancellationToken), cancellationToken);

    public Task<Answer<RequestReport>> AddComparisonAsync(AddComparison command, CancellationToken cancellationToken) =>
        HandleAsync(stored => comparisons.AddAsync(stored, command, cancellationToken), cancellationToken);

    public Task SettleAsync(CancellationToken cancellationToken) =>
        HandleAsync(stored => handling.SettleAsync(stored, cancellationToken), cancellationToken);

    public async Task ForgetAsync(DateTimeOffset before, CancellationToken cancellationToken)
    {
        if ((await records.FindAsync(Id, cancellationToken)).Report is { } report)
        {
            if (report.Expires >= before)
                return;
            if (report.Session is { } session)
                await SessionRuns.ForgetAsync(GrainFactory, session, cancellationToken);
        }

        await records.RemoveAsync(Id, cancellationToken);
        DeactivateOnIdle();
    }

    private async Task<Answer<RequestReport>> HandleAsync(
        Func<StoredRequest, Task<Answer<RequestReport>>> command,
        CancellationToken cancellationToken
    )
    {
        for (var tried = 1; ; tried++)
        {
            var stored = await reader.OpenAsync(Id, cancellationToken);
            var before = stored.Report?.State ?? RequestState.Open;
            try
            {
                var answer = await command(stored);
                if (before == RequestState.Open && stored.Report is { State: not RequestState.Open })
                {
                    await changes.NoticeEndAsync(stored.Request);
                    DeactivateOnIdle();
                }

                return answer;
            }
            catch (InconsistentStateException) when (tried < MaxTries)
            {
                // Every command may be repeated.
            }
            finally
            {
                GoOnLater(stored.Report);
                ExecuteSoon(stored);
            }
        }
    }

    private void GoOnLater(RequestReport? report)
    {
        var period = RetryPeriodOf(report);
        if (period == _period)
            return;
        _period = period;
        _goingOn?.Dispose();
        _goingOn = period is { } every
            ? this.RegisterGrainTimer(GoOnAsync, new GrainTimerCreationOptions(every, every) { KeepAlive = true })
            : null;
    }

    private TimeSpan? RetryPeriodOf(RequestReport? report)
    {
        if (report is null || !RequestDecisions.IsBegunDeletion(report))
            return null;
        var checks = time.GetUtcNow() > report.Expires ? GoesOnLateEvery : GoesOnEvery;
        return checks * options.Value.CheckEvery;
    }

    private async Task GoOnAsync(CancellationToken cancellationToken)
    {
        try
        {
            _ = await ExecuteAsync(cancellationToken);
        }
        catch (Exception exception) when (exception.MayPass())
        {
            LogInterrupted(logger, exception, Id);
        }
    }

    [LoggerMessage(
        EventId = 4603,
        Level = LogLevel.Warning,
        Message = "Request {Request}, which some clusters have carried out, could not go on; it will be tried again"
    )]
    private static partial void LogInterrupted(ILogger logger, Exception exception, RequestId request);
}
