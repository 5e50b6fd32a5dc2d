using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Keys;

/// <summary>Writes the request to restore a shared key from the files of its backup.</summary>
internal sealed class SharedRestoreWriter(
    Invocation run,
    HolderOptions holderOptions,
    RequestOptions options,
    Option<string?> admins,
    SiteAdminsOption sites,
    WitnessOption witness
)
{
    public async Task<Report> WriteAsync(IReadOnlyList<string> paths)
    {
        var backup = SharedBackup.Salvage(run, paths).Enough();
        var told = await run.Grid.SharedKeys.GetEvidenceAsync(backup.Version.Key, run.Cancellation);
        var known = told.Refusal?.Code == RefusalCode.KeyUnknown ? null : told.OrEnd();
        var newest = known is null ? backup.Version : ToldKey.VersionOf(known);
        var later = Newest(backup, known);
        var evidence = later.Evidence;
        var unproven = witness.ReadUnproven(run, later, backup.Shares[0].File.Backup);
        var name = KeyPolicy.Parse(evidence.Policy.Span).OrEnd("the key's policy").KeyId;

        var holders = holderOptions.Read(run, HolderSet.Of(newest.Holders.Select(holder => holder.Node), newest.Faulty).OrEnd());
        await FreeName.CheckAsync(run, name, holders.Nodes, backup.Version.Key);
        var devices = await holderOptions.AllDevicesAsync(run, holders.Nodes);
        var dealers = await new DealerSearch(run, backup).RunAsync(
            [.. holders.Nodes.Select(node => new KeyHolder(node, devices[node]))],
            newest
        );
        var content = new SharedRestoreDocument(evidence, [.. dealers.Select(dealer => dealer.Share)]) { Voucher = later.Voucher };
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
            Witness = witness.Read(run, evidence, backup.Shares[0].File.Backup),
            Unproven = unproven,
            Freezes = await KnownFreezes.OfKeyAsync(run, cluster, backup.Version.Key),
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
    private static VouchedEvidence Newest(SharedBackup backup, SharedKeyEvidence? known)
    {
        var kept = backup.Evidence is null ? null : LaterPolicies.Read(backup);
        var (told, voucher) = known is null ? default : (ToldKey.EvidenceOf(known), ToldKey.VoucherOf(known));
        var evidence = kept?.Evidence.WithLater(told?.Changes ?? [])
            ?? told
            ?? throw CommandEndedException.Usage(
                $"{backup.Shares[0].Path} has no creation record, and the grid doesn't know its key",
                "take a newer backup, or get the key out with 'vaultgrid key recover' and import it"
            );
        return VouchedEvidence.Of(evidence, backup.Shares[0].File.Backup, kept?.Voucher, voucher);
    }
}
