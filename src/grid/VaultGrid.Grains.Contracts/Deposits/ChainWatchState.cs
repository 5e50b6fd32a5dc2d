using System.Text.Json.Serialization;

namespace VaultGrid.Grains;

/// <summary>How far a chain's watcher has come, as it is stored.</summary>
[GenerateSerializer, Immutable, Alias("vg.deposits.watch.v1")]
public sealed record ChainWatchState
{
    /// <summary>The chain's id.</summary>
    [Id(0)]
    public required string Chain { get; init; }

    /// <summary>Counts its commits. One is stored only by who knows the one before.</summary>
    [Id(1)]
    public long Version { get; init; }

    /// <summary>The newest block whose movements are recorded.</summary>
    [Id(2)]
    public required ChainBlock Tip { get; init; }

    /// <summary>The newest of those blocks that is final.</summary>
    [Id(3)]
    public required ulong Final { get; init; }

    /// <summary>The last <see cref="Movement.Sequence"/> that was given out.</summary>
    [Id(4)]
    public long Sequence { get; init; }

    /// <summary>Set when the chain has lost a final block. Nothing is recorded until an operator resumes.</summary>
    [Id(5)]
    public string? Alarm { get; init; }

    /// <summary>The rescan that is under way.</summary>
    [Id(6)]
    public Rescan? Rescan { get; init; }

    /// <summary>The first and last block that were read without traces.</summary>
    [Id(7)]
    public BlockRange? Untraced { get; init; }

    /// <summary>The tokens whose deposits are held; null where there are none.</summary>
    [Id(8), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableList<TokenHold>? Holds { get; init; }
}

/// <summary>An account's deposits of a token wait, because its decimals differ from its contract's or can't be read.</summary>
/// <param name="Account">The account.</param>
/// <param name="Token">The token as it was declared.</param>
/// <param name="Detail">The cause and the way out, in words.</param>
[GenerateSerializer, Immutable, Alias("vg.deposits.hold.v1")]
public sealed record TokenHold([property: Id(0)] string Account, [property: Id(1)] AssetUnit Token, [property: Id(2)] string Detail);

/// <summary>Blocks that are read again, up to the watcher's tip.</summary>
/// <param name="Account">The account that asked. Only its addresses count in blocks from before they were watched.</param>
/// <param name="FirstBlock">The block from which that account is watched.</param>
/// <param name="Next">The next block to read.</param>
[GenerateSerializer, Immutable, Alias("vg.deposits.rescan.v1")]
public sealed record Rescan([property: Id(0)] string Account, [property: Id(1)] ulong FirstBlock, [property: Id(2)] ulong Next);

/// <summary>Heights of blocks, both included.</summary>
[GenerateSerializer, Immutable, Alias("vg.deposits.range.v1")]
public sealed record BlockRange([property: Id(0)] ulong From, [property: Id(1)] ulong Through);

/// <summary>What a chain's watcher says of itself.</summary>
[GenerateSerializer, Immutable, Alias("vg.deposits.report.v1")]
public sealed record WatchReport
{
    /// <summary>The chain's id.</summary>
    [Id(0)]
    public required string Chain { get; init; }

    /// <summary>Null until an account of the chain is watched.</summary>
    [Id(1)]
    public ChainWatchState? State { get; init; }

    /// <summary>The height of the nodes' newest block at its last look.</summary>
    [Id(2)]
    public ulong? Head { get; init; }

    /// <summary>When it last had read and settled all that the nodes have, or else when it started.</summary>
    [Id(3)]
    public DateTimeOffset CaughtUp { get; init; }

    /// <summary>What held it up at its last look.</summary>
    [Id(4)]
    public string? Problem { get; init; }

    /// <summary>The block from which the account in question is watched; null where it isn't.</summary>
    [Id(5)]
    public ulong? FirstBlock { get; init; }

    /// <summary>True where the chain's settings ask for traces.</summary>
    [Id(6)]
    public bool WantsTraces { get; init; }

    /// <summary>True where the account in question only claims its address.</summary>
    [Id(7)]
    public bool IsOnlyClaimed { get; init; }
}
