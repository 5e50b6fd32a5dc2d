using System.Security.Cryptography;
using System.Text.Json.Nodes;
using VaultGrid.Cli.Domains;
using VaultGrid.Cli.Keys;
using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Json;

namespace VaultGrid.Cli.Backups;

/// <summary>
/// Has an enclave open a backup as a restore would, and checks its signed word that it did. No secret comes to this machine.
/// </summary>
internal sealed class BackupVerifyCommand : KeyVerb
{
    private readonly Argument<string[]> _backup = KeyBackupFile.Argument();
    private readonly Option<NodeId> _node = Inputs.Node("The node for which the pieces were opened, such as 1/1");
    private readonly Option<string[]> _pieces = Inputs.Required<string[]>(
        "--piece FILE",
        "A piece from 'vaultgrid key open'; at least a quorum, and each piece given is tested"
    );

    public BackupVerifyCommand()
        : base(
            "verify",
            "Prove that a quorum's pieces of a backup give the key, without showing or restoring the key",
            "vaultgrid key backup verify recovery/funds-*.backup --piece 1.piece --piece 2.piece",
            only: null
        )
    {
        Offer(ForClusters, [_node]);
        Offer(ForPolicies, [_pieces]);
    }

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var paths = LaterPolicies.LeaveOut(run.Get(_backup));
        var custody = KeyBackupFile.CustodyOf(paths[0]);
        CheckOptions(run, custody);
        if (custody == KeyCustody.Domain)
            return await VerifyDomainAsync(run, KeyBackupFile.Single(paths));
        if (custody == KeyCustody.Shared)
            return await VerifySharesAsync(run, SharedBackup.Read(run, paths));

        var (box, backup) = KeyBackupFile.Read(KeyBackupFile.Single(paths), run.Get(_node));
        return await VerifyAsync(run, box, PieceFile.Quorum(run.Get(_pieces), box), $"cluster {backup.Node.Cluster}'s secret of key");
    }

    private async Task<Report> VerifySharesAsync(Invocation run, SharedBackup backup)
    {
        var tests = new List<(byte Share, Report Report)>();
        foreach (var (box, pieces) in PieceFile.Quorum(run.Get(_pieces), backup.Boxes))
        {
            var share = backup.Shares.First(kept => kept.Path == box.Path).Number;
            tests.Add((share, await VerifyAsync(run, box, pieces, $"share {share} of version {backup.Version.Number} of key")));
        }

        var needed = BackupLife.SharesToTest(backup.Version.Faulty);
        var isOutdated = (await PresentHolders.AskAsync(run, backup)).IsBackupOutdated;
        var shortfall = Shortfall(backup, tests.Count, isOutdated);
        var json = tests[0].Report.Json.DeepClone().AsObject();
        json["shares"] = new JsonArray([.. tests.Select(test => (JsonNode)(int)test.Share)]);
        json["enough"] = shortfall is null;
        json["outdated"] = isOutdated;

        // A test of fewer files than are enough succeeds where all of them open.
        var report = new Report(json) { Exit = tests.Count >= Math.Min(needed, backup.Shares.Count) ? ExitCode.Done : ExitCode.Refused };
        tests.ForEach(test => report.AddAll(test.Report.Parts));
        foreach (var untested in backup.Shares.Where(kept => !tests.Exists(test => test.Share == kept.Number)))
            report.Line($"untested: {untested.Path}, for which too few pieces were opened");
        return report.Line(
            shortfall
                ?? $"the backup is enough: any {backup.Needed} of these shares hold '{backup.Policy!.KeyId}', with its policy {backup.Policy.Number}"
        );
    }

    private static string? Shortfall(SharedBackup backup, int tested, bool isOutdated)
    {
        const string Renew = "make a new backup with 'vaultgrid key backup'";
        if (backup.Evidence is null)
            return $"these files lack the key's creation record and policies: {Renew}";
        if (isOutdated)
            return $"the backup is outdated, since the key's holders have changed; it still restores, but {Renew}";
        var needed = BackupLife.SharesToTest(backup.Version.Faulty);
        return tested < needed
            ? $"the key comes back from {backup.Needed} shares, and {backup.Version.Faulty} of the holders may lie: test {needed} of one version"
            : null;
    }

    // A Domain has no pieces: an HSM of its Trust shows that it opens the document by using its master key.
    private static async Task<Report> VerifyDomainAsync(Invocation run, string path)
    {
        var domain = await DomainInput.ReadAsync(run, path);
        var master = domain.Keys.Current;
        if (master.Kind == MasterKeyKind.Aes256)
        {
            var sent = RandomNumberGenerator.GetBytes(Aes256Gcm.KeyLength);
            using var probe = SecretBytes.Take(sent.ToArray());
            var header = await run.Domains.WrapAsync(domain, FileHeader.NewStreamPart(), probe, run.Cancellation).OrEnd();
            if (header.MasterVersion != master.Version)
                throw CommandEndedException.Refused(
                    new Refusal(
                        RefusalCode.StateConflict,
                        $"{path} lacks master key {header.MasterVersion}, which new data are under: make a new backup with 'vaultgrid key backup'"
                    )
                );

            // Anybody can answer with bytes that look like a wrapped key. Only an HSM can give the probe back.
            using var back = await run.Domains.UnwrapAsync(domain, header, run.Cancellation).OrEnd();
            var returned = new byte[back.Length];
            back.CopyTo(returned);
            if (!CryptographicOperations.FixedTimeEquals(sent, returned))
                throw CommandEndedException.Refused(
                    new Refusal(RefusalCode.InputMalformed, $"the key in {path} did not give back what it was given to encrypt")
                );
        }
        else
        {
            byte[] challenge = [.. "VaultGrid/v1/backup-test\0"u8, .. RandomNumberGenerator.GetBytes(Hash256.Length)];
            var answer = await run.Domains.SignAsync(domain, 0, DomainInput.Digest(master.Kind, challenge), run.Cancellation).OrEnd();
            if (SignatureVerifier.Verify(master, challenge, answer.Result ?? default).Refusal is not null)
                throw CommandEndedException.Refused(
                    new Refusal(RefusalCode.InputMalformed, $"the test signature is not one of the key in {path}")
                );
        }

        var json = new JsonObject
        {
            ["verified"] = true,
            ["domain"] = domain.Keys.Id.ToString(),
            ["node"] = run.Domains.LastNode?.ToString(),
        };
        return new Report(json).Line($"verified: node {run.Domains.LastNode} opened this document of Domain {domain.Keys.Id}");
    }

    private static async Task<Report> VerifyAsync(Invocation run, BackupBox box, IReadOnlyList<OpenedPiece> pieces, string held)
    {
        var (backup, node, document) = (box.Hash, box.Node, new RestoreDocument(box.Statement, pieces).ToBytes());
        var said = await run
            .Sites.AtSiteOfAsync(node.Cluster, () => run.Grid.VerifyBackupAsync(node, new(document), run.Cancellation))
            .OrEnd();
        await NodeSignature.CheckAsync(run, said, node, "the proof");
        var proof = BackupProof.Parse(said.Statement.Span).OrEnd("the proof");
        if (proof.Document != Hash256.Sha256(document))
            throw CommandEndedException.Refused(
                new Refusal(RefusalCode.SessionMismatch, "the proof is of another backup, or of other pieces")
            );

        var json = new JsonObject
        {
            ["verified"] = true,
            ["key"] = proof.Key.ToString(),
            ["backup"] = backup.ToString(),
            ["node"] = node.ToString(),
            ["time"] = UtcTime.Format(proof.Time),
            ["pieces"] = new JsonArray([.. pieces.Select(piece => (JsonNode)(int)piece.Number)]),
        };
        return new Report(json)
            .Line($"verified: pieces {string.Join(", ", pieces.Select(piece => piece.Number))} give {held} {proof.Key}")
            .Field("backup", backup)
            .Field("opened by", $"node {node} at {UtcTime.Format(proof.Time)}, which kept nothing");
    }
}
