using System.Text.Json.Nodes;
using VaultGrid.Cli.Approvals;
using VaultGrid.Cli.Files;
using VaultGrid.Dealing;

namespace VaultGrid.Cli.Keys.Recovering;

/// <summary>An absent administrator's part of a recovery. Their key stays with them; only the recipient opens what travels.</summary>
internal sealed class RecoveryPieceCommand()
    : LeafCommand(
        "piece",
        "Seal your pieces of a key's backups to the person who recovers the key",
        "vaultgrid key recover piece recovery/funds-* --admin-key admin-2.key --recipient rescue.pub --out 2.piece"
    )
{
    private readonly BackupInputs _backups = new();
    private readonly Option<string> _key = Inputs.Required("--admin-key FILE", "Your private key or recovery key: a file or a PKCS#11 URI");
    private readonly Option<string?> _passphrase = Inputs.Optional(
        "--admin-passphrase-file FILE",
        "File with that key's passphrase (else asked for)"
    );
    private readonly Option<string> _recipient = Inputs.Required(
        "--recipient FILE",
        "The public key of the person who recovers, from 'vaultgrid keygen'"
    );
    private readonly Option<Hash256?> _fingerprint = Inputs.Hash(
        "--fingerprint",
        "That key's SHA-256, as the key's owner told you; nothing is asked then"
    );
    private readonly Option<string> _out = Inputs.Required("--out FILE", "Where your pieces go, sealed to the recipient");

    protected override Task<Report> RunAsync(Invocation run)
    {
        var file = OutputFiles.Check(run.Get(_out));
        var (set, recipient) = (_backups.Read(run), CertificateFile.ReadPublicKey(run.Get(_recipient)));
        if (run.Get(_fingerprint) is { } told && told != recipient.Hash)
            throw new CommandEndedException(
                ExitCode.Refused,
                RefusalCode.ApprovalStranger.Name(),
                $"{run.Get(_recipient)} has the fingerprint {recipient.Hash}, not the one that you were told",
                "somebody may have replaced the file: get it from its owner again"
            );
        var what = BackupInputs
            .Describe(new Report(new JsonObject()), set)
            .Field("recipient", recipient.Hash)
            .Line("With the pieces of a quorum, the recipient has the whole key for ever, and no policy applies to it.")
            .Line("Have them read you this fingerprint, in person or by telephone.");
        Confirmation.AskBeforeHandingOver(
            run,
            what,
            run.Get(_fingerprint) is not null,
            "is that their fingerprint, and may they have the key?"
        );

        using var pieces = new OpenedPieces(set, fault => run.Screen.Progress($"warning: {fault}"));
        using (var key = OwnKey.Open(run, run.Get(_key), run.Get(_passphrase)))
        {
            if (pieces.Add(key, "your key").Refusal is { } refusal)
                throw new CommandEndedException(
                    ExitCode.Refused,
                    refusal.Code.Name(),
                    refusal.Detail,
                    "give the key that you had on the day of the backup, or the recovery key that it was made for"
                );
        }

        var handed = pieces.HandTo(recipient);
        new OutputFiles().Add(file, handed.ToBytes()).Write();
        var json = new JsonObject
        {
            ["key"] = set.Key.ToString(),
            ["recipient"] = recipient.Hash.ToString(),
            ["pieces"] = handed.Pieces.Count,
            ["file"] = file,
        };
        return Task.FromResult(
            new Report(json).Line($"wrote {file}: your pieces of {handed.Pieces.Count} backups; only the recipient's key opens it")
        );
    }
}
