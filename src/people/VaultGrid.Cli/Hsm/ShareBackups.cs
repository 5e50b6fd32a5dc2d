using System.Text.Json.Nodes;
using VaultGrid.Cli.Backups;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Hsm;

/// <summary>Fetches the holders' backups of their shares: each opens with a quorum of the administrators of the key's policy.</summary>
internal static class ShareBackups
{
    public static async Task<Report> FetchAsync(
        Invocation run,
        SharedKeyStatus key,
        BackupRecipientOptions options,
        string folder,
        bool isAtAllSites
    )
    {
        if (OutputFiles.IsStream(folder))
            throw CommandEndedException.Usage("backups are several files: give --out the name of a folder");
        var policy = KeyPolicy.Parse(key.PolicyDocument.Span).OrEnd("the key's policy");
        var recipients = options.Read(run, policy);
        var home = await AskAsync();
        var evidence = ToldKey.EvidenceOf(await run.Grid.SharedKeys.GetEvidenceAsync(key.Key, run.Cancellation).OrEnd());

        var shares = new List<KeptShare>();
        shares.AddRange(await CheckedAsync(home.Backups));
        foreach (var site in Enumerable.Range(0, GridSites.Of(run.Grid).Standings.Count).Skip(1).Where(_ => isAtAllSites))
            shares.AddRange((await AtOtherSiteAsync(site)).ExceptBy(shares.Select(share => share.Number), share => share.Number).ToList());

        if (SharedBackup.Among(shares) is [_, _, ..])
            throw Behind($"the holders of '{key.KeyId}' gave shares of different versions");
        if (isAtAllSites && shares.Count <= key.Faulty)
            throw Behind($"a restore of '{key.KeyId}' takes {key.Faulty + 1} shares, and the sites gave {shares.Count}");

        // A second run adds the shares of the sites that were away.
        var superseded = Write(folder, isAtAllSites ? shares.FindAll(share => !IsKept(share)) : shares);
        shares = shares.ConvertAll(share => share with { File = FileAt(share.Path)! });
        return HsmText.Blamed(Describe(key, policy, folder, shares, superseded), home.Blamed);

        Task<KeyBackup> AskAsync() => run.Grid.SharedKeys.BackupAsync(key.Key, recipients.Order, run.Cancellation).OrEnd();

        // A site that is down, behind or lying must not keep the others' shares out of the safe.
        async Task<List<KeptShare>> AtOtherSiteAsync(int site)
        {
            try
            {
                var theirs = await GridSites.Of(run.Grid).AtAsync(site, async () => await CheckedAsync((await AskAsync()).Backups));
                return SharedBackup.Among([.. shares, .. theirs]) is [_, _, ..]
                    ? throw Behind("its shares are of another version")
                    : theirs;
            }
            catch (CommandEndedException ended)
            {
                run.Screen.Progress($"warning: the site {FiledRequests.AddressOf(run, site)} gave no share: {ended.Message}");
                return [];
            }
        }

        async Task<List<KeptShare>> CheckedAsync(IEnumerable<DeviceStatement> statements)
        {
            var kept = new List<KeptShare>();
            foreach (var statement in statements)
            {
                var share = ShareBackup.Parse(statement.Statement.Span).OrEnd("a backup");
                await NodeSignature.CheckAsync(run, statement, share.Node, "a backup");
                recipients.Check(share.Pieces);
                if (share.Certified.Version.Key != key.Key || (recipients.Request is { } request && request.Key != key.Key))
                    throw CommandEndedException.Refused(new Refusal(RefusalCode.InputMalformed, "a backup that came is of another key"));
                if (share.Policy is { } bound && bound != policy.Hash())
                    throw Behind($"node {share.Node} has another policy of '{key.KeyId}' than the one in force");
                var signed = new SignedStatement(statement.Statement, statement.Certificate, statement.Signature);
                var file = new ShareBackupFile(signed, share, share.Policy is null ? null : evidence);
                var path = Path.Combine(folder, $"{key.KeyId}-v{share.Certified.Version.Number}-share-{share.Share}.backup");
                kept.Add(new KeptShare(path, ShareBackupFile.Parse(file.ToBytes()).OrEnd("the backup that came")));
            }

            return kept;
        }
    }

    // A backup under an earlier policy has the same names, and is all there is until the new one is tested.
    private static List<string> Write(string folder, List<KeptShare> shares)
    {
        Directory.CreateDirectory(folder);
        var earlier = shares.Where(Supersedes).Select(share => share.Path).ToList();
        foreach (var share in shares.Where(share => !earlier.Contains(share.Path)))
            _ = OutputFiles.Check(share.Path);

        var aside = new List<string>();
        foreach (var path in earlier)
        {
            aside.Add(Enumerable.Range(1, int.MaxValue - 1).Select(number => $"{path}.old{number}").First(name => !Path.Exists(name)));
            File.Move(path, aside[^1]);
        }

        var files = new OutputFiles();
        shares.ForEach(share => files.Add(share.Path, share.File.ToBytes()));
        files.Write();
        return aside;
    }

    private static ShareBackupFile? FileAt(string path) =>
        File.Exists(path) && ShareBackupFile.Parse(InputFile.Bytes(path, SigningSubject.Document.Limit)).Is(out var file, out _)
            ? file
            : null;

    private static bool IsKept(KeptShare share) =>
        (FileAt(share.Path)?.Backup, share.File.Backup) is ({ } there, var now)
        && (there.Certified.Version.Hash(), there.Share, there.Policy) == (now.Certified.Version.Hash(), now.Share, now.Policy)
        && there.Pieces.Select(piece => piece.Admin).SequenceEqual(now.Pieces.Select(piece => piece.Admin));

    private static bool Supersedes(KeptShare share) =>
        FileAt(share.Path) is { } there
        && there.Backup.Certified.Version.Key == share.File.Backup.Certified.Version.Key
        && there.Backup.Policy != share.File.Backup.Policy;

    private static Report Describe(SharedKeyStatus key, KeyPolicy policy, string folder, List<KeptShare> shares, List<string> superseded)
    {
        var written = shares.Select(share =>
            (JsonNode)
                new JsonObject
                {
                    ["node"] = share.File.Backup.Node.ToString(),
                    ["share"] = share.Number,
                    ["hash"] = share.File.Backup.Hash().ToString(),
                    ["file"] = share.Path,
                }
        );
        var report = new Report(new JsonObject { ["backups"] = new JsonArray([.. written]) })
            .Line($"wrote {shares.Count} backups of version {key.Version} into {folder}: any {key.Faulty + 1} of them hold '{key.KeyId}'")
            .Line($"{policy.Quorum} of today's {policy.Admins.Length} administrators open them for ever; only moving the funds ends that")
            .Line("test them with 'vaultgrid key open' and 'vaultgrid key backup verify'; repeat this for other admins, quorum or holders");
        if (shares.Count < key.Holders.Count)
            report.Line($"these are {shares.Count} of the key's {key.Holders.Count} shares; a site backs up only those of its own nodes");
        if (shares.Count <= key.Faulty)
            report.Line("warning: they are too few to restore the key; across sites, give every site's address and --all-sites");
        if (shares.Exists(share => share.File.Evidence is null))
            report.Line(
                "warning: some enclaves are of an earlier release, and their backups are not enough alone: repeat this after the upgrade"
            );
        if (superseded.Count > 0)
            report.Line(
                $"the backup under an earlier policy is now {string.Join(", ", superseded)}: destroy it once the new one is tested"
            );
        return report;
    }

    private static CommandEndedException Behind(string what) =>
        new(ExitCode.Refused, RefusalCode.StateConflict.Name(), what, "the grid brings them up to date by itself: try again in a minute");
}
