namespace VaultGrid.Grains;

/// <summary>How safe a key is: how many holders it can lose, and whether a backup would bring it back.</summary>
[GenerateSerializer, Immutable, Alias("vg.safety.key.v1")]
public sealed record KeySafety
{
    /// <summary>The state of a key that can lose a holder, and has a tested backup.</summary>
    public const string Safe = "safe";

    /// <summary>The state of a key that works, and lacks one of the two.</summary>
    public const string AtRisk = "at-risk";

    /// <summary>The state of a key that too few usable holders have.</summary>
    public const string Missing = "missing";

    /// <summary>The backup state of a key whose backup for the policy in force was tested within a year.</summary>
    public const string Tested = "tested";

    /// <summary>The backup state where that test is older.</summary>
    public const string Overdue = "overdue";

    /// <summary>The backup state where too little of a backup for the policy in force was tested.</summary>
    public const string Untested = "untested";

    /// <summary>The backup state where no backup is bound to the policy in force.</summary>
    public const string Outdated = "outdated";

    /// <summary>The backup state where the grid knows of no backup.</summary>
    public const string None = "none";

    /// <summary>The hash of its birth record.</summary>
    [Id(0)]
    public required Hash256 Key { get; init; }

    /// <summary>Its name; null where only a share's backup tells of it.</summary>
    [Id(1)]
    public required KeyId? KeyId { get; init; }

    /// <summary>How people and commands name it.</summary>
    [Id(2)]
    public required string Name { get; init; }

    /// <summary>Its custody by name.</summary>
    [Id(3)]
    public required string Custody { get; init; }

    /// <summary>The clusters that should hold it, ascending.</summary>
    [Id(4)]
    public required ImmutableArray<ClusterId> Clusters { get; init; }

    /// <summary><see cref="Safe"/>, <see cref="AtRisk"/> or <see cref="Missing"/>.</summary>
    [Id(5)]
    public required string State { get; init; }

    /// <summary>How many more holders it can lose, whichever they are.</summary>
    [Id(6)]
    public required int Spare { get; init; }

    /// <summary>The holders that count.</summary>
    [Id(7)]
    public required ImmutableArray<NodeId> Holders { get; init; }

    /// <summary>The nodes that should count, and don't.</summary>
    [Id(8)]
    public required ImmutableArray<NodeId> Lacking { get; init; }

    /// <summary>The holders in words.</summary>
    [Id(9)]
    public required string HoldersSummary { get; init; }

    /// <summary>What to do about them; null where all is well.</summary>
    [Id(10)]
    public required string? HoldersRemedy { get; init; }

    /// <summary><see cref="Tested"/> and so on.</summary>
    [Id(11)]
    public required string Backup { get; init; }

    /// <summary>The backup in words.</summary>
    [Id(12)]
    public required string BackupSummary { get; init; }

    /// <summary>What to do about it; null where all is well.</summary>
    [Id(13)]
    public required string? BackupRemedy { get; init; }

    /// <summary>Its freezes in force; null where there are none.</summary>
    [Id(20)]
    public FreezeReports? Freezes { get; init; }
}

/// <summary>The safety of all keys.</summary>
/// <param name="Keys">In order of name.</param>
[GenerateSerializer, Immutable, Alias("vg.safety.all.v1")]
public sealed record KeySafetyReport([property: Id(0)] ImmutableArray<KeySafety> Keys);
