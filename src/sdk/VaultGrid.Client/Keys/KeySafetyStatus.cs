namespace VaultGrid.Client;

/// <summary>How many holders a key can lose, and whether a backup would bring it back. It is only the grid's word.</summary>
public sealed record KeySafetyStatus
{
    /// <summary>The hash of its creation record.</summary>
    public required Hash256 Key { get; init; }

    /// <summary>Its name. Left out for a missing key that the grid knows only from the backup of a share.</summary>
    public KeyId? KeyId { get; init; }

    /// <summary>How commands name it, such as <c>1/treasury</c>, or <c>funds</c> for a shared key; its hash where it has no name.</summary>
    public required string Name { get; init; }

    /// <summary><c>copied</c>, <c>dealt</c> or <c>shared</c>.</summary>
    public required string Custody { get; init; }

    /// <summary>The clusters that should hold it, ascending. Of a dealt key, only this grid's.</summary>
    public required IReadOnlyList<ClusterId> Clusters { get; init; }

    /// <summary>One of <see cref="KeySafetyStates"/>.</summary>
    public required string State { get; init; }

    /// <summary>How many more holders it can lose, whichever they are, and still be used. 0 for a missing key.</summary>
    public required int Spare { get; init; }

    /// <summary>The nodes that count: they answer, have a valid certificate, and have the key or their current share.</summary>
    public required IReadOnlyList<NodeId> Holders { get; init; }

    /// <summary>The nodes that should count, and don't.</summary>
    public required IReadOnlyList<NodeId> Lacking { get; init; }

    /// <summary>What it can lose and who is lacking, in one line for people.</summary>
    public required string HoldersSummary { get; init; }

    /// <summary>What to do about the holders. Left out where none is lacking, and one can be spared.</summary>
    public string? HoldersRemedy { get; init; }

    /// <summary>One of <see cref="BackupStates"/>.</summary>
    public required string Backup { get; init; }

    /// <summary>The state of its backup, in one line for people.</summary>
    public required string BackupSummary { get; init; }

    /// <summary>What to do about the backup. Left out where it is tested.</summary>
    public string? BackupRemedy { get; init; }

    /// <summary>Its freezes in force. Left out where there are none.</summary>
    public IReadOnlyList<FreezeStatus>? Freezes { get; init; }
}

/// <summary>The values of <see cref="KeySafetyStatus.State"/>.</summary>
public static class KeySafetyStates
{
    /// <summary>It can lose a holder, and its backup is <see cref="BackupStates.Tested"/>.</summary>
    public const string Safe = "safe";

    /// <summary>It can be used, but can lose no holder, or has no such backup.</summary>
    public const string AtRisk = "at-risk";

    /// <summary>Too few usable nodes hold it.</summary>
    public const string Missing = "missing";
}

/// <summary>The values of <see cref="KeySafetyStatus.Backup"/>.</summary>
public static class BackupStates
{
    /// <summary>
    /// A backup for the policy in force was tested within the year: each cluster's file, or f + 1 shares of any one version. A site with
    /// fewer holders answers for its own.
    /// </summary>
    public const string Tested = "tested";

    /// <summary>That test is more than a year old.</summary>
    public const string Overdue = "overdue";

    /// <summary>There is a backup, but too little of it was tested.</summary>
    public const string Untested = "untested";

    /// <summary>No backup is bound to the policy in force.</summary>
    public const string Outdated = "outdated";

    /// <summary>The grid knows of no backup.</summary>
    public const string None = "none";
}

/// <summary>Which keys' safety is wanted.</summary>
public sealed record KeySafetyQuery : PageQuery
{
    /// <summary>Only keys of this name.</summary>
    public KeyId? Name { get; init; }

    /// <summary>True takes the grid's last regular look, which suits polling. Otherwise the first page has the nodes asked now.</summary>
    public bool Cached { get; init; }
}
