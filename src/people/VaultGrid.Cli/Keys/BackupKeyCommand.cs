using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Keys;

/// <summary>Writes the request for the backup of a key, with which <c>key backup</c> fetches it.</summary>
internal sealed class BackupKeyCommand()
    : LeafCommand(
        "backup-key",
        "Write the request for a backup of a key, which a quorum of the key's administrators can open",
        "vaultgrid request new backup-key treasury --cluster 1 --purpose 'for the safe' --out backup.json"
    )
{
    private readonly Argument<KeyId> _key = Inputs.KeyArgument();
    private readonly Option<ClusterId> _cluster = Inputs.Cluster();
    private readonly RecoveryKeyOption _recovery = new();
    private readonly Option<string?> _admins = AdminsInForce.Option();
    private readonly KeyInForce _inForce = new();
    private readonly RequestOptions _request = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var cluster = run.Get(_cluster);
        var key = await _inForce.ReadAsync(run, cluster, run.Get(_key));
        var terms = await _request.ReadAsync(run);
        var request = new BackupKeyRequest
        {
            Id = terms.Id,
            Cluster = key.Clusters?.All[0] ?? cluster,
            Clusters = key.Clusters,
            Policy = await AdminsInForce.HashAsync(run, _admins, cluster),
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            Key = key.Key,
            Replaces = key.Policy.Hash(),
            Recovery = [.. _recovery.Read(run, key.Policy).Select(recovery => recovery.Named)],
        };
        return _request.Write(run, request, document: null, key.Policy.ToUtf8());
    }
}
