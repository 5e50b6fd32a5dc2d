namespace VaultGrid.Grains.Clusters.Synchronisation;

/// <summary>The newest of everything that some node is known to have, and what another node lacks of it; pure.</summary>
internal sealed class SyncTarget
{
    private readonly Newest _admins;
    private readonly Newest _membership;
    private readonly ulong _rootChanges;
    private readonly Dictionary<Hash256, Newest> _policies;
    private readonly List<HeldKeyReport> _copiedKeys;

    /// <param name="nodes">The cluster's nodes. Those that are down count with what they last reported.</param>
    /// <param name="others">Nodes of other clusters that hold keys together with it.</param>
    public SyncTarget(IReadOnlyList<NodeReport> nodes, IReadOnlyList<NodeReport> others)
    {
        _admins = Newest.Of(nodes.Select(node => new Newest(node.Node, node.AdminsNumber, node.Admins)));
        _membership = Newest.Of(nodes.Select(node => new Newest(node.Node, node.MembershipNumber, node.Membership)));
        _rootChanges = nodes.Select(node => node.RootChanges).DefaultIfEmpty().Max();
        _policies = nodes
            .Concat(others)
            .SelectMany(node => node.Keys.Select(key => (key.Key, Policy: new Newest(node.Node, key.PolicyNumber, key.Policy))))
            .GroupBy(held => held.Key, held => held.Policy)
            .ToDictionary(same => same.Key, Newest.Of);
        _copiedKeys = [.. nodes.SelectMany(node => node.Keys).Where(IsCopied).DistinctBy(key => key.Key)];
    }

    /// <summary>What a node lacks, in words; nothing where it is in step.</summary>
    /// <param name="node">The node.</param>
    /// <param name="deleted">The keys that are known to have been deleted.</param>
    public IEnumerable<string> LackedBy(NodeReport node, IReadOnlySet<Hash256> deleted)
    {
        if (_admins.Lack(node.AdminsNumber, node.Admins, "administrators' policy", "") is { } admins)
            yield return admins;
        if (_membership.Lack(node.MembershipNumber, node.Membership, "membership record", "") is { } membership)
            yield return membership;
        if (node.RootChanges < _rootChanges && node.Phase != NodeReport.Detached)
            yield return $"Root {_rootChanges + 1}";
        foreach (var key in node.Keys)
        {
            if (deleted.Contains(key.Key))
                yield return $"the deletion of '{key.KeyId}'";
            else if (_policies.GetValueOrDefault(key.Key).Lack(key.PolicyNumber, key.Policy, "policy", $" of '{key.KeyId}'") is { } policy)
                yield return policy;
        }

        var held = node.Keys.Select(key => key.Key).ToHashSet();
        foreach (var key in _copiedKeys.Where(key => !held.Contains(key.Key) && !deleted.Contains(key.Key)))
            yield return $"the key '{key.KeyId}'";
    }

    // Of a shared key each holder has a share of its own.
    private static bool IsCopied(HeldKeyReport key) => key.Kind is { } name && KeyKinds.TryParse(name, out var kind) && !kind.IsShared();

    private readonly record struct Newest(NodeId Node, ulong Number, Hash256? Hash)
    {
        public static Newest Of(IEnumerable<Newest> all) => all.DefaultIfEmpty().MaxBy(one => one.Number);

        public string? Lack(ulong number, Hash256? hash, string document, string ofWhat)
        {
            if (number < Number)
                return $"{document} {Number}{ofWhat}";
            return number == Number && hash != Hash
                ? $"{document} {Number}{ofWhat} as node {Node} has it: it has another of that number"
                : null;
        }
    }
}
