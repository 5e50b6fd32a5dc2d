using VaultGrid.Client.Secrets;
using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Cli.Backups;

/// <summary>
/// Says for whom an administrator may open the files of shares. It goes by what the holders sign, since a node that was removed needn't
/// refuse what it is given.
/// </summary>
internal sealed class PresentHolders(SharedBackup backup, Outcome<KeyVersion> inForce)
{
    public bool IsBackupOutdated => inForce.Is(out var version, out _) && BackupLife.IsOutdated(backup.Version, version);

    public static async Task<PresentHolders> AskAsync(Invocation run, SharedBackup backup) =>
        new(backup, (await VerifiedAsync(run, backup.Version.Key)).Then<KeyVersion>(key => key.Certified.Version));

    public static async Task<Outcome<VerifiedKey>> VerifiedAsync(Invocation run, Hash256 key)
    {
        var told = await run.Grid.SharedKeys.GetEvidenceAsync(key, run.Cancellation);
        return told.Then(evidence => VerifiedKey.Verify(key, evidence, run.GridAuthorities.Current, run.Now));
    }

    /// <summary>Why a share isn't opened for the device that its node has now; null if it is.</summary>
    public Refusal? Objection(BackupBox box, Hash256 device)
    {
        var opener = new KeyHolder(box.Node, device);
        if (inForce.Is(out var version, out var unknown))
            return BackupLife.CheckOpener(backup.Shares.First(share => share.Path == box.Path).File.Backup, opener, version).Refusal;

        // One share is put back into a new device just when too few holders are left to sign anything.
        if (backup.Shares.Count == 1 && !backup.Version.Holders.Contains(opener))
            return null;
        return unknown with { Detail = $"a backup is tested in the key's present holders, and those aren't known: {unknown.Detail}" };
    }
}
