using VaultGrid.Client;
using VaultGrid.Client.Secrets;

namespace VaultGrid.Cli.Keys;

/// <summary>
/// A key as people name it, by its name in a cluster: that cluster's own, one that several clusters hold, or one that nodes of it share.
/// </summary>
/// <param name="Key">The hash of its birth record.</param>
/// <param name="Kind">Its kind, as the grid names it.</param>
/// <param name="Policy">The policy in force.</param>
/// <param name="Clusters">The clusters that act together; null where one does.</param>
/// <param name="Shared">Its holders' own word, where nodes generated it together.</param>
internal sealed record NamedKey(Hash256 Key, string Kind, KeyPolicy Policy, ClusterSet? Clusters, VerifiedKey? Shared)
{
    /// <summary>A cluster that holds it.</summary>
    public ClusterId Cluster { get; private init; }

    public static async Task<NamedKey> FindAsync(Invocation run, ClusterId cluster, KeyId name)
    {
        if (await SharedKeyLookup.AmongSitesAsync(run, new KeyReference.Named(name, cluster)) is { } agreed)
            return await VerifyAsync(run, agreed, cluster);
        if (!(await run.Grid.GetKeyAsync(cluster, name, run.Cancellation)).Is(out var status, out var refusal))
            return (refusal.Code == RefusalCode.KeyUnknown ? await FindSharedAsync(run, cluster, name) : null)
                ?? throw CommandEndedException.Refused(refusal);

        // A cluster reports a shared key that its nodes hold, but not the other clusters that hold it.
        if (KeyKinds.TryParse(status.Kind, out var kind) && kind.IsShared() && await FindSharedAsync(run, cluster, name) is { } shared)
            return shared;
        if (run.VerifierOrWarn() is { } verifier)
            _ = await verifier.VerifyKeyAsync(cluster, name, status, run.Cancellation).OrEnd();
        var clusters = status.Threshold is { } threshold ? ClusterSet.Of(threshold.Clusters.Select(holder => holder.Number)) : null;
        return new NamedKey(
            status.Key,
            status.Kind,
            KeyPolicy.Parse(status.PolicyDocument.Span).OrEnd("the grid's copy of the policy"),
            clusters,
            null
        )
        {
            Cluster = cluster,
        };
    }

    // The holders answer for it, not the grid.
    private static async Task<NamedKey?> FindSharedAsync(Invocation run, ClusterId cluster, KeyId name)
    {
        var named = new KeyReference.Named(name, cluster);
        return await run.Grid.SharedKeys.InUseAsync(named, run.Cancellation).OrEnd() switch
        {
            [] => null,
            [var one] => await VerifyAsync(run, one, cluster),
            var several => throw SharedKeyLookup.Ambiguous(named, several.Select(key => new KeyReference.Shared(key.Key))),
        };
    }

    /// <summary>A shared key as its holders sign it; they must give it the name that the grid does.</summary>
    /// <param name="run">The run.</param>
    /// <param name="status">The grid's report.</param>
    /// <param name="cluster">The cluster in which it was found by its name; null if the caller has looked it up.</param>
    public static async Task<NamedKey> VerifyAsync(Invocation run, SharedKeyStatus status, ClusterId? cluster = null)
    {
        var (name, key) = (status.KeyId, await run.SharedKeys.VerifyAsync(status.Key, run.Cancellation).OrEnd());
        if (cluster is not null)
            _ = run.Verifier?.CheckName(new KeyReference.Named(name, cluster), key.Key, null).OrEnd();
        await SharedKeyLookup.VerifyPolicyAsync(run, key, cluster);
        return key.Birth.KeyId == name
            ? new NamedKey(key.Key, key.Birth.Kind.Name(), key.Policy, key.Clusters, key) { Cluster = key.Cluster }
            : throw CommandEndedException.Refused(new Refusal(RefusalCode.KeyUnknown, $"the grid answered for another key than '{name}'"));
    }
}
