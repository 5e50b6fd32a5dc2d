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
internal sealed class Pieces(Turn turn, NewNodes nodes, IReadOnlyList<FolderBackup> backups)
{
    // An enclave still opens with the session key before its current one (Enclave/SPEC.md, "Session keys").
    private static readonly TimeSpan Grace = TimeSpan.FromHours(1);

    /// <summary>False again when a session key is too old, so that the operator brings a new one.</summary>
    public bool AreOffered => backups.All(backup => SessionOf(backup.Node) is not null);

    /// <summary>The operator's part.</summary>
    public async Task OfferAsync()
    {
        foreach (var node in backups.Select(backup => backup.Node).Distinct())
        {
            var said = await turn.Run.Trusts.GetSessionKeyAsync(node, turn.Run.Cancellation).OrEnd();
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
            [.. backups.SelectMany(HoldersOf).Distinct()],
            who => backups.All(backup => !HoldersOf(backup).Contains(who) || HasOpened(who, backup)),
            Step.AtOnce(() => OpenOwn(verify))
        )
        {
            IsEnough = () => backups.All(backup => OpenersOf(backup).Count >= backup.Content.Quorum),
        };

    public static IReadOnlyList<Participant> HoldersOf(FolderBackup backup) => [.. backup.Policy.Admins.Select(Participant.Of)];

    private List<Participant> OpenersOf(FolderBackup backup) => [.. HoldersOf(backup).Where(who => HasOpened(who, backup))];

    /// <summary>The backup, its node and its pieces, as commands take them.</summary>
    public string[] Opened(FolderBackup backup) =>
        [backup.Path, "--node", $"{backup.Node}", .. OpenersOf(backup).SelectMany(who => new[] { "--piece", PathOf(who, backup) })];

    public bool IsCurrent(OpenedPiece piece, NodeId node) =>
        SessionOf(node) is { } session && piece.SessionKey == Hash256.Sha256(session.PublicKey.Span);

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

    private string PathOf(Participant who, FolderBackup backup) => turn.Folder[$"{backup.Stem}.{who.Stem}.piece"];

    private SessionKeyStatement? SessionOf(NodeId node) => SharedFolder.Sound(turn.Folder.NodePath(node, "session"), path =>
        {
            var signed = BackupFile.ReadStatement(path);
            return SessionKeyStatement.Parse(signed.Statement.Span, signed.Signature).OrEnd();
        }) is { } session && session.To > turn.Run.Now - Grace ? session : null;

    private bool HasOpened(Participant who, FolderBackup backup) =>
        SharedFolder.Sound(PathOf(who, backup), path => BackupFile.ReadPiece(path, backup.Content.Hash())) is { } piece
        && HoldersOf(backup).ElementAtOrDefault(piece.Number - 1) == who
        && IsCurrent(piece, backup.Node);

    private void OpenOwn(Action<IEnumerable<NodeId>> verify)
    {
        var me = turn.Me!;
        foreach (var backup in backups.Where(backup => HoldersOf(backup).Contains(me)))
        {
            verify([backup.Node]);
            var session = VerifiedSession(backup.Node);
            using var key = OwnKey.Open(turn.Run, OpeningKey(backup), turn.PassphraseFile);
            var piece = PieceOpening.Open(backup.Path, backup.Content.Header(), backup.Content.Pieces, key, session);
            DurableFile.Write(PathOf(me, backup), BackupFile.Piece(backup.Content.Hash(), piece));
            turn.Did($"{me} opened their piece of '{backup.Policy.KeyId}' for node {backup.Node}");
        }
    }

    private string OpeningKey(FolderBackup backup)
    {
        var own = backup.Policy.Admins.Single(admin => Participant.Of(admin) == turn.Me).Key;
        return backup.Content.Pieces.Any(piece => piece.Admin == own)
            ? OwnKeys.PrivateKey(turn, turn.Me!.Stem)
            : turn.Run.Need(turn.Options.RecoveryKey, $"your piece of '{backup.Policy.KeyId}' is for your recovery key");
    }

    private SessionKeyStatement VerifiedSession(NodeId node)
    {
        var device = nodes.RequestOf(node).Key;
        return SessionOf(node) is { } session && session.Node == node && device.VerifiesStatement(session.ToBytes(), session.Signature.Span)
            ? session
            : throw NodeSignature.NotOf(node, "the folder's session key");
    }
}
