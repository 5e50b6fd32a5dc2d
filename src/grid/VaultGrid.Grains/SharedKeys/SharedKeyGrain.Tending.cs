using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <content>What the grid does for a key without being asked: versions to who missed them or left, shares to who lost them, a refresh when
/// it is due.</content>
internal sealed partial class SharedKeyGrain
{
    // Where all is well holders are asked more and more rarely, so that a thousand keys that nobody uses cost next to nothing.
    private const int LongestRest = 6;

    private bool _isTending;
    private bool _isWanted;
    private bool _hasRemembered;
    private int _rest = 1;
    private int _rested;

    private bool IsStopping => silo.ApplicationStopping.IsCancellationRequested;

    public async Task TendAsync(CancellationToken cancellationToken)
    {
        // Whoever asks while it is under way knows of something new: once more, then.
        _isWanted = true;
        if (_isTending)
            return;
        _isTending = true;
        try
        {
            while (_isWanted && !IsStopping)
            {
                _isWanted = false;
                _rest = await TendOnceAsync(cancellationToken) ? Math.Min(2 * _rest, LongestRest) : 1;
                _rested = 0;
            }
        }
        catch (Exception exception) when (exception.MayPass())
        {
            LogUntended(logger, exception, this.GetPrimaryKeyString());
        }
        finally
        {
            _isTending = false;
        }
    }

    private async Task TickAsync(CancellationToken cancellationToken)
    {
        await KeepCountAsync(cancellationToken);
        if (!_isTending && ++_rested >= _rest)
            await TendAsync(cancellationToken);
    }

    // True where nothing was to be done.
    private async Task<bool> TendOnceAsync(CancellationToken cancellationToken)
    {
        if (!Known().Is(out var key, out _))
            return false;
        if (!_hasRemembered)
            await kept.WriteAsync(state => state.WithForgotten(key.Version), cancellationToken);
        _hasRemembered = true;
        await RenewVoucherAsync(cancellationToken);
        await TellFormerAsync(key, cancellationToken);
        await CarryOutPendingAsync(cancellationToken);
        if (kept.State.IsOver)
            await LeaveAsync();
        if (kept.State.IsDeleted)
            return kept.State.IsOver;

        var census = await ShareCensus.AskAsync(desk, GrainFactory, key, cancellationToken);
        await LearnFromAsync(census, key, cancellationToken);
        var holders = census.ToReports(key.Version);
        foreach (var holder in holders.Where(holder => holder.State == ShareReport.Silent))
            Signer.OnSilent(holder.Node);
        foreach (var holder in holders.Where(holder => holder.State is ShareReport.Behind or ShareReport.Missing))
        {
            // Who had sealed its share of the version has it in force once it hears of the certificate.
            if (
                holder.State == ShareReport.Behind
                && await BringVersionsAsync(key, holder.Node, cancellationToken)
                && (await desk.ShareAsync(GrainFactory, holder.Node, key.Version.Key, cancellationToken)).Is(out var said, out _)
                && said.State == ShareState.Held
            )
                continue;
            _ = await RepairAsync(holder.Node, cancellationToken);
        }

        var isDue = census.IsRefreshDue(key.Version);
        if (isDue)
            _ = await RefreshAsync(cancellationToken);
        return !isDue
            && kept.State.Pending.IsEmpty
            && kept.State.Former.All(holder => holder.IsTold)
            && holders.All(holder => holder.State == ShareReport.Held);
    }

    // Every share is destroyed: the grain is there only when somebody asks for the key.
    private async Task LeaveAsync()
    {
        if (await this.GetReminder(Watch) is { } watch)
            await this.UnregisterReminder(watch);
        DeactivateOnIdle();
    }

    // A silo that died between a ceremony's end and its state finds the version at the holders: where more of them say so than can lie.
    private async Task LearnFromAsync(ShareCensus census, KnownKey key, CancellationToken cancellationToken)
    {
        var newer = census
            .Told.Select(entry => entry.Said)
            .OfType<ShareStatement>()
            .Where(said => said.Certified.Version.Number > key.Version.Number)
            .GroupBy(said => said.Certified.Version.Hash())
            .FirstOrDefault(same => same.Count() > key.Version.Faulty);
        if (newer?.First().Certified is not { } certified)
            return;
        var trusted = await desk.Authorities.GetAsync(GrainFactory, fresh: false, cancellationToken);
        var voted = newer
            .Select(said =>
                VotedVersion.Of(
                    said.Certified,
                    certified.Version.Holders,
                    1 + certified.Version.Faulty,
                    trusted,
                    desk.Authorities.Certificates,
                    desk.Time.GetUtcNow()
                )
            )
            .MaxBy(told => told?.Votes.Count ?? 0);
        if (voted is not null)
            _ = await LearnAsync(
                new LearnSharedKey(EnclaveDocuments.Of(voted), default, CeremonyKinds.Refresh, default, []),
                cancellationToken
            );
    }
}
