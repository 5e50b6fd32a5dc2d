namespace VaultGrid.LocalGrid;

/// <summary>Keys, approvals and mishaps across sites.</summary>
public static class SitesExtensions
{
    extension(LocalSites sites)
    {
        /// <summary>The nodes of all sites.</summary>
        public IReadOnlyList<LocalNode> Nodes => [.. sites.All.SelectMany(site => site.Nodes)];

        /// <summary>Shared keys across the sites.</summary>
        public LocalSitesKeys Keys => new(sites);

        /// <summary>The site of a cluster.</summary>
        public LocalVaultGrid Of(ClusterId cluster) => sites.All.Single(site => site.Clusters.Contains(cluster));

        /// <summary>The first node of every site, as holders of which so many may be malicious.</summary>
        public HolderSet Holders(int faulty) =>
            Steps.Done(HolderSet.Of(sites.All.Select(site => site.Nodes[0].Id), faulty), $"({sites.All.Count}, {faulty})");

        /// <summary>The device keys of nodes, from their enclaves' logs.</summary>
        public NamedDevices Devices(IEnumerable<NodeId> nodes) =>
            NamedDevices.Of([
                .. nodes.Select(node =>
                    sites.Of(node.Cluster).Node(node).DeviceKey ?? throw new LocalGridException($"node {node} has no device key")
                ),
            ]);

        /// <summary>Approvals of the administrators' quorum of the sites with these numbers; of all sites if none is given.</summary>
        public IReadOnlyList<Approval> Approve(RequestDocument request, params int[] numbers) =>
            [
                .. (numbers is [_, ..] ? numbers.Select(number => sites[number]) : sites.All).SelectMany(site =>
                    site.Requests.Approve(request, site.Ceremony.AdminsPolicy.Quorum)
                ),
            ];

        /// <summary>Ends a site's silo and deletes its database. Its enclaves go on, and the local client founds it anew.</summary>
        public async Task WipeDatabaseAsync(int number)
        {
            await sites[number].KillSiloAsync();
            Directory.Delete(sites[number].StateDirectory, recursive: true);
            sites[number].NameFounder();
        }
    }
}
