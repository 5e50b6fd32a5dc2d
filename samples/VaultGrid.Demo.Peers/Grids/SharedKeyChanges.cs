using VaultGrid.Client.Secrets;

namespace VaultGrid.LocalGrid;

/// <summary>What administrators do to a shared key after it was generated.</summary>
public static class SharedKeyChanges
{
    extension(LocalSharedKeys keys)
    {
        /// <summary>Has new shares made before they are due; answers the new version.</summary>
        public async Task<VerifiedKey> RefreshAsync(VerifiedKey key, CancellationToken cancellationToken)
        {
            _ = await keys.Grid.Requests.DoAsync(keys.RefreshRequest(key), null, keys.Grid.Quorum, cancellationToken);
            return await keys.VerifyAsync(key.Key, cancellationToken);
        }

        /// <summary>The request for it.</summary>
        public RequestDocument RefreshRequest(VerifiedKey key)
        {
            ArgumentNullException.ThrowIfNull(key);
            var (cluster, clusters) = LocalSharedKeys.Scope([
                .. key.Certified.Version.Holders.Select(holder => holder.Node.Cluster).Distinct(),
            ]);
            return RequestDocument.Of(
                new RefreshKeyRequest
                {
                    Id = LocalRequests.NewId(),
                    Cluster = cluster,
                    Clusters = clusters,
                    Policy = keys.Grid.Ceremony.AdminsPolicy.Hash(),
                    Revocations = keys.Grid.Requests.Revocations,
                    Expires = keys.Grid.Requests.Expires,
                    Purpose = $"refresh {key.Birth.KeyId}",
                    Key = key.Key,
                    Replaces = key.Certified.Version.Hash(),
                }
            );
        }

        /// <summary>Has a key shared anew among other nodes; answers the new version.</summary>
        public async Task<VerifiedKey> ReshareAsync(VerifiedKey key, HolderSet holders, CancellationToken cancellationToken)
        {
            _ = await keys.Grid.Requests.DoAsync(keys.ReshareRequest(key, holders), null, keys.Grid.Quorum, cancellationToken);
            return await keys.VerifyAsync(key.Key, cancellationToken);
        }

        /// <summary>The request for it.</summary>
        public RequestDocument ReshareRequest(VerifiedKey key, HolderSet holders)
        {
            ArgumentNullException.ThrowIfNull(key);
            ArgumentNullException.ThrowIfNull(holders);
            var (cluster, clusters) = LocalSharedKeys.Scope([
                .. key
                    .Certified.Version.Holders.Select(holder => holder.Node.Cluster)
                    .Concat(holders.Clusters)
                    .Distinct()
                    .OrderBy(id => id.Number),
            ]);
            return RequestDocument.Of(
                new ReshareKeyRequest
                {
                    Id = LocalRequests.NewId(),
                    Cluster = cluster,
                    Clusters = clusters,
                    Policy = keys.Grid.Ceremony.AdminsPolicy.Hash(),
                    Revocations = keys.Grid.Requests.Revocations,
                    Expires = keys.Grid.Requests.Expires,
                    Purpose = $"reshare {key.Birth.KeyId}",
                    Key = key.Key,
                    Holders = holders,
                    Devices = keys.Grid.DevicesOf(holders.Nodes),
                    Replaces = key.Certified.Version.Hash(),
                }
            );
        }

        /// <summary>
        /// The request that a holder's fresh device, certified and a member by now, takes the place of the one it was given the share with.
        /// </summary>
        public async Task<RequestDocument> ReplaceDeviceRequestAsync(VerifiedKey key, NodeId node, CancellationToken cancellationToken)
        {
            ArgumentNullException.ThrowIfNull(key);
            var (cluster, clusters) = LocalSharedKeys.Scope([
                .. key.Certified.Version.Holders.Select(holder => holder.Node.Cluster).Distinct(),
            ]);
            var status = Steps.Done(await keys.Grid.Client.GetNodeAsync(node, cancellationToken), $"node {node}");
            return RequestDocument.Of(
                new RepairShareRequest
                {
                    Id = LocalRequests.NewId(),
                    Cluster = cluster,
                    Clusters = clusters,
                    Policy = keys.Grid.Ceremony.AdminsPolicy.Hash(),
                    Revocations = keys.Grid.Requests.Revocations,
                    Expires = keys.Grid.Requests.Expires,
                    Purpose = $"new device key of {node} for {key.Birth.KeyId}",
                    Key = key.Key,
                    Node = node,
                    Device = status.DeviceKey ?? throw new LocalGridException($"node {node} has no device key"),
                    Replaces = key.Certified.Version.Holders.Single(holder => holder.Node == node).Device,
                }
            );
        }

        /// <summary>Has a key deleted for good.</summary>
        public async Task DeleteAsync(VerifiedKey key, CancellationToken cancellationToken)
        {
            ArgumentNullException.ThrowIfNull(key);
            var (cluster, clusters) = LocalSharedKeys.Scope([
                .. key.Certified.Version.Holders.Select(holder => holder.Node.Cluster).Distinct(),
            ]);
            var request = RequestDocument.Of(
                new DeleteKeyRequest
                {
                    Id = LocalRequests.NewId(),
                    Cluster = cluster,
                    Clusters = clusters,
                    Policy = keys.Grid.Ceremony.AdminsPolicy.Hash(),
                    Revocations = keys.Grid.Requests.Revocations,
                    Expires = keys.Grid.Requests.Expires,
                    Purpose = $"delete {key.Birth.KeyId}",
                    Key = key.Key,
                    Replaces = key.Policy.Hash(),
                }
            );
            _ = await keys.Grid.Requests.DoAsync(request, null, keys.Grid.Quorum, cancellationToken);
        }
    }
}
