namespace VaultGrid.Grains;

/// <summary>What a database knows of an account's ledger. It lies in the account's row, so it goes back with the payments.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.ledger-state.v1")]
public sealed record LedgerState
{
    /// <summary>The highest term that anybody is known to have claimed.</summary>
    [Id(0)]
    public long Term { get; init; }

    /// <summary>The newest known note, firm or not.</summary>
    [Id(1)]
    public NotePlace Tip { get; init; } = NotePlace.Start;

    /// <summary>Up to here the notes are firm, and the database has all that they say.</summary>
    [Id(2)]
    public NotePlace Taken { get; init; } = NotePlace.Start;

    /// <summary>The rosters in force there: two in a hand-over.</summary>
    [Id(3)]
    public ImmutableArray<Roster> Rosters { get; init; } = [];

    /// <summary>The nodes' files, as far as they were read or written.</summary>
    [Id(4)]
    public ImmutableArray<HolderFile> Files { get; init; } = [];

    /// <summary>The ends of branches that a roster was started without. Their notes may have been acted on.</summary>
    [Id(5)]
    public ImmutableArray<NotePlace> Strays { get; init; } = [];

    /// <summary>True once the ledger has all that the account did before it had one.</summary>
    [Id(6)]
    public bool IsSeeded { get; init; }

    /// <summary>The last line that was taken from each cluster's journal of 0.4.0. The term is the cluster.</summary>
    [Id(7)]
    public ImmutableArray<NotePlace> Journals { get; init; } = [];

    /// <summary>True from when a holder shows unknown notes until they are taken in.</summary>
    [Id(8)]
    public bool IsBehind { get; init; }

    /// <summary>What has come back since the last repair.</summary>
    [Id(9)]
    public Refilled? Refilled { get; init; }

    /// <summary>The first block of addresses that have come back, until their rescan has begun.</summary>
    [Id(10)]
    public ulong? RescanFrom { get; init; }

    /// <summary>True from a move to another key until the account's addresses have their new paths.</summary>
    [Id(11)]
    public bool IsMoving { get; init; }

    /// <summary>The numbers of the payments whose ends in blocks, or the loss of those, are not noted yet.</summary>
    [Id(12)]
    public ImmutableArray<NonceRun> UnnotedEnds { get; init; } = [];

    /// <summary>How often a payment that has lost a final block was added to them.</summary>
    [Id(13)]
    public int Corrections { get; init; }

    /// <summary>The numbers of the payments that the wallet has had signed, and that no note up to <see cref="Taken"/> has.</summary>
    [Id(14)]
    public ImmutableArray<NonceRun> UnnotedSignatures { get; init; } = [];

    /// <summary>True where it was seeded before every node's journal of 0.4.0 was read to its end.</summary>
    [Id(15)]
    public bool AwaitsLines { get; init; }

    /// <summary>The keys that wallets have sealed its records with. This database uses the first. No holder may learn one.</summary>
    [Id(16)]
    public ImmutableArray<Hash256> SealKeys { get; init; } = [];

    /// <summary>The index at which the last checkpoint was to be appended. One at another index shows that this row went back.</summary>
    [Id(17), Droppable]
    public long? AnnouncedCheckpoint { get; init; }

    /// <summary>The account's event version before the changes that were stored while the ledger wasn't replayed; null for none.</summary>
    [Id(18), Droppable]
    public long? VersionBeforeReplay { get; init; }
}

/// <summary>Names a note.</summary>
/// <param name="Term">The term of its writer.</param>
/// <param name="Number">Its place in that writer's log, from 1.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.note-place.v1")]
public sealed record NotePlace([property: Id(0)] long Term, [property: Id(1)] long Number)
{
    /// <summary>Before the first note.</summary>
    public static NotePlace Start { get; } = new(0, 0);
}

/// <summary>The files of which a majority makes a note firm, in the order of their nodes.</summary>
[GenerateSerializer, Immutable, Alias("vg.wallet.roster.v1")]
public sealed record Roster([property: Id(0)] ImmutableArray<RosterSeat> Seats);

/// <summary>A file of a roster.</summary>
/// <param name="Node">Where it lies.</param>
/// <param name="Label">Tells it from that node's other files, earlier or later; 0 where the node has none yet.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.roster-seat.v1")]
public sealed record RosterSeat([property: Id(0)] NodeId Node, [property: Id(1)] long Label);

/// <summary>A node's file of a ledger, up to a position.</summary>
/// <param name="Node">The node.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.holder-file.v1")]
public sealed record HolderFile([property: Id(0)] NodeId Node)
{
    /// <summary>The records before the position.</summary>
    [Id(1)]
    public ulong Count { get; init; }

    /// <summary>Their bytes.</summary>
    [Id(2)]
    public ulong Length { get; init; }

    /// <summary>Their running hash.</summary>
    [Id(3)]
    public Hash256 Hash { get; init; }

    /// <summary>Its last label; 0 where it has none that counts.</summary>
    [Id(4)]
    public long Label { get; init; }

    /// <summary>The last term that was claimed in it.</summary>
    [Id(5)]
    public long Term { get; init; }

    /// <summary>Its last note.</summary>
    [Id(6)]
    public NotePlace Tip { get; init; } = NotePlace.Start;

    /// <summary>The labels under which the node has lost records.</summary>
    [Id(7)]
    public ImmutableArray<long> LostLabels { get; init; } = [];

    /// <summary>Its last pieces of keys for seals.</summary>
    [Id(8)]
    public ImmutableArray<Hash256> Pieces { get; init; } = [];

    /// <summary>True while it doesn't count, since it has records that no wallet is known to have written.</summary>
    [Id(9)]
    public bool IsDoubted { get; init; }
}

/// <summary>What a database had forgotten of an account.</summary>
/// <param name="Noticed">When the first of it came back.</param>
/// <param name="Counts">How much has.</param>
/// <param name="IsComplete">False while the alarm <c>database</c> stands.</param>
[GenerateSerializer, Immutable, Alias("vg.wallet.refilled.v1")]
public sealed record Refilled(
    [property: Id(0)] DateTimeOffset Noticed,
    [property: Id(1)] RecoveredAccountReport Counts,
    [property: Id(2)] bool IsComplete
)
{
    /// <summary>The account's last change that the database still had; null where it had none.</summary>
    [Id(3), Droppable]
    public DateTimeOffset? Since { get; init; }
}
