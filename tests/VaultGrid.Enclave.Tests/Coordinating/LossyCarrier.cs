using VaultGrid.Enclave.Contracts.Coordinating;

namespace VaultGrid.Enclave.Tests;

/// <summary>
/// Makes the calls that a coordinator decides on, in a random order and with some mishaps. Patience runs out as soon as it is waited for.
/// </summary>
internal sealed class LossyCarrier(SharedGrid grid, TestCeremony ceremony, Random random, IEnumerable<Mishap> mishaps)
{
    private const int MaxRounds = 200;
    private static readonly Refusal Lost = new(RefusalCode.EnclaveDetached, "lost on the way");

    private readonly Queue<Mishap> _mishaps = new(mishaps);
    private Action<CeremonyCoordinator>? _recall;
    private bool _hasCoordinatorDied;

    public List<CeremonyBlame> Blames { get; } = [];

    public HashSet<Mishap> Met { get; } = [];

    /// <summary>Returns the last coordinator.</summary>
    public async Task<CeremonyCoordinator> RunAsync()
    {
        var coordinator = await StartAsync();
        for (var round = 0; round < MaxRounds && !coordinator.IsOver(out _); round++)
        {
            foreach (var member in coordinator.Rounds.Begin().OrderBy(_ => random.Next()).TakeWhile(_ => !_hasCoordinatorDied))
                coordinator.Rounds.OnCallEnded(member, await CallAsync(coordinator, member));
            if (_hasCoordinatorDied)
            {
                coordinator = await StartAsync();
                continue;
            }

            if (!coordinator.Rounds.TryEnd())
                coordinator.Rounds.OnPatienceOver();
            if (coordinator.Rounds.IsQuiet)
                await ProposeAsync(coordinator);
        }

        return coordinator;
    }

    private async Task<CeremonyCoordinator> StartAsync()
    {
        var coordinator = ceremony.NewCoordinator(Blames.Add);
        if (_hasCoordinatorDied)
            coordinator.Resume();
        _hasCoordinatorDied = false;
        _recall?.Invoke(coordinator);
        foreach (var member in coordinator.Members)
            await LearnKeyAsync(coordinator, member);
        return coordinator;
    }

    private async Task ProposeAsync(CeremonyCoordinator coordinator)
    {
        Assert.Equal(QuietMove.Propose, coordinator.OnQuiet());
        foreach (var member in coordinator.Members)
            await LearnKeyAsync(coordinator, member);
        coordinator.Propose();
        var list = coordinator.Proposals.List;
        var version = coordinator.Proposals.Version;
        var minutes = coordinator.Minutes!.ToBytes();
        _recall = next => next.Recall(list, version, CeremonyMinutes.Of(minutes));
    }

    private async Task<bool> CallAsync(CeremonyCoordinator coordinator, CeremonyMember member)
    {
        if (coordinator.Keys.MustAsk(member) && !await LearnKeyAsync(coordinator, member))
            return false;
        if ((await AskWithMishapAsync(member, coordinator.NextCall(member))).Is(out var answer, out var refusal))
            return coordinator.Take(member, answer, Believe);
        if (coordinator.MayHaveFinished(refusal) && await FindVersionAsync(member) is { } version)
        {
            var evidence = await grid[member.Node].AskAsync(new DescribeKeyCall(version.Version.Key));
            return coordinator.TakeFinished(member, version, evidence, Believe);
        }

        coordinator.TakeRefusal(member, refusal);
        return false;
    }

    private async Task<Outcome<CeremonyAnswer>> AskWithMishapAsync(CeremonyMember member, EnclaveCall<CeremonyAnswer> call)
    {
        Mishap? mishap = random.Next(3) == 0 && _mishaps.TryDequeue(out var next) ? next : null;
        if (mishap is { } met)
            Met.Add(met);
        if (mishap == Mishap.CallIsLost)
            return Lost;
        if (mishap == Mishap.MemberRestarts)
        {
            // Session keys of one second can't be told apart.
            grid.Enclaves.Time.Advance(TimeSpan.FromSeconds(1));
            grid.Enclaves.Restart(member.Node.ToString());
        }

        _hasCoordinatorDied = mishap == Mishap.CoordinatorDies;
        var outcome = await AskAsync(member, call);
        return mishap == Mishap.AnswerIsLost ? Lost : outcome;
    }

    private async Task<CertifiedVersion?> FindVersionAsync(CeremonyMember member)
    {
        var plan = ceremony.Plan;
        foreach (var key in (await grid[member.Node].AskAsync(new StatusCall())).Keys)
        {
            var share = await grid.ShareAsync(member.Node.ToString(), key.Key);
            if (plan.IsBirth || share.Certified.Version.Ceremony == plan.Hash())
                return share.Certified;
        }

        return null;
    }

    private async Task<bool> LearnKeyAsync(CeremonyCoordinator coordinator, CeremonyMember member) =>
        coordinator.Keys.Take(member, await AskAsync(member, new SessionKeyCall()));

    private async Task<Outcome<T>> AskAsync<T>(CeremonyMember member, EnclaveCall<T> call)
        where T : notnull => ceremony.Silent.Contains(member.Node.ToString()) ? Lost : await grid[member.Node].TryAsync(call);

    private static CertifiedVersion Believe(CeremonyMember teller, CertifiedVersion told, KeyEvidence? evidence) => told;
}

internal enum Mishap
{
    CallIsLost,
    AnswerIsLost,
    MemberRestarts,
    CoordinatorDies,
}
