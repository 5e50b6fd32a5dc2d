using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Finds the ceremony that keeps a key from its next version, and judges whether it can end (Refresh/SPEC.md, "Lost members"). That is only
/// advice for people: no enclave relies on it.
/// </summary>
/// <param name="desk">Asks the enclaves.</param>
/// <param name="grains">The enclaves and the ceremonies.</param>
/// <param name="version">The version in force.</param>
internal sealed class KeyBindings(SharedKeyDesk desk, IGrainFactory grains, KeyVersion version)
{
    // A refresh ends without so many holders. With n ≥ 3f + 1 that is f, so liars alone can't call for a restore.
    private int Spare => version.Holders.Count - DealerChoice.QuorumOf(version.Holders.Count, version.Faulty);

    /// <summary>The plan that binds each holder, where one does.</summary>
    public async Task<List<CeremonyPlan>> OfHoldersAsync(ShareCensus shares, HoldingCensus holdings, CancellationToken cancellationToken)
    {
        var free = holdings.Told.Where(said => said.Ceremony == default).Select(said => said.Node);
        var unknown = shares.Told.Where(told => told.Said is not null).Select(told => told.Node).Except(free);
        var openings = await Task.WhenAll(unknown.Select(node => AskAsync(node, cancellationToken)));
        return [.. openings.OfType<OpenCeremonyCall>().Select(CurrentPlanOf).OfType<CeremonyPlan>()];
    }

    /// <summary>The same of the other nodes. One that hangs is not waited for long.</summary>
    public async Task<List<CeremonyPlan>> OfOthersAsync(CancellationToken cancellationToken)
    {
        var call = new BindingCeremonyCall(version.Key, null);
        var asked = (await OthersAsync(cancellationToken)).ConvertAll(node => desk.AskAsync(grains, node, call, cancellationToken));
        var answers = await desk.AwaitMostAsync(asked, asked.Count);
        return [.. answers.Select(answer => answer.Is(out var opening, out _) ? CurrentPlanOf(opening) : null).OfType<CeremonyPlan>()];
    }

    /// <summary>Null where the holders' plans leave enough of them free, and no restore or carried ceremony is stuck.</summary>
    public async Task<BindingReport?> FindAsync(List<CeremonyPlan> plans, List<CeremonyPlan> ofOthers, CancellationToken cancellationToken)
    {
        if (plans.Count <= Spare)
            return await FindEndlessRestoreAsync([.. ofOthers, .. plans], cancellationToken)
                ?? await FindEndlessCarriedAsync([.. ofOthers, .. plans], cancellationToken);

        var ofHolders = new List<BindingReport>();
        foreach (var same in plans.GroupBy(plan => plan.Hash()).OrderByDescending(same => same.Count()))
            ofHolders.AddRange(Enumerable.Repeat(await JudgeAsync(same.First(), cancellationToken), same.Count()));
        var canEnd = ofHolders.Count(binding => !binding.CanEnd) <= Spare;
        return ofHolders.First(binding => binding.CanEnd == canEnd);
    }

    /// <summary>The nodes that are no holders, and keep a share from a ceremony that the version in force has overtaken.</summary>
    public async Task<IReadOnlyList<NodeId>> FindOutsidersAsync(CancellationToken cancellationToken)
    {
        var others = await OthersAsync(cancellationToken);
        var openings = await Task.WhenAll(others.Select(node => AskAsync(node, cancellationToken)));
        return [.. others.Where((_, place) => openings[place] is { } opening && CurrentPlanOf(opening) is null)];
    }

    // A restore needs no present holder. Its sealed shares fit the lost receiver's, and no refresh overtakes its number.
    private async Task<BindingReport?> FindEndlessRestoreAsync(List<CeremonyPlan> plans, CancellationToken cancellationToken)
    {
        foreach (var same in plans.Where(plan => plan.Kind == CeremonyKind.Restore).GroupBy(plan => plan.Hash()))
        {
            // A single node may lie. But the silo knows by itself that a restore which it carries hasn't ended, as when it was overtaken.
            var carried = await CarriedAsync(same.First().Request, cancellationToken);
            var isStuckHere =
                carried is { Kind: CeremonyKinds.Restore, State: CeremonyReport.Running }
                && carried.Key == version.Key
                && IsOverdue(carried);
            if (!isStuckHere && same.Count() <= version.Faulty)
                continue;
            var binding = await JudgeAsync(same.First(), cancellationToken);
            if (!binding.CanEnd && (isStuckHere || !binding.Lost.IsEmpty))
                return binding;
        }

        return null;
    }

    // What the silo carries keeps the key's turn while it binds anybody. A single node may lie, so its plan must be the silo's.
    private async Task<BindingReport?> FindEndlessCarriedAsync(List<CeremonyPlan> plans, CancellationToken cancellationToken)
    {
        foreach (var plan in plans.Where(plan => plan.Kind != CeremonyKind.Restore).DistinctBy(plan => plan.Hash()))
        {
            if ((await CarriedAsync(NameOf(plan), cancellationToken))?.Plan != plan.Hash())
                continue;
            if (await MemberCensus.AskAsync(desk, grains, plan, cancellationToken) is { HasReceiverQuorum: false } members)
                return new BindingReport(NameOf(plan), members.Silent, members.Lost, CanEnd: false);
        }

        return null;
    }

    private static Hash256 NameOf(CeremonyPlan plan) => plan.Request == default ? CeremonyTurn.NameOfRefresh(plan.Version) : plan.Request;

    private async Task<CeremonyReport?> CarriedAsync(Hash256 name, CancellationToken cancellationToken) =>
        (await grains.GetGrain<ICeremonyGrain>(name.ToString()).GetAsync(cancellationToken)).Value;

    private bool IsOverdue(CeremonyReport? carried) => desk.Time.GetUtcNow() - carried?.Started > desk.Options.CeremonyDeadline;

    private async Task<List<NodeId>> OthersAsync(CancellationToken cancellationToken)
    {
        var attached = await grains.GetGrain<IGridGrain>(IGridGrain.Key).GetNodesAsync(cancellationToken);
        return [.. attached.Nodes.Except(version.Holders.Select(holder => holder.Node))];
    }

    private async Task<OpenCeremonyCall?> AskAsync(NodeId node, CancellationToken cancellationToken)
    {
        var answer = await desk.AskAsync(grains, node, new BindingCeremonyCall(version.Key, null), cancellationToken);
        return answer.Is(out var opening, out _) ? opening : null;
    }

    // A holder that is bound by the ceremony of an older version is free once it hears of this one.
    private CeremonyPlan? CurrentPlanOf(OpenCeremonyCall opening)
    {
        if (!CeremonyPlan.Parse(opening.Plan.Span).Is(out var plan, out _) || plan.Receivers.Any(place => place >= plan.Members.Count))
            return null;
        if (RequestDocument.Parse(opening.Request.Span).Is(out var document, out _) && document.Request is RestoreSharedKeyRequest restore)
            return restore.ShareVersion > version.Number ? CeremonyPlan.OfRestore(restore, document.Hash) : null;
        return plan.Kind != CeremonyKind.Restore && plan.Version == version.Hash() ? plan : null;
    }

    private async Task<BindingReport> JudgeAsync(CeremonyPlan plan, CancellationToken cancellationToken)
    {
        var name = NameOf(plan);
        var members = await MemberCensus.AskAsync(desk, grains, plan, cancellationToken);
        var carried = await CarriedAsync(name, cancellationToken);
        return new BindingReport(name, members.Silent, members.Lost, CanEnd(members, carried));
    }

    private bool CanEnd(MemberCensus members, CeremonyReport? carried)
    {
        if (!members.HasReceiverQuorum)
            return false;
        if (!members.Silent.IsEmpty)
            return true;

        // Everybody who is left answers. A restore is never settled, and no other request carries it on.
        if (members.Plan.Kind == CeremonyKind.Restore)
            return members.Lost.IsEmpty && !IsOverdue(carried) && carried is { State: not CeremonyReport.Failed };

        // A holder that was away can't join a plan that names a replaced device, so the settlement may lack it for good.
        return members.Lost.IsEmpty || !IsOverdue(carried);
    }
}
