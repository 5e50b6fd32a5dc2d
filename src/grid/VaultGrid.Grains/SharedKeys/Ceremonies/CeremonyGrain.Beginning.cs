using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

// Makes the plan, and writes it down.
internal sealed partial class CeremonyGrain
{
    // A plan that members are bound by is taken as they have it: any other would be refused.
    private async Task<Outcome<(CeremonyPlan Plan, byte[] Document)>> PlanAsync(CeremonyOrder order, CancellationToken cancellationToken)
    {
        if (order.Plan.IsEmpty)
            return await new CeremonyPlanning(desk, GrainFactory).PlanAsync(order, kept.State.Avoid, cancellationToken);
        if (!CeremonyPlan.Parse(order.Plan.Span).Is(out var plan, out var refusal))
            return refusal;
        if (!desk.Sites.All.IsEmpty && !await new ToldPlan(desk, GrainFactory, plan, OpeningOf(order)).IsGenuineAsync(cancellationToken))
            return new Refusal(RefusalCode.GridUnavailable, "too few holders confirm the ceremony that a member says it is bound by");
        return (plan, order.Document.ToArray());
    }

    private async Task<Refusal?> BeginAsync(CeremonyOrder order, CancellationToken cancellationToken)
    {
        if (!(await PlanAsync(order, cancellationToken)).Is(out var planned, out var refusal))
            return refusal;
        var report = new CeremonyReport
        {
            Ceremony = Hash256.Parse(this.GetPrimaryKeyString()),
            Kind = order.Kind,
            Key = order.Key,
            State = CeremonyReport.Running,
            Started = desk.Time.GetUtcNow(),
            Elapsed = TimeSpan.Zero,
            Members = [.. planned.Plan.Members.Select(member => new CeremonyMemberReport(member.Node, ""))],
        };
        await Task.WhenAll(
            kept.WriteAsync(
                state =>
                    state with
                    {
                        Order = order,
                        Plan = planned.Plan.ToBytes(),
                        Document = planned.Document,
                        Report = report,
                        Proposed = null,
                    },
                cancellationToken
            ),
            AskForKeysAsync(planned.Plan, cancellationToken)
        );

        // Members may have opened a plan before that is the same each time.
        _areKeysFresh = order.Plan.IsEmpty && !planned.Plan.IsFixed;
        return null;
    }

    // While the plan is written down: the members' session keys, which the courier begins with. Of one that lost its key meanwhile the
    // courier hears when it becomes quiet.
    private Task AskForKeysAsync(CeremonyPlan plan, CancellationToken cancellationToken) =>
        Task.WhenAll(plan.Members.Select(member => AskForKeyAsync(member, cancellationToken)));

    // This silo may still know the session key of a device that was replaced. Members who begin with that key can't verify the new
    // device's dealing, and drop it for good.
    private async Task AskForKeyAsync(KeyHolder member, CancellationToken cancellationToken)
    {
        var told = await desk.SessionKeyAsync(GrainFactory, member.Node, cancellationToken);
        if (told.Is(out var said, out _) && !said.IsBy(member, desk.Authorities.Certificates))
            desk.Keys.Forget(member.Node);
    }
}
