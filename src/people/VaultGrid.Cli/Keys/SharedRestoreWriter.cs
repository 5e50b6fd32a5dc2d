using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Requests;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Keys;

/// <summary>Writes the request to restore a shared key from the files of its backup.</summary>
internal sealed class SharedRestoreWriter(
    Invocation run,
    HolderOptions holderOptions,
    RequestOptions options,
    Option<string?> admins,
    SiteAdminsOption sites
)
{
    public async Task<Report> WriteAsync(IReadOnlyList<string> paths)
    {
        var backup = SharedBackup.Read(run, paths).Enough();
        var told = await run.Grid.SharedKeys.GetEvidenceAsync(backup.Version.Key, run.Cancellation);
        var known = told.Refusal?.Code == RefusalCode.KeyUnknown ? null : told.OrEnd();
        var newest = known is null ? backup.Version : ToldKey.VersionOf(known);
        var evidence = Newest(backup, known is null ? null : ToldKey.EvidenceOf(known));
        var name = KeyPolicy.Parse(evidence.Policy.Span).OrEnd("the key's policy").KeyId;

        var holders = holderOptions.Read(run, HolderSet.Of(newest.Holders.Select(holder => holder.Node), newest.Faulty).OrEnd());
        await FreeName.CheckAsync(run, name, holders.Nodes, backup.Version.Key);
        var devices = await holderOptions.AllDevicesAsync(run, holders.Nodes);
        var dealers = await DealersAsync(backup, holders);
        var content = new SharedRestoreDocument(evidence, [.. dealers.Select(dealer => dealer.Share)]);
        var (cluster, clusters) = HolderOptions.Scope(holders.Clusters);
        var terms = await options.ReadAsync(run);
        var request = new RestoreSharedKeyRequest
        {
            Id = terms.Id,
            Cluster = cluster,
            Clusters = clusters,
            Policy = default,
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            Key = backup.Version.Key,
            KeyId = name,
            KeyPolicy = evidence.PolicyHash,
            Backup = backup.Version.Hash(),
            Content = content.Content(),
            Holders = holders,
            Devices = NamedDevices.Of(holders.Nodes.Select(node => devices[node])),
            Dealers = [.. dealers.Select(dealer => dealer.Node)],
            ShareVersion = RestoreSharedKeyRequest.VersionAfter(Math.Max(newest.Number, backup.Version.Number), run.Now),
        };

        if (request.ShareVersion > request.Expires.ToUnixTimeSeconds())
            throw CommandEndedException.Usage(
                $"the grid shows version {newest.Number} of '{name}', which lies in the future",
                "check the clocks"
            );

        (request, var context) = await sites.ApplyAsync(run, admins, request);
        var document = content.ToBytes();
        _ = SharedRestore.Of(request, document).OrEnd();
        return options
            .Write(run, request, document, context)
            .Line($"within an hour: have it approved, have {backup.Boxes[0].Quorum} of the backup's administrators 'key open' it,")
            .Line("and give their pieces to 'vaultgrid request execute --piece'");
    }

    // The grid's later changes go behind the backup's own: its history may have dropped the policy that the shares are bound to.
    private static KeyEvidence Newest(SharedBackup backup, KeyEvidence? known)
    {
        if (backup.Evidence is not { } own)
            return known
                ?? throw CommandEndedException.Usage(
                    $"{backup.Shares[0].Path} has no creation record, and the grid doesn't know its key",
                    "take a newer backup, or get the key out with 'vaultgrid key recover' and import it"
                );

        var number = backup.Policy!.Number;
        var later = (known?.Changes ?? []).Where(change => KeyPolicy.Parse(change.Document.Span).OrEnd().Number > number);
        return own with { Changes = [.. own.Changes, .. later] };
    }

    // A share goes to its own node where that is a holder still. The others go to nodes that never had one of this version: in the share's
    // own cluster, else in one that had none. A second try with the same files and holders deals alike, so that no enclave sees two.
    private static List<(KeptShare Share, NodeId Node)> Openers(SharedBackup backup, HolderSet holders)
    {
        var (old, pairs) = (backup.Holders, new List<(KeptShare Share, NodeId Node)>());
        Func<NodeId, NodeId, bool>[] choices =
        [
            (own, node) => node == own,
            (own, node) => !old.Contains(node) && node.Cluster == own.Cluster,
            (_, node) => !old.Clusters.Contains(node.Cluster),
            (_, node) => !old.Contains(node),
        ];
        foreach (var fits in choices)
        {
            foreach (var share in backup.Shares.Except(pairs.ConvertAll(pair => pair.Share)))
            {
                var free = holders.Nodes.Except(pairs.ConvertAll(pair => pair.Node));
                pairs.AddRange(free.Where(node => fits(share.File.Backup.Node, node)).Take(1).Select(node => (share, node)));
            }
        }

        return pairs;
    }

    private async Task<List<(NodeId Node, DealtBackup Share)>> DealersAsync(SharedBackup backup, HolderSet holders)
    {
        var (dealers, silent) = (new List<(NodeId, DealtBackup)>(), new List<string>());
        foreach (var (share, node) in Openers(backup, holders).TakeWhile(_ => dealers.Count < backup.Needed))
        {
            if ((await SessionKeys.AskAsync(run, node)).Is(out var said, out var refusal))
                dealers.Add((node, new DealtBackup(share.File.Signed, new(said.Statement, said.Certificate, said.Signature), [])));
            else
                silent.Add($"; node {node}: {refusal.Detail}");
        }

        return dealers.Count == backup.Needed
            ? dealers
            : throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.GridUnavailable.Name(),
                $"{backup.Needed} holders have to open a share each, and {dealers.Count} can{string.Concat(silent)}",
                "start the nodes, give the files of all shares, or name other --holders"
            );
    }
}
