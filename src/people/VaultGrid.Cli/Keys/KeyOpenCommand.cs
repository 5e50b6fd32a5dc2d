using System.CommandLine;
using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Hsm;

namespace VaultGrid.Cli.Keys;

/// <summary>An administrator's part of restoring a key or a share.</summary>
internal sealed class KeyOpenCommand : KeyVerb
{
    private readonly Argument<string[]> _backup = KeyBackupFile.Argument();
    private readonly Option<NodeId> _node = new("--node")
    {
        Description = "The node that is to restore the key, such as 1/1",
        HelpName = "NODE",
        Required = true,
        CustomParser = Inputs.Node,
    };
    private readonly PieceOpening _opening = new();

    public KeyOpenCommand(string example, KeyCustody? only = null)
        : base("open", "Open your piece of a backup for the enclaves that test or restore it", example, only)
    {
        Arguments.Add(_backup);
        Offer(ForClusters, [_node]);
        Offer(ForAll, _opening.All);
    }

    protected override Task<Report> RunAsync(Invocation run)
    {
        _opening.CheckOut(run);
        var paths = run.Get(_backup);
        var custody = Only ?? (run.IsGiven(_node) ? KeyCustody.Copied : KeyBackupFile.CustodyOf(paths[0]));
        if (custody == KeyCustody.Domain)
            throw CommandEndedException.Usage("a Domain's document has no pieces to open", "'vaultgrid key restore' takes it as it is");
        CheckOptions(run, custody);
        return _opening.OpenAsync(
            run,
            custody == KeyCustody.Shared
                ? SharedBackup.Read(run, paths).Boxes
                : [KeyBackupFile.Read(KeyBackupFile.Single(paths), run.Get(_node)).Box]
        );
    }
}
