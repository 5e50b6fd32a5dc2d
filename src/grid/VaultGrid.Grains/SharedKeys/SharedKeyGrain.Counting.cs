namespace VaultGrid.Grains.SharedKeys;

/// <content>How much the key has signed. No signature waits for its count to be written: a silo that is killed forgets the calls since the
/// last tick, which the audit log has.</content>
internal sealed partial class SharedKeyGrain
{
    private long _signedCalls;

    public async Task<long> CountSignaturesAsync(CancellationToken cancellationToken)
    {
        if (!Known().Is(out var key, out _))
            return 0;

        // A request is counted under the first cluster that it names, which the key may have left since.
        var clusters = key
            .Nodes.Concat(kept.State.Former.Select(holder => holder.Node))
            .Select(node => node.Cluster)
            .Union(key.FirstClusters);
        var requests = await Task.WhenAll(
            clusters.Select(cluster => history.CountSignaturesAsync(cluster, key.Version.Key, cancellationToken))
        );
        return requests.Sum() + _signedCalls;
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        Signer.Stop();
        return KeepCountAsync(cancellationToken);
    }

    private Task KeepCountAsync(CancellationToken cancellationToken) =>
        _signedCalls == kept.State.SignedCalls
            ? Task.CompletedTask
            : kept.WriteAsync(state => state with { SignedCalls = _signedCalls }, cancellationToken);
}
