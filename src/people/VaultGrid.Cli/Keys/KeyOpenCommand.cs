using System.CommandLine;
using VaultGrid.Cli.Hsm;

namespace VaultGrid.Cli.Keys;

/// <summary>An administrator's part of restoring a key.</summary>
internal sealed class KeyOpenCommand : LeafCommand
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

    public KeyOpenCommand()
        : base(
            "open",
            "Open your piece of a key's backup for the enclave that restores it",
            "vaultgrid key open treasury.backup --node 1/1 --admin-cert admin-1.pem --admin-key admin-1.key --out 1.piece"
        )
    {
        Arguments.Add(_backup);
        foreach (var option in _opening.All.Prepend(_node))
            Options.Add(option);
    }

    protected override Task<Report> RunAsync(Invocation run)
    {
        _opening.CheckOut(run);
        var node = run.Get(_node);
        var (_, backup) = KeyBackupFile.Read(run.Get(_backup), node);
        return _opening.OpenAsync(run, run.Get(_backup), backup.Hash(), backup.Header(), backup.Pieces, backup.Quorum, node);
    }
}
