namespace VaultGrid.Grains.SharedKeys;

// The reminder that brings a ceremony back after an interruption.
internal sealed partial class CeremonyGrain
{
    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        _isRemembered = true;
        if (kept.State.Report is null || HasEnded)
            await ForgetAsync();
        else
            _ = _running.RunAsync(DriveAsync, Freshness.InFlight);
    }

    // The reminder brings it back, once the state can be written again; where the reminder can't be written either, whoever asks for the
    // ceremony again.
    private async Task ResumeLaterAsync()
    {
        try
        {
            await RememberAsync(CancellationToken.None);
        }
        catch (Exception exception) when (exception.MayPass())
        {
            LogInterrupted(logger, exception, kept.State.Report!.Ceremony);
        }
    }

    private async Task RememberAsync(CancellationToken cancellationToken)
    {
        if (HasEnded)
            return;
        if (_courier is { } courier && logger.IsEnabled(LogLevel.Information))
        {
            var stages = string.Join(
                ", ",
                courier.Members.Select(member =>
                    $"{member.Node} {member.Stage?.ToString().ToLowerInvariant() ?? "silent"}{(member.Refusal is { } why ? $" ({why.Code.Name()})" : "")}"
                )
            );
            var (report, elapsed) = (kept.State.Report!, (desk.Time.GetUtcNow() - kept.State.Report!.Started).TotalMilliseconds);
            LogGoesOn(logger, report.Ceremony, report.Kind, elapsed, stages);
        }

        if (_isRemembered)
            return;
        await this.RegisterOrUpdateReminder(Resume, ReminderPeriod, ReminderPeriod, cancellationToken);
        _isRemembered = true;
    }

    private async Task ForgetAsync()
    {
        if (_isRemembered && await this.GetReminder(Resume) is { } reminder)
            await this.UnregisterReminder(reminder);
        _isRemembered = false;
    }
}
