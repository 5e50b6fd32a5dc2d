namespace VaultGrid.Grains;

/// <summary>
/// Lists a cluster's rejected requests until they expire, for nodes that were down or join later. Its key is the cluster.
/// </summary>
[Alias("vg.rejections.v1")]
public interface IRejectionsGrain : IGrainWithStringKey
{
    /// <summary>Adds a request. A repetition changes nothing.</summary>
    [Alias("add")]
    Task AddAsync(RejectedRequest request, CancellationToken cancellationToken);

    /// <summary>The requests that haven't expired.</summary>
    [Alias("list")]
    Task<RejectedList> ListAsync(CancellationToken cancellationToken);
}
