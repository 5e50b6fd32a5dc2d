using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Domains;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Requests;
using VaultGrid.Cli.Trusts;
using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Keys;

/// <summary>
/// Writes the request to restore a key or a share from its backup, with the administrators' opened pieces beside it; or hands the grid a
/// Domain's document.
/// </summary>
internal sealed class KeyRestoreCommand : KeyVerb
{
    private readonly Argument<string[]> _backup = KeyBackupFile.Argument();
    private readonly Option<NodeId> _node = Inputs.Node("The node for which the pieces were opened, such as 1/1");
    private readonly Option<string[]> _pieces = Inputs.Required<string[]>(
        "--piece FILE",
        "An administrator's opened piece; as many as the quorum. With a share's file, that share alone is restored"
    );
    private readonly Option<string?> _admins = AdminsInForce.Option();
    private readonly HolderOptions _holders = HolderOptions.ForRestore();
    private readonly SiteAdminsOption _sites = new();
    private readonly Option<string[]> _opened = Inputs.Repeated(
        "--opened FILE",
        "An administrator's record of which nodes were given which shares; the record is added to yours"
    );
    private readonly WitnessOption _witness = new();
    private readonly RequestOptions _request = new();

    public KeyRestoreCommand(string name, string example, KeyCustody? only = null)
        : base(name, "Write the request to restore a lost key from a backup, or give the grid a Domain's document", example, only)
    {
        Offer(ForClusters, [_node]);
        Offer(ForPolicies, [_pieces], needs: ForClusters);
        Offer([KeyCustody.Shared], [.. _holders.All, _sites.Option, _opened, _witness.Option, _witness.Unproven]);
        Offer(ForPolicies, [_admins, .. _request.All]);
    }

    protected override Task<Report> RunAsync(Invocation run)
    {
        var paths = LaterPolicies.LeaveOut(run.Get(_backup));
        var custody = Only ?? (run.IsGiven(_node) ? KeyCustody.Copied : CustodyOf(paths));
        CheckOptions(run, custody);
        PinnedOpenings.Add(run, [.. run.Get(_opened).SelectMany(PinnedOpenings.In)]);
        return custody switch
        {
            KeyCustody.Domain => StoreDomainAsync(run),
            KeyCustody.Shared when run.IsGiven(_pieces) => RestoreShareAsync(run),
            KeyCustody.Shared => new SharedRestoreWriter(run, _holders, _request, _admins, _sites, _witness).WriteAsync(paths),
            _ => RestoreKeyAsync(run),
        };
    }

    // The first of a shared key's files may be the damaged one.
    private static KeyCustody CustodyOf(string[] paths) =>
        paths.Any(path => KeptShare.Salvage(path) is not null) ? KeyCustody.Shared : KeyBackupFile.CustodyOf(paths[0]);

    private string BackupOf(Invocation run) =>
        run.Get(_backup) is [var path]
            ? path
            : throw CommandEndedException.Usage(
                "several files are the backup of a shared key, and that is restored without --piece",
                "its pieces are opened for the request, and go to 'vaultgrid request execute'"
            );

    private async Task<Report> RestoreKeyAsync(Invocation run)
    {
        var node = run.Get(_node);
        var (box, backup) = KeyBackupFile.Read(BackupOf(run), node);
        var pieces = PieceFile.Quorum(run.Get(_pieces), box);
        var terms = await _request.ReadAsync(run);
        var request = new RestoreKeyRequest
        {
            Id = terms.Id,
            Cluster = node.Cluster,
            Policy = await AdminsInForce.HashAsync(run, _admins, node.Cluster),
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            Key = backup.Key,
            Node = node.Index,
            Freezes = await KnownFreezes.OfKeyAsync(run, node.Cluster, backup.Key),
            Backup = backup.Hash(),
        };
        return _request.Write(run, request, new RestoreDocument(box.Statement, pieces).ToBytes());
    }

    private async Task<Report> RestoreShareAsync(Invocation run)
    {
        var (statement, backup, _) = KeptShare.Read(BackupOf(run)).File;
        var pieces = PieceFile.Quorum(run.Get(_pieces), BackupBox.Of(BackupOf(run), statement, backup));
        var terms = await _request.ReadAsync(run);
        var cluster = backup.Node.Cluster;
        var request = new RestoreShareRequest
        {
            Id = terms.Id,
            Cluster = cluster,
            Policy = await AdminsInForce.HashAsync(run, _admins, cluster),
            Revocations = terms.Revocations,
            Expires = terms.Expires,
            Purpose = terms.Purpose,
            Key = backup.Certified.Version.Key,
            Node = backup.Node,
            Freezes = await KnownFreezes.OfKeyAsync(run, cluster, backup.Certified.Version.Key),
            Backup = backup.Hash(),
            Replaces = backup.Certified.Version.Hash(),
        };
        return _request.Write(run, request, new RestoreDocument(statement, pieces).ToBytes());
    }

    private async Task<Report> StoreDomainAsync(Invocation run)
    {
        var domain = TrustFile.ReadDomain(BackupOf(run));
        var status = await run.Trusts.StoreDomainAsync(new DocumentSubmission(domain.ToBytes()), run.Cancellation).OrEnd();
        if (!status.Retired)
            return new Report(DomainText.Json(status)).Line($"the grid keeps Domain {status.Domain} at revision {status.Revision}");

        // 'domain store' has always succeeded here; a restore that brings nothing back doesn't.
        return new Report(DomainText.Json(status)) { Exit = Only is null ? ExitCode.Refused : ExitCode.Done }.Line(
            $"Domain {status.Domain} stays retired: this grid serves it no more, whatever document it is given"
        );
    }
}
