using System.CommandLine;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Hsm;

/// <summary>An administrator's part of restoring a share.</summary>
internal sealed class HsmOpenCommand : LeafCommand
{
    private readonly Argument<string> _backup = new("BACKUP") { Description = "The backup's file" };
    private readonly PieceOpening _opening = new();

    public HsmOpenCommand()
        : base(
            "open",
            "Open your piece of a backup for the enclave that restores its share",
            "vaultgrid hsm open vault-v2-share-3.backup --admin-cert admin-1.pem --admin-key admin-1.key --out 1.piece"
        )
    {
        Arguments.Add(_backup);
        foreach (var option in _opening.All)
            Options.Add(option);
    }

    protected override Task<Report> RunAsync(Invocation run)
    {
        _opening.CheckOut(run);
        var (_, backup) = BackupFile.Read(run.Get(_backup));
        var header = ShareBackup.Header(backup.Certified.Version, backup.Node, backup.Share);
        return _opening.OpenAsync(run, run.Get(_backup), backup.Hash(), header, backup.Pieces, backup.Quorum, backup.Node);
    }
}
