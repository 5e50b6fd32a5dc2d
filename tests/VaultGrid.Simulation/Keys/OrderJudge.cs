using VaultGrid.Enclave;

namespace VaultGrid.Simulation;

/// <summary>Knows which policies the quorum has enacted, and compares that with what the enclaves have in force.</summary>
internal sealed class OrderJudge(World world)
{
    private readonly HashSet<Hash256> _executed = [];
    private readonly HashSet<Hash256> _everInForce = [];
    private readonly Dictionary<NodeId, VaultKey?> _keys = [];
    private ulong _lastEnacted;

    public bool HasEndedRequests { get; private set; }

    /// <summary>The policies that an enclave has had in force, and so any client may have pinned.</summary>
    public HashSet<Hash256> PinnablePolicies { get; } = [];

    /// <summary>The node that alone has the key's newest policy, if one does.</summary>
    public NodeId? OnlyNodeWithNewestPolicy =>
        _keys.GroupBy(node => node.Value?.Policies.Current.Number).MaxBy(same => same.Key)?.ToList() is [var only] ? only.Key : null;

    /// <summary>A change may take effect from now on, whatever its caller is told.</summary>
    public void Executing(KeyPolicy next)
    {
        _executed.Add(next.Hash());
        HasEndedRequests |= next.OldestKept() == next.Number;
    }

    /// <summary>A change is done and backed up, so no loss excuses an older policy.</summary>
    public void Enacted(KeyPolicy policy) => _lastEnacted = Math.Max(_lastEnacted, policy.Number);

    public void See(VaultState state)
    {
        if (state.Keys.All.FirstOrDefault()?.Policies is { } policies && _everInForce.Add(policies.CurrentHash))
            DemandBasis(state.Node, policies.Current);
        if (state.Phase != EnclavePhase.Member)
            return;
        var key = _keys[state.Node] = state.Keys.All.FirstOrDefault();
        if (key is not null)
            PinnablePolicies.Add(key.Policies.CurrentHash);
        if (key is { Policies.Current.Number: > 1 } && !_executed.Contains(key.Policies.CurrentHash))
            world.Break(Promise.NoRejectedPolicy, $"node {state.Node} has a policy in force that nobody had executed");
    }

    /// <summary>Sets back while some share is of an older version, or under another policy than the last.</summary>
    public void DemandInStep()
    {
        var holders = _keys.Where(node => node.Value?.Material is Share { State: ShareState.Held }).ToList();
        var rivals = holders.Select(holder => holder.Value!.Policies).DistinctBy(one => one.CurrentHash).CountBy(one => one.Current.Number);
        Setbacks.Unless(rivals.All(number => number.Value == 1), "holders have two policies with the same number");
        foreach (var (node, key) in holders)
        {
            var (version, policy) = (key!.Material.Version, key.Policies.Current.Number);
            var isBehind = holders.Exists(other => other.Value!.Material.Version > version || other.Value.Policies.Current.Number > policy);
            if (isBehind || policy < _lastEnacted)
                throw new SetbackException($"node {node} still has a share of version {version} under policy {policy}");
        }
    }

    private void DemandBasis(NodeId node, KeyPolicy policy)
    {
        if (policy.Predecessor is { } basis && !_everInForce.Contains(basis))
            world.Break(Promise.PolicyFollowsOneInForce, $"node {node} has policy {policy.Number}, whose predecessor never was in force");
    }
}
