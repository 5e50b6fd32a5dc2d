using System.Text.Json.Nodes;
using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Files;
using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Wire;

namespace VaultGrid.Cli.Hsm;

/// <summary>Fetches the holders' backups of their shares: each opens with a quorum of the administrators of the key's policy.</summary>
internal static class ShareBackups
{
    public static async Task<Report> FetchAsync(Invocation run, SharedKeyStatus key, BackupRecipientOptions options, string folder)
    {
        if (OutputFiles.IsStream(folder))
            throw CommandEndedException.Usage("backups are several files: give --out the name of a folder");
        var policy = KeyPolicy.Parse(key.PolicyDocument.Span).OrEnd("the key's policy");
        var recipients = options.Read(run, policy);
        var backup = await run.Grid.SharedKeys.BackupAsync(key.Key, recipients.Order, run.Cancellation).OrEnd();

        Directory.CreateDirectory(folder);
        var (files, written) = (new OutputFiles(), new JsonArray());
        foreach (var statement in backup.Backups)
        {
            var share = ShareBackup.Parse(statement.Statement.Span).OrEnd("a backup");
            await NodeSignature.CheckAsync(run, statement, share.Node, "a backup");
            recipients.Check(share.Pieces);
            if (share.Certified.Version.Key != key.Key || (recipients.Request is { } request && request.Key != key.Key))
                throw CommandEndedException.Refused(new Refusal(RefusalCode.InputMalformed, "a backup that came is of another key"));
            var path = Path.Combine(folder, $"{key.KeyId}-v{key.Version}-share-{share.Share}.backup");
            var writer = new WireWriter();
            SignedStatement.Write(writer, new SignedStatement(statement.Statement, statement.Certificate, statement.Signature));
            files.Add(path, writer.Written);
            written.Add(
                (JsonNode)
                    new JsonObject
                    {
                        ["node"] = share.Node.ToString(),
                        ["share"] = share.Share,
                        ["hash"] = share.Hash().ToString(),
                        ["file"] = path,
                    }
            );
        }

        files.Write();
        var report = new Report(new JsonObject { ["backups"] = written }).Line(
            $"wrote {written.Count} backups of version {key.Version} into {folder}; they count as long as that version is in force"
        );
        if (written.Count < key.Holders.Count)
            report.Line($"these are {written.Count} of the key's {key.Holders.Count} shares; a site backs up only those of its own nodes");
        return HsmText.Blamed(report, backup.Blamed);
    }
}
