using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Keys;

/// <summary>Writes the request for a key's backup, with which <c>key backup</c> fetches it.</summary>
internal sealed class BackupKeyCommand()
    : KeyRequestCommand(
        "backup-key",
        "Write the request for a backup of a key, which a quorum of the key's administrators can open",
        "vaultgrid request new backup-key treasury --cluster 1 --purpose 'for the safe' --out backup.json"
    )
{
    protected override Request Make(RequestTerms terms, ClusterId cluster, KeyTerms key, Hash256 admins) =>
        new BackupKeyRequest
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
