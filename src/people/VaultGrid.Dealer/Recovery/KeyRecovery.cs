namespace VaultGrid.Dealing;

/// <summary>Puts a key together from its backups, with no grid and no CA (docs/operate/recovery.md).</summary>
public static class KeyRecovery
{
    /// <summary>Finds what can be known to be missing before anybody brings a key: <c>input.malformed</c> for too few shares.</summary>
    public static Outcome<Done> CheckComplete(BackupSet set)
    {
        ArgumentNullException.ThrowIfNull(set);
        return set.Kinds[0].IsShared() ? SharedRecovery.CheckComplete(set) : default(Done);
    }

    /// <summary>Opens the backups, and checks the key against its public key. Files that fail are passed over.</summary>
    /// <param name="set">The backups.</param>
    /// <param name="pieces">The administrators' pieces of them.</param>
    /// <param name="warn">Told of each file that is passed over.</param>
    /// <returns>The key; <c>approval.quorum</c> for too few administrators; <c>input.malformed</c> for too few good files.</returns>
    public static Outcome<WholeKey> Recover(BackupSet set, OpenedPieces pieces, Action<string> warn)
    {
        ArgumentNullException.ThrowIfNull(set);
        var boxes = new BackupBoxes(pieces, warn);
        return set.Kinds[0].Custody() switch
        {
            KeyCustody.Shared => SharedRecovery.Recover(set, boxes),
            KeyCustody.Dealt => DealtRecovery.Recover(set, boxes),
            _ => RecoverCopied(set, boxes),
        };
    }

    private static Outcome<WholeKey> RecoverCopied(BackupSet set, BackupBoxes boxes)
    {
        foreach (var root in boxes.Open(set.Backups, (_, seed) => ExtendedPrivateKey.FromSeed(seed).Then(root => RootKey.Of(root, set))))
            return root;
        return boxes.Failure("no backup of the key opens");
    }
}
