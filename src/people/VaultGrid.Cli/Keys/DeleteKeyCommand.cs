using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Keys;

/// <summary>Writes the request to destroy a key. Keys that nodes share: <c>hsm delete</c>.</summary>
internal sealed class DeleteKeyCommand(string name, string example)
    : KeyRequestCommand(name, "Write the request to destroy a key: every node that holds it does, for good", example)
{
    protected override Request Make(RequestTerms terms, ClusterId cluster, KeyTerms key, Hash256 admins) =>
        new DeleteKeyRequest
        {
            Id = terms.Id,
            Cluster = cluster,
            Clusters = key.Clusters,
            Policy = admins,
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            Key = key.Key,
            Replaces = key.Policy.Hash(),
        };
}
