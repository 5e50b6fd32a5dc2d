namespace VaultGrid.Grains;

/// <summary>How an account treats strangers.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.chain-rule.v1")]
public sealed record ChainRule
{
    /// <summary>True where strangers are expected, and hold nothing back.</summary>
    [Id(0)]
    public bool UsedElsewhere { get; init; }

    /// <summary>How many nonces its address had used when it was opened, or else when the nodes first told that.</summary>
    [Id(1)]
    public ulong? OpenedAt { get; init; }

    /// <summary>True where notes of its key may be lost, so that strangers from before its opening count like later ones.</summary>
    [Id(2)]
    public bool IsDoubted { get; init; }
}

/// <summary>How far an account's chain was searched for strangers.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.stranger-search.v1")]
public sealed record StrangerSearch
{
    /// <summary>The nonces of final payments, of strangers that were read, and those that a person has explained.</summary>
    [Id(0)]
    public ImmutableArray<NonceRun> Examined { get; init; } = [];

    /// <summary>The used nonces whose transactions the nodes did not give.</summary>
    [Id(1)]
    public ImmutableArray<NonceRun> Unread { get; init; } = [];

    /// <summary>Without nonces, the hash of a final block up to which all strangers were read.</summary>
    [Id(2)]
    public string? Block { get; init; }

    /// <summary>How often strangers were stored. While it is 0, no order needs a query.</summary>
    [Id(3)]
    public long Writes { get; init; }

    /// <summary>Set while orders wait because of strangers.</summary>
    [Id(4)]
    public string? Alarm { get; init; }
}
