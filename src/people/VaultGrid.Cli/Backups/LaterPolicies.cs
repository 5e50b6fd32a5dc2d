using VaultGrid.Cli.Files;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;
using VaultGrid.Model.Wire;

namespace VaultGrid.Cli.Backups;

/// <summary>
/// The file beside a shared key's backup with the changes of policy since (docs/reference/formats.md). It holds no secret, and counts only
/// by the approvals in it, which lead on from the policy that the shares are bound to, or from the one that its voucher names.
/// </summary>
internal static class LaterPolicies
{
    private const string Extension = ".policies";
    private const int MaxBytes = 4 * PolicyHistory.HandoverBytes;

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/later-policies\0"u8;

    private static ReadOnlySpan<byte> VouchedTag => "VaultGrid/v2/later-policies\0"u8;

    public static string PathOf(SharedBackup backup) => PathBeside(backup.Shares[0], backup);

    /// <summary>Leaves out those that a pattern has matched beside the shares. One from elsewhere stays, and is complained of.</summary>
    public static string[] LeaveOut(string[] paths)
    {
        var folders = paths.Where(path => Path.GetExtension(path) != Extension).Select(Path.GetDirectoryName).ToHashSet();
        return Array.FindAll(paths, path => Path.GetExtension(path) != Extension || !folders.Contains(Path.GetDirectoryName(path)));
    }

    /// <summary>
    /// The backup's evidence with the newest changes that lie beside any of its files. A file of version 1 may have a gap, and so prove
    /// nothing.
    /// </summary>
    public static VouchedEvidence Read(SharedBackup backup) =>
        backup
            .Shares.Select(share => PathBeside(share, backup))
            .Distinct()
            .Where(File.Exists)
            .Select(path => Read(path, backup.Evidence!))
            .MaxBy(kept => (NumberOf(kept.Evidence), IsProven(kept, backup)))
        ?? new(backup.Evidence!, null);

    /// <summary>Writes the changes down. False where the backup, or the file, proves their last policy already.</summary>
    public static bool Write(SharedBackup backup, KeyEvidence told, PolicyVoucher? voucher)
    {
        var kept = Read(backup);
        var isKept = kept.Evidence.PolicyHash == told.PolicyHash;
        if (isKept && IsProven(kept, backup))
            return false;

        var shown = $"the grid's policy {NumberOf(told)} of '{backup.Policy!.KeyId}'";
        if ((!isKept && NumberOf(told) <= NumberOf(kept.Evidence)) || Extend(backup.Evidence!, told.Changes) is not { } all)
            throw CommandEndedException.Unverified($"{shown} doesn't follow the backup's, number {NumberOf(kept.Evidence)}");
        var vouched = VouchedEvidence.Of(all, backup.Shares[0].File.Backup, voucher);
        if (!IsProven(vouched, backup))
            throw CommandEndedException.Unverified($"too few holders have vouched for {shown}, and changes are missing on the way there");

        var writer = new WireWriter().Fixed(vouched.Voucher is null ? Tag : VouchedTag).List(told.Changes, ApprovedRecord.Write);
        PolicyVoucher.WriteLast(writer, vouched.Voucher);
        DurableFile.Write(PathOf(backup), writer.Written);
        return true;
    }

    private static bool IsProven(VouchedEvidence later, SharedBackup backup) =>
        later.Evidence.PolicyHash == backup.Evidence!.PolicyHash
        || later.IsProvenFrom(backup.Shares[0].File.Backup, new CertificateCache());

    // Passing over a damaged one would bring an older policy back unasked.
    private static VouchedEvidence Read(string path, KeyEvidence backedUp)
    {
        var bytes = InputFile.Bytes(path, MaxBytes);
        var reader = new WireReader(bytes);
        var isVouched = bytes.StartsWith(VouchedTag);
        reader.Tag(isVouched ? VouchedTag : Tag);
        var changes = reader.List(EnclaveLimits.Records, ApprovedRecord.Read);
        var voucher = isVouched ? PolicyVoucher.Read(ref reader) : null;
        return reader.End("the later policies", out _) && voucher?.Counts(backedUp) is not false && Extend(backedUp, changes) is { } all
            ? new VouchedEvidence(all, voucher)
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
        return told.Fits(told.Key, told.PolicyHash, certificates) && PolicyLine.MayLeadOn(all, backedUp.PolicyHash, certificates)
            ? all
            : null;
    }

    private static ulong NumberOf(KeyEvidence evidence) => KeyPolicy.Parse(evidence.Policy.Span).OrEnd("the key's policy").Number;

    private static string PathBeside(KeptShare share, SharedBackup backup) =>
        Path.Combine(Path.GetDirectoryName(share.Path)!, $"{backup.Policy!.KeyId}-{backup.Version.Key.ToString()[2..10]}{Extension}");
}
