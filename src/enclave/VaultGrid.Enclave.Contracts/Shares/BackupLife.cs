namespace VaultGrid.Enclave.Contracts;

/// <summary>Where the backup of a shared key may be tested, how much of it has to be, and when it is outdated.</summary>
public static class BackupLife
{
    /// <summary>How many shares have to pass their tests: f holders may lie, and a restore takes f + 1 sound files.</summary>
    public static int SharesToTest(int faulty) => (2 * faulty) + 1;

    /// <summary>True where some share of a backup can't be tested any more. The backup still restores.</summary>
    public static bool IsOutdated(KeyVersion backedUp, KeyVersion inForce)
    {
        ArgumentNullException.ThrowIfNull(backedUp);
        ArgumentNullException.ThrowIfNull(inForce);
        return IsOutdated(backedUp.Holders, backedUp.Faulty, inForce.Holders, inForce.Faulty);
    }

    /// <summary>The same by the holders and the f of both versions.</summary>
    /// <remarks>Under a higher f, the holders that may be malicious are enough to put the old shares together.</remarks>
    public static bool IsOutdated(IEnumerable<KeyHolder> holdersThen, int faultyThen, IEnumerable<KeyHolder> holders, int faulty) =>
        faulty > faultyThen || holdersThen.Except(holders).Any();

    /// <summary>
    /// Checks who opens a share, other than to restore the key. A share of the version in force opens in its node, and an earlier one only
    /// in the device that had it, while that is a holder; <c>state.conflict</c>.
    /// </summary>
    public static Outcome<Done> CheckOpener(ShareBackup backup, KeyHolder opener, KeyVersion inForce)
    {
        ArgumentNullException.ThrowIfNull(backup);
        ArgumentNullException.ThrowIfNull(opener);
        ArgumentNullException.ThrowIfNull(inForce);
        var version = backup.Certified.Version;
        var owner = version.Holders.ElementAtOrDefault(backup.Share - 1);
        if (owner?.Node != opener.Node)
            return new Refusal(RefusalCode.StateConflict, $"share {backup.Share} isn't that of node {opener.Node}, and isn't tested there");
        if (version.Hash() == inForce.Hash())
            return default(Done);
        if (owner == opener && !IsOutdated([owner], version.Faulty, inForce.Holders, inForce.Faulty))
            return default(Done);

        var why = inForce.Faulty > version.Faulty ? "the key's f was raised" : $"the enclave that had share {backup.Share} is no holder";
        return new Refusal(RefusalCode.StateConflict, $"the backup is outdated, since {why}: make a new one with 'vaultgrid key backup'");
    }
}
