using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Guides.Places;
using VaultGrid.Cli.Hsm;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Cli.Guides.Steps;

/// <summary>
/// Administrators open their pieces of backups for an enclave, without a connection: the operator brings its session key, and they verify
/// that by the device key that its host has shown them.
/// </summary>
/// <param name="turn">The run.</param>
/// <param name="deviceOf">The hash of the device key that a node has to have.</param>
/// <param name="backups">What is opened.</param>
internal sealed class Pieces(Turn turn, Func<NodeId, Hash256> deviceOf, IReadOnlyList<Opening> backups)
{
    /// <summary>For enclaves that this ceremony has provisioned.</summary>
    public Pieces(Turn turn, NewNodes nodes, IReadOnlyList<Opening> backups)
        : this(turn, node => nodes.RequestOf(node).Key.Hash, backups) { }

    /// <summary>False again when a session key is too old, so that the operator brings a new one.</summary>
    public bool AreOffered => Nodes.All(node => SessionOf(node) is not null);

    private IEnumerable<NodeId> Nodes => backups.SelectMany(backup => backup.Boxes).Select(box => box.Node).Distinct();

    /// <summary>The operator's part.</summary>
    public async Task OfferAsync()
    {
        foreach (var node in Nodes)
        {
            var said = await turn.Run.GetSessionKeyAsync(node).OrEnd();
            await NodeSignature.CheckAsync(turn.Run, new(said.Statement, said.Certificate, said.Signature), node, "the session key");
            var writer = new WireWriter();
            SignedStatement.Write(writer, new SignedStatement(said.Statement, said.Certificate, said.Signature));
            DurableFile.Write(turn.Folder.NodePath(node, "session"), writer.Written);
        }
    }

    /// <param name="what">What the pieces are for.</param>
    /// <param name="verify">An administrator's check of the nodes that get them.</param>
    public Step Open(string what, Action<IEnumerable<NodeId>> verify) =>
        new(
            what,
            [.. backups.SelectMany(backup => backup.Holders).Distinct()],
            who => backups.All(backup => !backup.Holders.Contains(who) || HasOpened(who, backup)),
            Step.AtOnce(() => OpenOwn(verify))
        )
        {
            IsEnough = () => backups.All(backup => OpenersOf(backup).Count >= backup.Boxes[0].Quorum),
        };

    /// <summary>The pieces of a backup, as commands take them.</summary>
    public string[] Of(Opening backup) => [.. OpenersOf(backup).SelectMany(who => new[] { "--piece", PathOf(who, backup) })];

    /// <summary>The backup of a cluster's key, its node and its pieces, as commands take them.</summary>
    public string[] Opened(FolderBackup backup) => [backup.Path, "--node", $"{backup.Node}", .. Of(backup.Opening)];

    public bool IsCurrent(OpenedPiece piece, NodeId node) =>
        SessionOf(node) is { } session && piece.SessionKey == Hash256.Sha256(session.Statement.PublicKey.Span);

    /// <summary>Runs what uses the pieces. An enclave that has restarted can't: then they are asked for again.</summary>
    public async Task UseAsync(Func<Task> work)
    {
        try
        {
            await work();
        }
        catch (CommandEndedException refused) when (refused.Exit == ExitCode.Refused)
        {
            var before = backups.Sum(backup => OpenersOf(backup).Count);
            await turn.PatientlyAsync(OfferAsync);
            var (cause, wayOut) =
                backups.Sum(backup => OpenersOf(backup).Count) == before
                    ? ("", $"to have the pieces opened anew, delete {turn.Folder["*.piece"]}; {refused.Hint}".TrimEnd(' ', ';'))
                    : (
                        "the enclave has another session key by now: ",
                        "the folder has the new one: have the administrators run the command again"
                    );
            throw new CommandEndedException(refused.Exit, refused.Code, cause + refused.Message, wayOut);
        }
    }

    private List<Participant> OpenersOf(Opening backup) => [.. backup.Holders.Where(who => HasOpened(who, backup))];

    private string PathOf(Participant who, Opening backup) => turn.Folder[$"{backup.Stem}.{who.Stem}.piece"];

    private OfferedSession? SessionOf(NodeId node) =>
        SharedFolder.Sound(turn.Folder.NodePath(node, "session"), path => OfferedSession.Of(BackupFile.ReadStatement(path))) is { } session
        && session.IsCurrent(turn.Run.Now)
            ? session
            : null;

    private bool HasOpened(Participant who, Opening backup) =>
        SharedFolder.Sound(PathOf(who, backup), PieceFile.Read) is { } pieces
        && backup.Boxes.All(box =>
            pieces.TryGetValue(box.Hash, out var piece)
            && backup.Holders.ElementAtOrDefault(piece.Number - 1) == who
            && IsCurrent(piece, box.Node)
        );

    private void OpenOwn(Action<IEnumerable<NodeId>> verify)
    {
        var me = turn.Me!;
        foreach (var backup in backups.Where(backup => backup.Holders.Contains(me) && !HasOpened(me, backup)))
        {
            var nodes = backup.Boxes.Select(box => box.Node).ToList();
            verify(nodes);
            var sessions = backup.Boxes.Select(box => (Box: box, Session: VerifiedSession(box.Node))).ToList();
            using var key = OwnKey.Open(turn.Run, backup.OwnKey(turn), turn.PassphraseFile);
            var opened = sessions.Select(each => (each.Box, PieceOpening.Open(each.Box, key, each.Session)));
            DurableFile.Write(PathOf(me, backup), PieceFile.Write(opened));
            turn.Did($"{me} opened their piece of '{backup.Policy.KeyId}' for node {string.Join(", ", nodes)}");
        }
    }

    private SessionKeyStatement VerifiedSession(NodeId node) =>
        SessionOf(node) is { } session && session.IsOf(node, deviceOf(node))
            ? session.Statement
            : throw NodeSignature.NotOf(node, "the folder's session key");
}
