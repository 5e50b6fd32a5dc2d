using VaultGrid.Cli.Keys;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;

namespace VaultGrid.Cli.Hsm;

/// <summary>Writes the request to share a key anew among other nodes.</summary>
internal sealed class HsmReshareCommand(string name)
    : SharedKeyRequestCommand(
        name,
        "Write the request to share a key among other nodes, or with another number of faulty nodes; the public key stays",
        "vaultgrid hsm reshare vault --holders 1/1,1/2,1/3,2/1,2/2,2/3,2/4 --faulty 2 --purpose 'second site' --out reshare.json"
    )
{
    private readonly HolderOptions _holders = new();

    protected override async Task<Request> MakeAsync(Invocation run, SharedKeyStatus key, RequestTerms terms)
    {
        var holders = _holders.Read(run);
        await FreeName.CheckAsync(run, key.KeyId, holders.Nodes, key.Key);
        var (cluster, clusters) = HolderOptions.Scope(ClustersOf(key).Concat(holders.Clusters));
        return new ReshareKeyRequest
        {
            Id = terms.Id,
            Cluster = cluster,
            Clusters = clusters,
            Policy = default,
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            Key = key.Key,
            Holders = holders,
            Devices = await _holders.DevicesAsync(run, holders, spansClusters: clusters is not null),
            Replaces = (await SharedKeyLookup.VerifiedAsync(run, key)).VersionHash,
        };
    }
}
