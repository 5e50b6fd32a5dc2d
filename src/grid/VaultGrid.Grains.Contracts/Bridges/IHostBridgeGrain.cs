namespace VaultGrid.Grains;

/// <summary>The entrance for questions about the grid's machines (key <see cref="IGridGrain.Key"/>).</summary>
[Alias("vg.bridge.hosts.v1")]
public interface IHostBridgeGrain : IGrainWithStringKey
{
    /// <summary>Asks every active silo and every attached enclave. One that doesn't answer is listed with the reason.</summary>
    [Alias("hosts")]
    Task<Answer<HostsReport>> GetHostsAsync(CancellationToken cancellationToken);

    /// <summary>Runs the grid's checks of itself.</summary>
    [Alias("checks")]
    Task<Answer<ChecksReport>> GetChecksAsync(CancellationToken cancellationToken);
}
