namespace VaultGrid.Grains.Approvals;

/// <content>
/// Executes a request whose filer asked for that. A timer does it right after an approval; a reminder does it after a crash, and tries
/// again where time may help.
/// </content>
internal sealed partial class ApprovalRequestGrain : IRemindable
{
    private const string Executing = "execute";
    private static readonly TimeSpan ReminderPeriod = TimeSpan.FromMinutes(1);

    private IGrainTimer? _executing;

    // The approvers' certificates at this activation's last look, unless only time has to pass. Each try is a line of the audit log.
    private ImmutableArray<Hash256> _tried = [];

    public async Task<Answer<RequestReport>> ExecuteWhenApprovedAsync(ExecutionWish wish, CancellationToken cancellationToken)
    {
        // Before the wish is stored, so that no crash leaves it without its reminder.
        await SetReminderAsync(cancellationToken);
        return await HandleAsync(stored => RequestHandling.KeepWishAsync(stored, wish), cancellationToken);
    }

    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        var stored = await reader.OpenAsync(Id, CancellationToken.None);
        if (stored.Report.AwaitsExecution() && stored.Report.Action == "change-policy")
            await SettleAsync(CancellationToken.None);
        else if (stored.Get().Value.AwaitsExecution())
            ExecuteSoon(stored);
        else if (await this.GetReminder(Executing) is { } reminder)
            await this.UnregisterReminder(reminder);
    }

    // Not the names: whoever approves again under a new certificate may complete a set that was refused.
    private static ImmutableArray<Hash256> CertificatesOf(StoredRequest stored) =>
        [.. stored.Approvals.Select(approval => Hash256.Sha256(approval.Certificate.Span))];

    private Task<IGrainReminder> SetReminderAsync(CancellationToken cancellationToken) =>
        this.RegisterOrUpdateReminder(Executing, ReminderPeriod, ReminderPeriod, cancellationToken);

    private void ExecuteSoon(StoredRequest stored)
    {
        if (_executing is null && stored.Report.AwaitsExecution() && !CertificatesOf(stored).SequenceEqual(_tried))
            _executing = this.RegisterGrainTimer(
                ExecuteIfApprovedAsync,
                new GrainTimerCreationOptions(TimeSpan.Zero, Timeout.InfiniteTimeSpan)
            );
    }

    private async Task ExecuteIfApprovedAsync(CancellationToken cancellationToken)
    {
        try
        {
            ImmutableArray<Hash256> approvers = [];
            string? action = null;
            var answer = await HandleAsync(
                stored =>
                {
                    (approvers, action) = (CertificatesOf(stored), stored.Report?.Action);
                    return handling.ExecuteIfApprovedAsync(stored, rights, cancellationToken);
                },
                cancellationToken
            );
            _tried = answer.Refusal?.ToRefusal() is { } refusal && MayPassWithSameApprovals(refusal, action) ? [] : approvers;

            // A failover during an approval loses the reminder, while the request is stored again.
            if (answer.Refusal is not null && await this.GetReminder(Executing, cancellationToken) is null)
                await SetReminderAsync(cancellationToken);
        }
        catch (Exception exception) when (exception.MayPass())
        {
            LogNotExecuted(logger, exception, Id);
        }
        finally
        {
            _executing?.Dispose();
            _executing = null;
        }
    }

    // A screener may answer, and rights come back. So may a lost key, but its restore mustn't set off an old deletion or signature.
    private static bool MayPassWithSameApprovals(Refusal refusal, string? action) =>
        RequestDecisions.IsTemporary(refusal)
        || refusal.Hold == SigningHold.Blocked
        || refusal.Code == RefusalCode.CallerRefused
        || (refusal.Code == RefusalCode.KeyUnknown && action == "change-policy");

    [LoggerMessage(EventId = 4640, Level = LogLevel.Warning, Message = "Request {Request} could not be executed; it will be tried again")]
    private static partial void LogNotExecuted(ILogger logger, Exception exception, RequestId request);
}
