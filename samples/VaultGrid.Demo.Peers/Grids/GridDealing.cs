using System.Security.Cryptography;
using VaultGrid.Dealing;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.LocalGrid;

/// <summary>Keys that several clusters hold.</summary>
public static class GridDealing
{
    extension(LocalVaultGrid grid)
    {
        /// <summary>
        /// Deals a key to the first node of each of some clusters, has them import it under the administrators' quorum, and duplicates it
        /// inside each.
        /// </summary>
        /// <param name="policy">The key's first policy; no hardened paths.</param>
        /// <param name="threshold">How many clusters sign together.</param>
        /// <param name="clusters">The clusters, ascending.</param>
        /// <param name="cancellationToken">Gives up.</param>
        /// <exception cref="LocalGridException">It was refused.</exception>
        public async Task<KeyStatus> DealKeyAsync(
            KeyPolicy policy,
            int threshold,
            IReadOnlyList<ClusterId> clusters,
            CancellationToken cancellationToken
        )
        {
            ArgumentNullException.ThrowIfNull(policy);
            ArgumentNullException.ThrowIfNull(clusters);
            grid.Say($"dealing the key '{policy.KeyId}' to {clusters.Count} clusters, of which {threshold} will sign together");
            var wrapKeys = await Task.WhenAll(
                clusters.Select(cluster => grid.WrapKeyAsync(new NodeId(cluster, 1), policy.KeyId, cancellationToken))
            );
            using var random = RandomNumberGenerator.Create();
            var order = new DealOrder
            {
                FirstPolicy = policy,
                Threshold = threshold,
                Recipients = wrapKeys,
            };
            var dealt = Steps.Done(
                await Task.Run(() => DealCeremony.Deal(order, random, null, cancellationToken), cancellationToken),
                $"dealing '{policy.KeyId}'"
            );

            var request = grid.Requests.Deal(policy, dealt.Manifest, clusters);
            _ = await grid.Requests.DoAsync(request, dealt.Package.ToBytes(), grid.Quorum, cancellationToken);
            return Steps.Done(await grid.Client.GetKeyAsync(clusters[0], policy.KeyId, cancellationToken), $"key '{policy.KeyId}'");
        }

        private async Task<VerifiedWrapKey> WrapKeyAsync(NodeId node, KeyId key, CancellationToken cancellationToken)
        {
            var told = Steps.Done(await grid.Client.GetWrapKeyAsync(node, key, cancellationToken), $"the wrap key of node {node}");
            var said = new SignedStatement(told.Statement, told.Certificate, told.Signature);
            return Steps.Done(
                VerifiedWrapKey.Verify(said, key, grid.Ceremony.Trusted(), grid.Time.GetUtcNow()),
                $"the wrap key of node {node}"
            );
        }
    }
}
