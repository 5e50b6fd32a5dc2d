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

    /// <summary>The newest block that it has come to. All through it is recorded, except <see cref="Unread"/>.</summary>
    [Id(2)]
    public required ChainBlock Tip { get; init; }

    /// <summary>The newest of those blocks that is final.</summary>
    [Id(3)]
    public required ulong Final { get; init; }

    /// <summary>The last <see cref="Movement.Sequence"/>. It follows the clock, so it goes on growing after a restore.</summary>
    [Id(4)]
    public long Sequence { get; init; }

    /// <summary>Set when the chain has lost a final block. Nothing is recorded until an operator resumes.</summary>
    [Id(5)]
    public string? Alarm { get; init; }

    /// <summary>Only as 0.3.0 stored it; <see cref="Upgraded"/> makes it one of the <see cref="Rescans"/>.</summary>
    [Id(6)]
    public Rescan? Rescan { get; init; }

    /// <summary>Only as 0.3.0 stored it; <see cref="Upgraded"/> puts these blocks on the list of <see cref="Unread"/> ones.</summary>
    [Id(7)]
    public BlockRange? Untraced { get; init; }

    /// <summary>The tokens whose deposits are held; null where there are none.</summary>
    [Id(8), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableList<TokenHold>? Holds { get; init; }

    /// <summary>What is still to be read up to the tip, in order of blocks.</summary>
    [Id(9)]
    public ImmutableList<UnreadBlocks> Unread
    {
        get => field ?? [];
        init;
    }

    /// <summary>The rescans that are under way, one for an account at most.</summary>
    [Id(10)]
    public ImmutableList<Rescan> Rescans
    {
        get => field ?? [];
        init;
    }

    /// <summary>How often a balance has contradicted what a block was read to pay.</summary>
    [Id(11)]
    public long Differences { get; init; }

    /// <summary>The newest block below all that are awaited. Through it, every deposit is at least seen.</summary>
    public ulong ReadThrough() => Unread.Find(blocks => blocks.IsAwaited()) is { } first ? first.From - 1 : Tip.Number;

    /// <summary>The newest of those that is final.</summary>
    public ulong FinalThrough() => Math.Min(Final, ReadThrough());

    /// <summary>An account's rescan, if one is under way.</summary>
    public Rescan? RescanOf(string account) => Rescans.Find(rescan => rescan.Account == account);

    /// <summary>The same in today's form.</summary>
    public ChainWatchState Upgraded() =>
        this with
        {
            Rescan = null,
            Rescans = Rescan is null ? Rescans : [Rescan],
            Untraced = null,
            Unread = Untraced is var (from, through)
                ? [new UnreadBlocks(from, through, UnreadCause.Traces, "they were read without traces") { IsOverdue = true }]
                : Unread,
        };
}

/// <summary>An account's deposits of a token wait, because its decimals differ from its contract's or can't be read.</summary>
/// <param name="Account">The account.</param>
/// <param name="Token">The token as it was declared.</param>
/// <param name="Detail">The cause and the way out, in words.</param>
[GenerateSerializer, Immutable, Alias("vg.deposits.hold.v1")]
public sealed record TokenHold([property: Id(0)] string Account, [property: Id(1)] AssetUnit Token, [property: Id(2)] string Detail);

/// <summary>Blocks that are read again.</summary>
/// <param name="Account">The account that asked. Only its addresses count in blocks from before they were watched.</param>
/// <param name="FirstBlock">The block from which that account is watched.</param>
/// <param name="Next">The next block to read.</param>
[GenerateSerializer, Immutable, Alias("vg.deposits.rescan.v1")]
public sealed record Rescan([property: Id(0)] string Account, [property: Id(1)] ulong FirstBlock, [property: Id(2)] ulong Next)
{
    /// <summary>The last block to read; null for the watcher's tip, however far that moves.</summary>
    [Id(3)]
    public ulong? Through { get; init; }

    /// <summary>The first block that must be read for addresses which a ledger has restored; null for none.</summary>
    [Id(4), Droppable]
    public ulong? OwedFrom { get; init; }

    /// <summary>The last block to read, as far as the watcher has come.</summary>
    public ulong EndAt(ChainBlock tip) => Math.Min(Through ?? tip.Number, tip.Number);
}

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

    /// <summary>What is wrong with the chain's settings, though the watcher goes on.</summary>
    [Id(8)]
    public string? Warning { get; init; }

    /// <summary>What screening keeps from the sweeps of the account that was asked about.</summary>
    [Id(9)]
    public ImmutableList<HeldSum>? LeftOut { get; init; }

    /// <summary>When the newest block was made that it has read since it started.</summary>
    [Id(10)]
    public DateTimeOffset? TipTime { get; init; }
}
