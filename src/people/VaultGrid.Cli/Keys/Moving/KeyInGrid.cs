using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

/// <summary>The options that name an account of a copied key, or a dealt key, as the source of a move.</summary>
internal sealed class KeyInGrid : OptionGroup
{
    private readonly Option<string?> _from = Inputs.Optional("--from KEY", "The copied or dealt key to move, as CLUSTER/NAME");
    private readonly Option<DerivationPath?> _account = Inputs.Path(
        "The account of a copied key, ending in a hardened step; the account becomes the new key's m",
        "--account"
    );
    private readonly Option<string?> _exporters = Inputs.Optional(
        "--exporters NODES",
        "The nodes that take the key out: a node that has a copied key, or a node of each of t clusters of a dealt key. "
            + "The last deals, and sees the whole key [default: nodes that have the key, new holders first]"
    );

    public async Task<OldKey> ReadAsync(Invocation run, HolderSet holders)
    {
        var text = PastedText.Trim(run.Need(_from, "it names the key to move"));
        if (!KeyReference.Parse(text).Is(out var reference, out _) || reference is not KeyReference.Named { Cluster: { } cluster } named)
            throw CommandEndedException.Usage($"--from {text}: expected CLUSTER/NAME, such as 1/treasury");
        var status = await run.Grid.GetKeyAsync(cluster, named.Name, run.Cancellation).OrEnd();
        if (run.VerifierOrWarn() is { } verifier)
            _ = await verifier.VerifyKeyAsync(cluster, named.Name, status, run.Cancellation).OrEnd();
        var key = await AccountKey.FetchAsync(run, cluster, named.Name);
        if (key.HasHardened && run.Get(_account) is null)
            throw CommandEndedException.Usage($"'{named.Name}' moves one account at a time: give --account", "such as \"m/44'/60'/0'\"");

        var path = run.Get(_account) ?? DerivationPath.Master;
        _ = MovableAccounts.CheckSpendable(path).Then(_ => MovableAccounts.Check(key.Kind, key.Policy, path)).OrEnd();
        var clusters = status.Threshold?.Clusters ?? [cluster];
        return new Found(status.Key, key.Policy.Hash())
        {
            Account = await key.ExtendedAsync(path).OrEnd(),
            Path = path,
            Exporters = await ExportersAsync(run, status, clusters, holders),
            Clusters = clusters,
            InGrid = key,
            DefaultPaths = [.. key.Policy.Paths.Select(pattern => pattern.Below(path)?.ToString()).OfType<string>().Distinct()],
            Advice =
                $"next: 'vaultgrid approve' by the administrators and by the quorum of '{named.Name}', then 'vaultgrid request execute'",
        };
    }

    private async Task<List<NodeId>> ExportersAsync(Invocation run, KeyStatus key, IReadOnlyList<ClusterId> clusters, HolderSet holders)
    {
        var needed = key.Threshold?.Needed ?? 1;
        var nodes = run.Get(_exporters) is { } list
            ? [.. Inputs.Items(list).Select(Node)]
            : (await CandidatesAsync(run, key, clusters))
                .OrderByDescending(holders.Contains)
                .DistinctBy(node => node.Cluster)
                .Take(needed)
                .Reverse()
                .ToList();
        return nodes.Count == needed && nodes.Select(node => node.Cluster).Intersect(clusters).Count() == needed
            ? nodes
            : throw CommandEndedException.Usage(
                $"--exporters must name one node in each of {needed} of the clusters that hold '{key.KeyId}': {string.Join(", ", clusters)}"
            );
    }

    private static async Task<List<NodeId>> CandidatesAsync(Invocation run, KeyStatus key, IReadOnlyList<ClusterId> clusters)
    {
        List<NodeId> nodes = [.. key.Holders];
        foreach (var cluster in clusters.Where(other => other != key.Cluster))
        {
            if ((await run.Grid.GetKeyAsync(cluster, key.KeyId, run.Cancellation)).Is(out var there, out _) && there.Key == key.Key)
                nodes.AddRange(there.Holders);
        }

        return nodes;
    }

    private static NodeId Node(string text) =>
        NodeId.TryParse(text, out var node)
            ? node
            : throw CommandEndedException.Usage($"'{text}' in --exporters is not a node: expected cluster/node, such as 1/2");

    private sealed class Found(Hash256 key, Hash256 policy) : OldKey
    {
        public override ImportSource Source(IReadOnlyDictionary<NodeId, Hash256> devices) =>
            new ImportSource.InGrid(key, policy, [.. Exporters], NamedDevices.Of(Exporters.Select(node => devices[node])));
    }
}
