using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Hsm;

/// <summary>Writes the request that a holder's fresh device takes the place of the one that was lost with its share.</summary>
internal sealed class HsmReplaceCommand : SharedKeyRequestCommand
{
    private readonly Option<NodeId> _node = Inputs.Node("The holder that was lost, as cluster/node");
    private readonly Option<string?> _certificate = Inputs.Optional(
        "--certificate FILE",
        "The node's new certificate (else the device key is the key that the members' record names; without pins, the grid's word)"
    );
    private readonly Option<string?> _backup = Inputs.Optional(
        "--backup FILE",
        "A backup of the version in force, where too few holders are left to tell of that version"
    );
    private readonly Option<Hash256?> _device = Inputs.Hash(
        "--device",
        "The new device key as the node's host shows, instead of --certificate"
    );
    private readonly Option<Hash256?> _replaces = Inputs.Hash(
        "--replaces",
        "The device key that was lost (else that key is asked of the grid)"
    );

    public HsmReplaceCommand(string path)
        : base(
            path.Split(' ')[^1],
            "Write the request that a replaced holder gets the lost one's share, which f + 1 others repair",
            $"{path} vault --node 1/3 --certificate node-1-3.pem --purpose 'the disk of 1/3 was lost' --out replace.json"
        ) => ListLast(_device, _replaces);

    protected override async Task<Request> MakeAsync(Invocation run, SharedKeyStatus key, RequestTerms terms)
    {
        var node = run.Get(_node);
        if (run.IsGiven(_device) && run.IsGiven(_certificate))
            throw CommandEndedException.Usage("give one of --device and --certificate");
        var lost = run.Get(_replaces)
            ?? (await VersionAsync(run, key)).Holders.FirstOrDefault(holder => holder.Node == node)?.Device
            ?? throw CommandEndedException.Refused(new Refusal(RefusalCode.NodeForeign, $"node {node} holds no share of '{key.KeyId}'"));
        var device = run.Get(_device) ?? await DeviceAsync(run, node);
        if (device == lost)
            throw CommandEndedException.Refused(
                new Refusal(
                    RefusalCode.StateConflict,
                    $"node {node} has the device key that it was given its share with: 'vaultgrid hsm repair' brings the share back"
                )
            );
        var (cluster, clusters) = HolderOptions.Scope(ClustersOf(key));
        return new RepairShareRequest
        {
            Id = terms.Id,
            Cluster = cluster,
            Clusters = clusters,
            Policy = default,
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            Key = key.Key,
            Node = node,
            Device = device,
            Replaces = run.Get(_replaces) ?? await PredecessorAsync(run, key, node, device) ?? lost,
        };
    }

    // A device that has replaced the version's own since. The grid's word will do: holders refuse a request that names a wrong one.
    private static async Task<Hash256?> PredecessorAsync(Invocation run, SharedKeyStatus key, NodeId node, Hash256 device) =>
        (await run.Grid.SharedKeys.GetEvidenceAsync(key.Key, run.Cancellation)).Is(out var told, out _)
            ? Backups.ToldKey.ReplacementsOf(told).FindLast(earlier => earlier.Node == node && earlier.Device != device)?.Device
            : null;

    private async Task<KeyVersion> VersionAsync(Invocation run, SharedKeyStatus key)
    {
        if (run.Get(_backup) is not { } path)
            return (await run.SharedKeys.VerifyAsync(key.Key, run.Cancellation).OrEnd()).Certified.Version;
        var version = Backups.KeptShare.Read(path).File.Backup.Certified.Version;
        return version.Hash() == key.VersionHash
            ? version
            : throw CommandEndedException.Refused(
                new Refusal(RefusalCode.StateConflict, $"{path} is not a backup of the version in force of '{key.KeyId}'")
            );
    }

    // Holders in other clusters don't have the node's membership record. They repair whichever device the request names.
    private async Task<Hash256> DeviceAsync(Invocation run, NodeId node)
    {
        if (run.VerifierOrWarn() is not { } verifier)
            return await ClaimedDeviceAsync(run, node);
        var cluster = verifier.Pins.Current.HasSeveralSites
            ? await Clusters.SiteRecords.VerifiedAsync(run, node.Cluster)
            : await verifier.GetClusterAsync(node, run.Cancellation).OrEnd();
        if (cluster.Membership is not { } record || record.DeviceOf(node) is not { } named)
            throw CommandEndedException.Unverified($"no membership record names a device key for node {node}");
        return run.Get(_certificate) is not { } path || await ClaimedDeviceAsync(run, node) == named
            ? named
            : throw CommandEndedException.Unverified($"membership record {record.Number} doesn't name the device key of {path}");
    }

    private async Task<Hash256> ClaimedDeviceAsync(Invocation run, NodeId node)
    {
        if (run.Get(_certificate) is { } path)
        {
            var certificate = CertificateFile.Read(path);
            return certificate.Identity.Node == node
                ? new Hash256(certificate.Key.SpkiHash.Span)
                : throw CommandEndedException.Usage($"{path} is the certificate of {certificate.Identity}, not of node {node}");
        }

        var status = await run.Grid.GetNodeAsync(node, run.Cancellation).OrEnd();
        return status.DeviceKey
            ?? throw CommandEndedException.Refused(
                new Refusal(RefusalCode.PhaseRefused, $"node {node} is {status.Phase}: it has no device key")
            );
    }
}
