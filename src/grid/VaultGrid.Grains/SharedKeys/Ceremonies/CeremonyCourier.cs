using System.Security.Cryptography;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Enclave.Contracts.Coordinating;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>Makes the calls that a <see cref="CeremonyCoordinator"/> decides on, and keeps its time. Runs in one activation.</summary>
internal sealed class CeremonyCourier
{
    private readonly SharedKeyDesk _desk;
    private readonly IGrainFactory _grains;
    private readonly Dictionary<Task, CeremonyMember> _underWay = [];
    private Task _helping = Task.CompletedTask;

    public CeremonyCourier(SharedKeyDesk desk, IGrainFactory grains, CeremonyPlan plan, OpenCeremonyCall opening, bool isChosen = false)
    {
        _desk = desk;
        _grains = grains;
        var sites = desk.IsAcrossSites(plan.Members.Select(member => member.Node)) ? new CeremonySites(desk, plan) : null;
        Coordinator = new CeremonyCoordinator(plan, opening, Note, OldFaulty(plan, opening), sites) { IsChosen = isChosen };
    }

    public CeremonyCoordinator Coordinator { get; }

    public IReadOnlyList<CeremonyMember> Members => Coordinator.Members;

    public Blames Blames { get; } = new();

    /// <summary>What a courier before this one proposed.</summary>
    public ProposedDealers Proposed { get; init; } = ProposedDealers.None;

    /// <summary>Writes down what is proposed, before anybody hears of it.</summary>
    public Func<ProposedDealers, Task>? Remember { get; init; }

    /// <summary>Has members brought up to the version in force.</summary>
    public Func<Task>? CatchUp { get; init; }

    /// <summary>Carries until everybody who answers is done.</summary>
    /// <param name="cancellationToken">Gives up.</param>
    /// <param name="areKeysFresh">True if the plan is new, and the members were asked for their session keys just now.</param>
    /// <returns>True when the ceremony has reached its end; false if it can't, or nobody waits any more.</returns>
    public async Task<bool> RunAsync(CancellationToken cancellationToken, bool areKeysFresh = false)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            return await CarryAsync(areKeysFresh, over.Token);
        }
        finally
        {
            await over.CancelAsync();
            await _helping;
        }
    }

    /// <summary>Has every member give the ceremony up.</summary>
    /// <returns>True if another ceremony of the key can begin.</returns>
    public async Task<bool> CloseAsync(CancellationToken cancellationToken)
    {
        Coordinator.OnGivenUp();
        return Coordinator.IsKeyFree(await CloseAtAsync(Members.Select(member => member.Node), cancellationToken));
    }

    /// <summary>Has exporters that are no holders wipe what they have of the old key: nothing else tells them of the end.</summary>
    public Task ReleaseExportersAsync() => CloseAtAsync(Coordinator.Roster.LeavingExporters, CancellationToken.None);

    // A resharing's old holders have an f of their own: it stands in the version that new holders are brought.
    private static int? OldFaulty(CeremonyPlan plan, OpenCeremonyCall opening) =>
        plan.Kind == CeremonyKind.Reshare && EnclaveDocuments.ForNewHolder(opening.Document.Span).Is(out var current, out _)
            ? current.Version.Faulty
            : null;

    private void Note(CeremonyBlame blame) => Blames.Add(blame.Node, blame.Why, blame.By, blame.IsProven);

    private async Task<bool> CarryAsync(bool areKeysFresh, CancellationToken cancellationToken)
    {
        var trusted = await _desk.Authorities.GetAsync(_grains, fresh: false, cancellationToken);
        var versions = new ToldVersions(_desk, _grains, Coordinator, trusted);
        if (!areKeysFresh)
            Coordinator.Resume();
        Coordinator.Recall(Proposed.List.ToArray(), Proposed.Version.ToArray(), CeremonyMinutes.Of(Proposed.Minutes.Span));
        await LearnKeysAsync(anew: !areKeysFresh, cancellationToken);
        await ClaimAsync(cancellationToken);
        while (!cancellationToken.IsCancellationRequested)
        {
            if (Coordinator.IsOver(out var hasSucceeded))
                return hasSucceeded;
            foreach (var member in Coordinator.Rounds.Begin())
                _underWay.Add(CallAsync(member, versions, cancellationToken), member);
            await AwaitRoundAsync(cancellationToken);
            if (!Coordinator.Rounds.IsQuiet)
                continue;
            switch (Coordinator.OnQuiet())
            {
                case QuietMove.GiveUp:
                    return false;
                case QuietMove.GiveWay:
                    await GiveWayAsync(cancellationToken);
                    break;
                case QuietMove.Propose:
                    await ProposeAsync(cancellationToken);
                    break;
            }

            if (Coordinator.NeedsOtherHelpers)
                return false;
        }

        return Coordinator.HasResult;
    }

    // Returns true if the member had news.
    private async Task<bool> CallAsync(CeremonyMember member, ToldVersions versions, CancellationToken cancellationToken)
    {
        if (Coordinator.Keys.MustAsk(member))
        {
            var key = await _desk.FreshSessionKeyAsync(_grains, member.Node, cancellationToken);
            if (!Coordinator.Keys.Take(member, key))
                return false;
        }

        var outcome = await _desk.AskAsync(_grains, member.Node, Coordinator.NextCall(member), cancellationToken);
        if (outcome.Is(out var answer, out var refusal))
            return Coordinator.Take(member, answer, versions.Check);
        if (Coordinator.MayHaveFinished(refusal) && await versions.FindAsync(member, cancellationToken) is { } found)
            return Coordinator.TakeFinished(member, found.Version, found.Evidence, versions.Check);
        Coordinator.TakeRefusal(member, refusal);
        return false;
    }

    private async Task AwaitRoundAsync(CancellationToken cancellationToken)
    {
        using var timers = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var patience = Task.Delay(_desk.Options.CeremonyPatience, _desk.Time, timers.Token);
        Task? gathering = null;
        var began = _desk.Time.GetTimestamp();
        var rounds = Coordinator.Rounds;
        while (!rounds.TryEnd())
        {
            var waits = _underWay.Keys.Append(patience);
            var first = await Task.WhenAny(gathering is null ? waits : waits.Append(gathering));
            if (first == gathering)
                break;
            if (first == patience)
            {
                rounds.OnPatienceOver();
                break;
            }

            _underWay.Remove(first, out var member);
            rounds.OnCallEnded(member!, hasNews: await (Task<bool>)first);
            gathering ??= Task.Delay(rounds.GatheringTime(_desk.Time.GetElapsedTime(began)), _desk.Time, timers.Token);
        }

        await timers.CancelAsync();
    }

    private async Task ProposeAsync(CancellationToken cancellationToken)
    {
        // Shares that are sealed to a key that was lost in a restart reach nobody.
        await LearnKeysAsync(anew: true, cancellationToken);
        if (CatchUp is not null && Coordinator.MayHaveLaggards)
            await CatchUp();
        var starved = Coordinator.Propose();
        if (starved is not null && _helping.IsCompleted)
            _helping = HelpAsync(starved, cancellationToken);
        if (Remember is not null && Coordinator.Minutes is { } minutes)
        {
            var proposals = Coordinator.Proposals;
            await Remember(new ProposedDealers(proposals.List.ToArray(), proposals.Version.ToArray()) { Minutes = minutes.ToBytes() });
        }
    }

    private async Task LearnKeysAsync(bool anew, CancellationToken cancellationToken)
    {
        if (anew)
        {
            foreach (var member in Members)
                _desk.Keys.Forget(member.Node);
        }

        var keys = await Task.WhenAll(Members.Select(member => _desk.SessionKeyAsync(_grains, member.Node, cancellationToken)));
        foreach (var (member, key) in Members.Zip(keys))
            Coordinator.Keys.Take(member, key);
    }

    // The site that gets the first member that answers is given a lead. It is no more than that, since the member may lie.
    private async Task ClaimAsync(CancellationToken cancellationToken)
    {
        foreach (var (node, call) in Coordinator.Claims())
        {
            var code = (await _desk.AskAsync(_grains, node, call, cancellationToken)).Refusal?.Code;
            if (code == RefusalCode.EnclaveBusy)
                await PauseAsync(1, cancellationToken);
            if (code != RefusalCode.EnclaveDetached)
                return;
        }
    }

    // For a random time, so that two sites that give way don't meet again.
    private async Task GiveWayAsync(CancellationToken cancellationToken)
    {
        var idle = Coordinator.Stalls.IdleMembers();
        await CloseAtAsync(idle.Select(member => member.Node), cancellationToken);
        foreach (var member in idle)
            member.Reopen();
        await PauseAsync(RandomNumberGenerator.GetInt32(100) / 50.0, cancellationToken);
        await ClaimAsync(cancellationToken);
    }

    private async Task HelpAsync(IReadOnlyList<StarvedReceiver> receivers, CancellationToken cancellationToken)
    {
        foreach (var starved in receivers)
        {
            if (Coordinator.Starved.Confirm(starved) && !cancellationToken.IsCancellationRequested)
                await RepairAsync(starved, cancellationToken);
        }
    }

    private async Task RepairAsync(StarvedReceiver starved, CancellationToken cancellationToken)
    {
        var id = new Hash256(RandomNumberGenerator.GetBytes(Hash256.Length));
        var repair = Coordinator.Starved.PlanRepair(starved, id, Blames.ToReports().Select(blame => blame.Node).ToHashSet());
        var courier = new CeremonyCourier(_desk, _grains, repair, new OpenCeremonyCall(repair.ToBytes(), [], default, [], default));
        using var patience = new CancellationTokenSource(4 * _desk.Options.CeremonyPatience, _desk.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(patience.Token, cancellationToken);
        try
        {
            if (await courier.RunAsync(either.Token))
                Coordinator.ProposeTo(starved.Member);
        }
        catch (OperationCanceledException)
        {
            // Others help after the next quiet round.
        }

        await courier.CloseAsync(CancellationToken.None);
        foreach (var blame in courier.Blames.ToReports().Where(blame => blame.By.Length > 0 && blame.Why != CeremonyBlame.Silent))
            Blames.Add(blame);
    }

    private Task<Outcome<Done>[]> CloseAtAsync(IEnumerable<NodeId> nodes, CancellationToken cancellationToken) =>
        Task.WhenAll(nodes.Select(node => _desk.AskAsync(_grains, node, new CloseCeremonyCall(Coordinator.Plan.Id), cancellationToken)));

    private async Task PauseAsync(double periods, CancellationToken cancellationToken) =>
        await Task.Delay(periods * _desk.Options.CeremonyPatience, _desk.Time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
}
