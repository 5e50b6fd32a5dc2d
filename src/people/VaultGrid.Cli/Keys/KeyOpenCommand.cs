using System.CommandLine;
using VaultGrid.Cli.Hsm;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Keys;

/// <summary>An administrator's part of restoring a key or a share.</summary>
internal sealed class KeyOpenCommand : KeyVerb
{
    private readonly Argument<string> _backup = new("BACKUP") { Description = "The backup's file" };
    private readonly Option<NodeId> _node = new("--node")
    {
        Description = "The node that is to restore the key, such as 1/1",
        HelpName = "NODE",
        Required = true,
        CustomParser = Inputs.Node,
    };
    private readonly PieceOpening _opening = new();

    public KeyOpenCommand(string example, KeyCustody? only = null)
        : base("open", "Open your piece of a backup for the enclave that restores it", example, only)
    {
        Arguments.Add(_backup);
        Offer(ForClusters, [_node]);
        Offer(ForAll, _opening.All);
    }

    protected override Task<Report> RunAsync(Invocation run)
    {
        _opening.CheckOut(run);
        var custody = Only ?? (run.IsGiven(_node) ? KeyCustody.Copied : KeyBackupFile.CustodyOf(run.Get(_backup)));
        if (custody == KeyCustody.Domain)
            throw CommandEndedException.Usage("a Domain's document has no pieces to open", "'vaultgrid key restore' takes it as it is");
        CheckOptions(run, custody);
        return custody == KeyCustody.Shared ? OpenShareAsync(run) : OpenKeyAsync(run);
    }

    private Task<Report> OpenShareAsync(Invocation run)
    {
        var (_, backup) = BackupFile.Read(run.Get(_backup));
        var header = ShareBackup.Header(backup.Certified.Version, backup.Node, backup.Share);
        return _opening.OpenAsync(run, run.Get(_backup), backup.Hash(), header, backup.Pieces, backup.Quorum, backup.Node);
    }

    private Task<Report> OpenKeyAsync(Invocation run)
    {
        var node = run.Get(_node);
        var (_, backup) = KeyBackupFile.Read(run.Get(_backup), node);
        return _opening.OpenAsync(run, run.Get(_backup), backup.Hash(), backup.Header(), backup.Pieces, backup.Quorum, node);
    }
}
