namespace VaultGrid.LocalGrid;

/// <summary>Replaced nodes, and other clients than the grid's own.</summary>
public static class GridExtensions
{
    extension(LocalVaultGrid grid)
    {
        /// <summary>Certifies the empty enclave that runs in a lost node's place, and has the administrators name it.</summary>
        public async Task ReplaceAsync(NodeId node, CancellationToken cancellationToken)
        {
            await grid.CertifyAsync(node, cancellationToken);
            var status = await grid.Client.GetClusterAsync(node.Cluster, cancellationToken);
            await grid.NameDevicesAsync(node.Cluster, Steps.Done(status, $"cluster {node.Cluster}"), cancellationToken);
        }

        /// <summary>The use of Domains under a client's certificate.</summary>
        public DomainClient Domains(VaultGridClient client, TlsIdentity identity)
        {
            ArgumentNullException.ThrowIfNull(client);
            return new DomainClient(client.Trusts, identity, new KnownAuthorities(grid.Ceremony.Trusted()), grid.Time);
        }
    }
}
