using System.CommandLine;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Requests;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Keys;

/// <summary>Writes the request to restore a key from its backup, with the administrators' opened pieces beside it.</summary>
internal sealed class KeyRestoreCommand : LeafCommand
{
    private readonly Argument<string> _backup = new("BACKUP") { Description = "The backup's file" };
    private readonly Option<NodeId> _node = new("--node")
    {
        Description = "The node for which the pieces were opened, such as 1/1",
        HelpName = "NODE",
        Required = true,
        CustomParser = Inputs.Node,
    };
    private readonly Option<string[]> _pieces = new("--piece")
    {
        Description = "An administrator's opened piece; as many as the quorum",
        HelpName = "FILE",
        Required = true,
    };
    private readonly Option<string?> _admins = AdminsInForce.Option();
    private readonly RequestOptions _request = new();

    public KeyRestoreCommand(string name, string example)
        : base(name, "Write the request to restore a key from its backup, where all nodes of its cluster have lost it", example)
    {
        Arguments.Add(_backup);
        foreach (var option in new Option[] { _node, _pieces, _admins }.Concat(_request.All))
            Options.Add(option);
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var node = run.Get(_node);
        var (statement, backup) = KeyBackupFile.Read(run.Get(_backup), node);
        var pieces = BackupFile.ReadPieces(run.Get(_pieces), backup.Hash(), backup.Quorum);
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
            Backup = backup.Hash(),
        };
        return _request.Write(run, request, new RestoreDocument(statement, pieces).ToBytes());
    }
}
