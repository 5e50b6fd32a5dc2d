using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// The plan of a ceremony that a member says it is bound by. Its receivers' votes will put a version into the catalogue, and another site
/// can make up a plan whose receivers are all its own. Only an enclave can check a plan.
/// </summary>
internal sealed class ToldPlan(SharedKeyDesk desk, IGrainFactory grains, CeremonyPlan plan, OpenCeremonyCall opening)
{
    /// <summary>
    /// True where an enclave of this site takes it, or more than f of the key's holders. No other plan could be finished.
    /// </summary>
    public async Task<bool> IsGenuineAsync(CancellationToken cancellationToken)
    {
        var members = plan.Members.Select(member => member.Node).Distinct().ToList();
        var own = members.FindAll(desk.Sites.IsLocal);
        if (await CountAsync(own, IsBoundAsync, cancellationToken) > 0 || await CountAsync(own, OpensAsync, cancellationToken) > 0)
            return true;
        if (plan.IsBirth)
            return false;

        var known = await grains.GetGrain<ISharedKeyGrain>(plan.Key.ToString()).GetKnownAsync(cancellationToken);
        if (!known.ToOutcome().Then(report => EnclaveDocuments.Certified(report.Certified.Span)).Is(out var certified, out _))
            return false;
        var others = certified.Version.Holders.Select(holder => holder.Node).Intersect(members).Except(own);
        return await CountAsync(others, OpensAsync, cancellationToken) > certified.Version.Faulty;
    }

    private static async Task<int> CountAsync(
        IEnumerable<NodeId> nodes,
        Func<NodeId, CancellationToken, Task<bool>> holds,
        CancellationToken cancellationToken
    ) => (await Task.WhenAll(nodes.Select(node => holds(node, cancellationToken)))).Count(isSo => isSo);

    private async Task<bool> IsBoundAsync(NodeId node, CancellationToken cancellationToken)
    {
        var call = new BindingCeremonyCall(plan.Key, CeremonyTurn.NewNameIn(opening.Request));
        return (await desk.AskAsync(grains, node, call, cancellationToken)).Is(out var binding, out _)
            && PublicBytes.Equal(binding.Plan.Span, opening.Plan.Span);
    }

    // With no session key but its own, a member deals nothing yet.
    private async Task<bool> OpensAsync(NodeId node, CancellationToken cancellationToken) =>
        (await desk.FreshSessionKeyAsync(grains, node, cancellationToken)).Is(out var key, out _)
        && (await desk.AskAsync(grains, node, opening with { Directory = [key] }, cancellationToken)).Refusal is null;
}
