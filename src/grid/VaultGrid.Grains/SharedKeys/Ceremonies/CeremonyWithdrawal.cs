using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Has members withdraw from a refresh or resharing that can't end, since its holders are divided: a coordinator that lied has bound some
/// of them by another one, or told them of different dealers. Enclaves see to it that nobody leaves a version that could still come into
/// force.
/// </summary>
internal static class CeremonyWithdrawal
{
    // First all say where they stand; then whoever may go goes; shown that, the others are free.
    private const int Rounds = 4;

    /// <summary>Has a ceremony ended whose members are bound by it, and others by another.</summary>
    /// <returns>True where nobody who answered is bound by it any more.</returns>
    public static async Task<bool> EndAsync(
        SharedKeyDesk desk,
        IGrainFactory grains,
        OpenCeremonyCall opening,
        CancellationToken cancellationToken
    )
    {
        if (
            !CeremonyPlan.Parse(opening.Plan.Span).Is(out var plan, out _)
            || plan.Kind is not (CeremonyKind.Refresh or CeremonyKind.Reshare)
        )
            return false;
        var isOver = false;
        SignedStatement[] said = [];
        for (var round = 0; round < Rounds; round++)
        {
            var told = await AskAsync(desk, grains, opening, [.. plan.Members.Select(member => member.Node)], said, cancellationToken);
            if (isOver && told.All(answer => answer.Refusal?.Code != RefusalCode.StateConflict))
                return true;
            isOver =
                plan.Receivers.Count(place => StandingIn(told[place]) is { IsWithdrawn: true })
                >= DealerChoice.QuorumOf(plan.Receivers.Count, plan.Faulty);
            said = [.. told.Select(answer => answer.Is(out var stands, out _) ? stands : null).OfType<SignedStatement>()];
        }

        return false;
    }

    /// <summary>
    /// True where shares are sealed of so many versions that none can get a quorum. Asked are only those who have sealed one: they leave
    /// nothing by that.
    /// </summary>
    public static async Task<bool> IsDividedAsync(
        SharedKeyDesk desk,
        IGrainFactory grains,
        OpenCeremonyCall opening,
        IReadOnlyList<NodeId> sealers,
        CancellationToken cancellationToken
    )
    {
        var plan = CeremonyPlan.Parse(opening.Plan.Span).Value;
        var standings = (await AskAsync(desk, grains, opening, sealers, [], cancellationToken))
            .Select(StandingIn)
            .OfType<CeremonyStanding>()
            .ToList();
        var most = standings.GroupBy(stands => stands.Sealed).Max(same => (int?)same.Count()) ?? 0;
        return most + plan.Receivers.Count - standings.Count < DealerChoice.QuorumOf(plan.Receivers.Count, plan.Faulty);
    }

    private static Task<Outcome<SignedStatement>[]> AskAsync(
        SharedKeyDesk desk,
        IGrainFactory grains,
        OpenCeremonyCall opening,
        IReadOnlyList<NodeId> nodes,
        IReadOnlyList<SignedStatement> said,
        CancellationToken cancellationToken
    )
    {
        var call = new WithdrawCeremonyCall(opening with { Directory = [] }, said);
        return Task.WhenAll(nodes.Select(node => desk.AskAsync(grains, node, call, cancellationToken)));
    }

    private static CeremonyStanding? StandingIn(Outcome<SignedStatement> answer) =>
        answer.Is(out var said, out _) && CeremonyStanding.Parse(said.Statement.Span).Is(out var stands, out _) ? stands : null;
}
