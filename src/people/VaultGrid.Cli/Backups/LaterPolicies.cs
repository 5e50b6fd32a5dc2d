using VaultGrid.Cli.Files;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;

namespace VaultGrid.Cli.Backups;

/// <summary>
/// The file beside a shared key's backup with the changes of policy since (docs/reference/formats.md). It holds no secret, and counts only
/// by the approvals in it, which lead on from the policy that the shares are bound to.
/// </summary>
internal static class LaterPolicies
{
    private const string Extension = ".policies";
    private const int MaxBytes = 4 * PolicyHistory.HandoverBytes;

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/later-policies\0"u8;

    public static string PathOf(SharedBackup backup) => PathBeside(backup.Shares[0], backup);

    /// <summary>Leaves out those that a pattern has matched beside the shares. One from elsewhere stays, and is complained of.</summary>
    public static string[] LeaveOut(string[] paths)
    {
        var folders = paths.Where(path => Path.GetExtension(path) != Extension).Select(Path.GetDirectoryName).ToHashSet();
        return Array.FindAll(paths, path => Path.GetExtension(path) != Extension || !folders.Contains(Path.GetDirectoryName(path)));
    }

    /// <summary>The backup's evidence with the newest changes that lie beside any of its files.</summary>
    public static KeyEvidence Read(SharedBackup backup) =>
        backup
            .Shares.Select(share => PathBeside(share, backup))
            .Distinct()
            .Where(File.Exists)
            .Select(path => Read(path, backup.Evidence!))
            .MaxBy(NumberOf)
        ?? backup.Evidence!;

    /// <summary>Writes the changes down. False where the backup, or the file, has their last policy already.</summary>
    public static bool Write(SharedBackup backup, KeyEvidence told)
    {
        var kept = Read(backup);
        if (kept.PolicyHash == told.PolicyHash)
            return false;
        if (NumberOf(told) <= NumberOf(kept) || Extend(backup.Evidence!, told.Changes) is null)
            throw CommandEndedException.Unverified(
                $"the grid's policy {NumberOf(told)} of '{backup.Policy!.KeyId}' doesn't follow the backup's, number {NumberOf(kept)}"
            );
        DurableFile.Write(PathOf(backup), new WireWriter().Fixed(Tag).List(told.Changes, ApprovedRecord.Write).Written);
        return true;
    }

    // Passing over a damaged one would bring an older policy back unasked.
    private static KeyEvidence Read(string path, KeyEvidence backedUp)
    {
        var reader = new WireReader(InputFile.Bytes(path, MaxBytes));
        reader.Tag(Tag);
        var changes = reader.List(EnclaveLimits.Records, ApprovedRecord.Read);
        return reader.End("the later policies", out _) && Extend(backedUp, changes) is { } all
            ? all
            : throw CommandEndedException.Usage(
                $"{path} is damaged, or its policies don't follow the backup's",
                "take another copy; or remove it, and have 'vaultgrid key backup update' write it anew if the grid still has the key"
            );
    }

    // A record that can't be read has no number, and would be left out in silence.
    private static KeyEvidence? Extend(KeyEvidence backedUp, IReadOnlyList<ApprovedRecord> changes)
    {
        var certificates = new CertificateCache();
        var told = backedUp with { Changes = changes };
        var all = backedUp.WithLater(changes);
        return told.Fits(told.Key, told.PolicyHash, certificates) && PolicyLine.LeadsOn(all, backedUp.PolicyHash, certificates)
            ? all
            : null;
    }

    private static ulong NumberOf(KeyEvidence evidence) => KeyPolicy.Parse(evidence.Policy.Span).OrEnd("the key's policy").Number;

    private static string PathBeside(KeptShare share, SharedBackup backup) =>
        Path.Combine(Path.GetDirectoryName(share.Path)!, $"{backup.Policy!.KeyId}-{backup.Version.Key.ToString()[2..10]}{Extension}");
}
