namespace VaultGrid.Grains;

/// <summary>The entrance for other sites (key <see cref="IGridGrain.Key"/>). It decides what each may ask of an enclave.</summary>
[Alias("vg.site-bridge.v1")]
public interface ISiteBridgeGrain : IGrainWithStringKey
{
    /// <summary>The other sites.</summary>
    [Alias("list")]
    Task<Answer<SiteList>> ListAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Carries a site's call to an enclave. A key of which the site holds nothing is <c>key.unknown</c>, another's session or ceremony is
    /// <c>session.unknown</c>, and a call over one of its limits is <c>enclave.busy</c>.
    /// </summary>
    /// <param name="site">The name of the site whose certificate was verified.</param>
    /// <param name="node">A node of this grid.</param>
    /// <param name="message">The call.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    [Alias("call")]
    Task<Answer<EnclaveReply>> CallAsync(string site, NodeId node, EnclaveMessage message, CancellationToken cancellationToken);

    /// <summary>Carries this grid's own call of a ceremony, so that no other site interrupts that ceremony.</summary>
    [Alias("carry")]
    Task<Answer<EnclaveReply>> CarryAsync(NodeId node, EnclaveMessage message, CancellationToken cancellationToken);

    /// <summary>Refuses with <c>key.unknown</c>, unless a node of the cluster says that the site holds a share of the key.</summary>
    [Alias("check")]
    Task<Answer<Nothing>> CheckHoldsAsync(string site, ClusterId cluster, Hash256 key, CancellationToken cancellationToken);
}
