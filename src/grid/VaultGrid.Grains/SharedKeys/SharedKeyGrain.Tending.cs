using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <content>What the grid does for a key without being asked: versions to who missed them or left, shares to who lost them, a refresh when
/// it is due.</content>
internal sealed partial class SharedKeyGrain
{
    // Where all is well holders are asked more and more rarely, and then only in the key's turn.
    private const int LongestRest = 6;

    private bool _isTending;
    private bool _isWanted;
    private bool _hasRemembered;
    private int _rest = 1;
    private int _rested;
    private int? _untilTurn;
    private long _alerts;
    private uint _sweptVersion;

    private SiteTurns Turns => field ??= new(desk);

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
                (_isWanted, _alerts) = (false, desk.Rests.Alerts);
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
        _untilTurn--;
        if (!_isTending && ++_rested >= _rest && (_rest < LongestRest || _alerts != desk.Rests.Alerts || HasTurn()))
            await TendAsync(cancellationToken);
    }

    private bool HasTurn()
    {
        if ((_untilTurn ??= desk.Rests.TakeTurn(desk.Options.TendEvery)) > 0)
            return false;
        _untilTurn = null;
        return true;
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
        await NoteOutsidersAsync(cancellationToken);
        key = Known().Value;
        await TellFormerAsync(key, cancellationToken);
        await CarryOutPendingAsync(cancellationToken);
        if (kept.State.IsOver)
            await LeaveAsync();
        if (kept.State.IsDeleted)
            return kept.State.IsOver;

        // A grid that is alone misses only versions, in a crash.
        var survey = await SurveyAsync(key, cancellationToken);
        await LearnVersionAsync(survey.Census, survey.Key, cancellationToken);
        foreach (var said in survey.Census.Told.Select(entry => entry.Said).OfType<ShareStatement>())
            await SpreadVersionAsync(said, cancellationToken);
        if (kept.State.IsDeleted || Known().Value.Version.Number > survey.Key.Version.Number)
            return false;

        // A site that has left the holders may ask nothing more of them.
        var isWell = !survey.Key.Nodes.Any(desk.Sites.IsLocal) || await TendHoldersAsync(survey, cancellationToken);
        var isNobodyAhead = survey.Census.Told.All(entry => (entry.Said?.Certified.Version.Number ?? 0) <= survey.Key.Version.Number);
        return isWell && isNobodyAhead && kept.State.Pending.IsEmpty && kept.State.Former.All(holder => holder.IsTold);
    }

    // True where nothing was to be done.
    private async Task<bool> TendHoldersAsync(Survey survey, CancellationToken cancellationToken)
    {
        var (key, census, _) = survey;
        Turns.Begin();
        var isInStep = !MayChangeUnseen(key) || await SpreadPolicyAsync(survey, cancellationToken);
        var isUnbound = !IsAcrossSites(key) || await FinishLeftAsync(survey, cancellationToken);

        var holders = census.ToReports(key.Version);
        if (_rest > 1 && holders.Any(holder => holder.State != ShareReport.Held))
            desk.Rests.Alert();
        foreach (var holder in holders.Where(holder => holder.State == ShareReport.Silent))
            Signer.OnSilent(holder.Node);
        Signer.OnHeld(key, holders.Where(holder => holder.State == ShareReport.Held).Select(holder => holder.Node));
        foreach (var holder in holders.Where(holder => holder.State is ShareReport.Behind or ShareReport.Missing))
        {
            // Who had sealed its share of the version has it in force once it hears of the certificate.
            if (
                holder.State == ShareReport.Behind
                && await BringVersionsAsync(key, holder.Node, cancellationToken)
                && await HoldsAsync(holder.Node, key, cancellationToken)
            )
                continue;
            if (Turns.HasCome($"repair {holder.Node}", key.Nodes.Prepend(holder.Node)))
                _ = await RepairAsync(holder.Node, cancellationToken);
        }

        var isDue = census.IsRefreshDue(key.Version);
        if (isDue && Turns.HasCome($"refresh {key.Version.Number}", key.Nodes))
            _ = await RefreshAsync(cancellationToken);
        return isInStep && isUnbound && !isDue && holders.All(holder => holder.State == ShareReport.Held);
    }

    // A restore may have overtaken a ceremony whose receivers have sealed shares. Those would still fit a stolen one.
    // Another version may follow the restore before the key is tended.
    private async Task NoteOutsidersAsync(CancellationToken cancellationToken)
    {
        if (Known().Value is not { WasRestored: true, Version: var version } || version.Number == _sweptVersion)
            return;
        var bound = await new KeyBindings(desk, GrainFactory, version).FindOutsidersAsync(cancellationToken);
        if (bound.Count > 0)
            await kept.WriteAsync(state => state.WithFormer(bound, Known().Value.Version), cancellationToken);
        _sweptVersion = version.Number;
    }

    // Whoever coordinated a change may be gone, or have given up. True where all holders have the same policy.
    private async Task<bool> SpreadPolicyAsync(Survey survey, CancellationToken cancellationToken)
    {
        var (key, told) = (survey.Key, survey.Holdings.Told);
        await OfferPoliciesAsync(survey, cancellationToken);
        await Task.WhenAll(
            told.Where(said => said.PolicyNumber < key.Policy.Number).Select(said => BringVersionsAsync(key, said.Node, cancellationToken))
        );
        return told.All(said => said.PolicyNumber == key.Policy.Number);
    }

    // A ceremony that still binds a holder of this site after a period was left by its coordinator. True where none does.
    private async Task<bool> FinishLeftAsync(Survey survey, CancellationToken cancellationToken)
    {
        var bound = survey.Holdings.Told.Where(said => said.Ceremony != default).ToList();
        if (bound.Find(said => desk.Sites.IsLocal(said.Node)) is not { } own)
            return true;
        if (Turns.HasCome($"finish {own.Ceremony}", bound.Select(said => said.Node), more: 1))
            await CeremonyTurn.FinishAsync(desk, GrainFactory, survey.Key.Version, own.Node, cancellationToken);
        return false;
    }

    // Every share is destroyed: the grain is there only when somebody asks for the key.
    private async Task LeaveAsync()
    {
        if (await this.GetReminder(Watch) is { } watch)
            await this.UnregisterReminder(watch);
        DeactivateOnIdle();
    }
}
