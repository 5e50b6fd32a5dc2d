using System.CommandLine;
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
internal sealed class PieceOpening
{
    private readonly Option<string?> _certificate = new("--admin-cert")
    {
        Description = "Your administrator's certificate; left out with a recovery key",
        HelpName = "FILE",
    };
    private readonly Option<string> _key = new("--admin-key")
    {
        Description = "Its private key, or your recovery key: a file or a PKCS#11 URI",
        HelpName = "FILE",
        Required = true,
    };
    private readonly Option<string?> _passphrase = new("--admin-passphrase-file")
    {
        Description = "File with that key's passphrase (else asked for)",
        HelpName = "FILE",
    };
    private readonly Option<string> _out = new("--out")
    {
        Description = "Where the opened piece goes, sealed to the node's enclave",
        HelpName = "FILE",
        Required = true,
    };

    public IEnumerable<Option> All => [_certificate, _key, _passphrase, _out];

    /// <summary>Opens the piece.</summary>
    /// <param name="run">The run.</param>
    /// <param name="path">The backup's file.</param>
    /// <param name="backup">The backup's hash.</param>
    /// <param name="header">What its boxes are bound to.</param>
    /// <param name="pieces">Its pieces.</param>
    /// <param name="quorum">How many are needed.</param>
    /// <param name="node">Whose enclave restores.</param>
    public async Task<Report> OpenAsync(
        Invocation run,
        string path,
        Hash256 backup,
        byte[] header,
        IReadOnlyList<BackupPiece> pieces,
        int quorum,
        NodeId node
    )
    {
        using var own = new OwnKey(run, run.Get(_certificate) ?? run.Get(_key), run.Get(_key), run.Get(_passphrase));
        if (run.Get(_certificate) is not null)
            _ = PlaceOf(path, pieces, own.Certificate.Key, own.Certificate.Identity.Uri);
        var session = await SessionKeyAsync(run, node);
        using var key = own.ForSigning();
        var piece = Open(path, header, pieces, key, session);
        new OutputFiles().Add(run.Get(_out), BackupFile.Piece(backup, piece)).Write();
        return new Report(
            new JsonObject
            {
                ["backup"] = backup.ToString(),
                ["piece"] = (int)piece.Number,
                ["file"] = run.Get(_out),
            }
        ).Line(
            $"wrote {run.Get(_out)}: piece {piece.Number} of {pieces.Count}, of which {quorum} are needed; only the enclave of node {node} opens it"
        );
    }

    /// <summary>Opens a key's piece, and seals it to a session key that the caller has verified.</summary>
    public static OpenedPiece Open(
        string path,
        byte[] header,
        IReadOnlyList<BackupPiece> pieces,
        SigningKey key,
        SessionKeyStatement session
    )
    {
        var place = PlaceOf(path, pieces, key.Public, $"the key {key.Public.Hash}");
        using var opened = key.Open(pieces[place].Sealed.Span, header).OrEnd("the piece");
        var recipient = P256PublicKey.Parse(session.PublicKey.Span).OrEnd("the session key");
        return new OpenedPiece(
            (byte)(place + 1),
            Hash256.Sha256(session.PublicKey.Span),
            SealedBox.Seal(recipient, header, header, opened)
        );
    }

    /// <summary>Refuses an output that can't be written, before anything is done.</summary>
    public void CheckOut(Invocation run) => _ = OutputFiles.Check(run.Get(_out));

    private static int PlaceOf(string path, IReadOnlyList<BackupPiece> pieces, CertificateKey opener, string who) =>
        pieces.ToList().FindIndex(each => each.Admin == opener.Hash) is >= 0 and var found
            ? found
            : throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.ApprovalStranger.Name(),
                $"{path} has no piece for {who}",
                "if your piece is for a recovery key, give that as --admin-key and leave out --admin-cert"
            );

    // The piece is for the enclave alone: its session key counts by its D key, under the user's own copy of the root.
    private static async Task<SessionKeyStatement> SessionKeyAsync(Invocation run, NodeId node)
    {
        var said = await run.Trusts.GetSessionKeyAsync(node, run.Cancellation).OrEnd();
        await NodeSignature.CheckAsync(run, new DeviceStatement(said.Statement, said.Certificate, said.Signature), node, "the session key");
        var statement = SessionKeyStatement.Parse(said.Statement.Span, said.Signature).OrEnd("the node's session key");
        if (statement.Node != node)
            throw NodeSignature.NotOf(node, "the session key");
        if (run.Pins?.Current is { } pins && pins.DemandsOn(node.Cluster).Count > 0)
        {
            var device = RoleCertificate.Parse(said.Certificate.Span).Value.Key.Hash;
            var attestation = await NodeAttestation.AskAsync(run.Grid, node, device, run.Cancellation).OrEnd();
            _ = pins.CheckRecipient(attestation, Hash256.Sha256(statement.PublicKey.Span), run.Now).OrEnd();
        }

        return statement;
    }
}
