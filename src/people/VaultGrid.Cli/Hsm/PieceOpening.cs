using System.Text.Json.Nodes;
using VaultGrid.Ceremony.Keys;
using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Hsm;

/// <summary>
/// An administrator opens their piece of a backup on their own machine and seals it to the enclave that restores, for an hour or two.
/// </summary>
internal sealed class PieceOpening : OptionGroup
{
    private readonly Option<string?> _certificate = Inputs.Optional(
        "--admin-cert FILE",
        "Your administrator's certificate; left out with a recovery key"
    );
    private readonly Option<string> _key = Inputs.Required(
        "--admin-key FILE",
        "That certificate's private key, or your recovery key: a file or a PKCS#11 URI"
    );
    private readonly Option<string?> _passphrase = Inputs.Optional(
        "--admin-passphrase-file FILE",
        "File with that key's passphrase (else asked for)"
    );
    private readonly Option<string> _out = Inputs.Required("--out FILE", "Where the opened piece goes, sealed to the node's enclave");

    /// <summary>Opens the administrator's piece of a cluster's key.</summary>
    public Task<Report> OpenAsync(Invocation run, BackupBox box) => OpenAsync(run, [box], () => SessionKeysAsync(run, [box], null));

    /// <summary>Opens their piece of each share. One whose node is silent or no holder any more is left out, while another opens.</summary>
    public Task<Report> OpenAsync(Invocation run, SharedBackup backup) =>
        OpenAsync(run, backup.Boxes, async () => await SessionKeysAsync(run, backup.Boxes, await PresentHolders.AskAsync(run, backup)));

    /// <summary>Opens them for the dealers of a restore, whose session keys came with the request.</summary>
    public Task<Report> OpenAsync(Invocation run, RestoreFile restore) => OpenAsync(run, restore.Boxes, async () =>
        {
            var sessions = restore.VerifiedSessions(run.Now);
            foreach (var (box, session) in sessions)
                await CheckAttestedAsync(run, restore.Request.DeviceOf(box.Node), session);

            // Before any piece exists: whether the restore is ever executed can't be known here.
            PinnedOpenings.Check(run, restore.Restore);
            PinnedOpenings.Add(run, ShareOpening.In(restore.Restore));
            return sessions;
        });

    private async Task<Report> OpenAsync(
        Invocation run,
        IReadOnlyList<BackupBox> boxes,
        Func<Task<List<(BackupBox Box, SessionKeyStatement Session)>>> sessionKeys
    )
    {
        using var own = new OwnKey(run, run.Get(_certificate) ?? run.Get(_key), run.Get(_key), run.Get(_passphrase));
        if (run.Get(_certificate) is not null)
        {
            _ = PlaceOf(boxes[0], own.Certificate.Key, own.Certificate.Identity.Uri);
            run.AdminIdentity = own.ForTls;
        }

        var sessions = await sessionKeys();
        using var key = own.ForSigning();
        var opened = sessions.ConvertAll(each => (each.Box, Piece: Open(each.Box, key, each.Session)));
        new OutputFiles().Add(run.Get(_out), PieceFile.Write(opened)).Write();

        var (first, piece) = opened[0];
        var nodes = string.Join(", ", opened.Select(each => each.Box.Node));
        var json = new JsonObject
        {
            ["backup"] = first.Hash.ToString(),
            ["piece"] = (int)piece.Number,
            ["file"] = run.Get(_out),
            ["nodes"] = new JsonArray([.. opened.Select(each => (JsonNode)each.Box.Node.ToString())]),
        };
        return new Report(json).Line(
            $"wrote {run.Get(_out)}: piece {piece.Number} of {first.Pieces.Count}, of which {first.Quorum} are needed; "
                + (opened.Count == 1 ? $"only the enclave of node {nodes} opens it" : $"the enclaves of nodes {nodes} open one share each")
        );
    }

    /// <summary>Opens a key's piece, and seals it to a session key that the caller has verified.</summary>
    public static OpenedPiece Open(BackupBox box, SigningKey key, SessionKeyStatement session)
    {
        var place = PlaceOf(box, key.Public, $"the key {key.Public.Hash}");
        using var opened = key.Open(box.Pieces[place].Sealed.Span, box.Header)
            .Then(plain => PieceBinding.PieceOf(plain, box.Header))
            .OrEnd($"the piece in {box.Path}");
        var recipient = P256PublicKey.Parse(session.PublicKey.Span).OrEnd("the session key");
        var header = OpenedPiece.Header(box.Header, box.Restore);
        return new OpenedPiece(
            (byte)(place + 1),
            Hash256.Sha256(session.PublicKey.Span),
            SealedBox.Seal(recipient, header, header, opened)
        );
    }

    /// <summary>Refuses an output that can't be written, before anything is done.</summary>
    public void CheckOut(Invocation run) => _ = OutputFiles.Check(run.Get(_out));

    private static int PlaceOf(BackupBox box, CertificateKey opener, string who) =>
        box.Pieces.ToList().FindIndex(each => each.Admin == opener.Hash) is >= 0 and var found
            ? found
            : throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.ApprovalStranger.Name(),
                $"{box.Path} has no piece for {who}",
                "if your piece is for a recovery key, give that as --admin-key and leave out --admin-cert"
            );

    private static async Task<List<(BackupBox Box, SessionKeyStatement Session)>> SessionKeysAsync(
        Invocation run,
        IReadOnlyList<BackupBox> boxes,
        PresentHolders? holders
    )
    {
        var (sessions, silent) = (new List<(BackupBox, SessionKeyStatement)>(), 0);
        foreach (var box in boxes)
        {
            var answer = await SessionKeys.AskAsync(run, box.Node);
            var device = answer.Then(offered => RoleCertificate.Parse(offered.Certificate.Span));
            if (device.Is(out var certificate, out _) && holders?.Objection(box, certificate.Key.Hash) is { } objection)
                answer = objection;
            if (answer.Refusal is { } refusal && ++silent < boxes.Count)
            {
                run.Screen.Progress($"note: {box.Path} is left out, since node {box.Node} can't open it: {refusal.Detail}");
                continue;
            }

            var said = answer.OrEnd();
            sessions.Add((box, await VerifiedAsync(run, box, new DeviceStatement(said.Statement, said.Certificate, said.Signature))));
        }

        return sessions;
    }

    // The piece is for the enclave alone: its session key counts by its D key, under the user's own copy of the root.
    private static async Task<SessionKeyStatement> VerifiedAsync(Invocation run, BackupBox box, DeviceStatement said)
    {
        var node = box.Node;
        await NodeSignature.CheckAsync(run, said, node, "the session key");
        var statement = SessionKeyStatement.Parse(said.Statement.Span, said.Signature).OrEnd("the node's session key");
        if (statement.Node != node)
            throw NodeSignature.NotOf(node, "the session key");
        await CheckAttestedAsync(run, RoleCertificate.Parse(said.Certificate.Span).Value.Key.Hash, statement);
        return statement;
    }

    private static async Task CheckAttestedAsync(Invocation run, Hash256 device, SessionKeyStatement session)
    {
        if (run.Pins?.Current is not { } pins || pins.DemandsOn(session.Node.Cluster).Count == 0)
            return;
        var attestation = await NodeAttestation.AskAsync(run.Grid, session.Node, device, run.Cancellation).OrEnd();
        _ = pins.CheckRecipient(attestation, Hash256.Sha256(session.PublicKey.Span), run.Now).OrEnd();
    }
}
