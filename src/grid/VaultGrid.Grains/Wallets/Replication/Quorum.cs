using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Wallets;

/// <summary>When a note is firm, and how a ledger goes from one roster to the next (../README.md). Pure.</summary>
internal static class Quorum
{
    /// <summary>A ledger gets a further key only where its key was lost, so more pieces in a file are a liar's.</summary>
    public const int MaxPieces = 8;

    private const int DrawnBits = 20;

    /// <summary>True where enough files of each roster have answered, and count.</summary>
    public static bool HasMajority(ImmutableArray<Roster> rosters, IReadOnlyList<HolderFile> answered, Func<HolderFile, bool> counts) =>
        !rosters.IsEmpty && rosters.All(roster => HasMajority(roster, answered, counts));

    /// <summary>
    /// True where a majority has taken this note from its writer. One that a later writer has only copied can still be overruled.
    /// </summary>
    public static bool IsFirm(NotePlace note, ImmutableArray<Roster> rosters, IReadOnlyList<HolderFile> answered) =>
        HasMajority(rosters, answered, file => file.Tip == note && file.Term == note.Term);

    public static bool IsIn(RosterSeat seat, HolderFile file) => seat.Label != 0 && (seat.Node, seat.Label) == (file.Node, file.Label);

    public static bool IsMajority(int some, int all) => 2 * some > all;

    /// <summary>One of one or two holders may be all that is left of a ledger, and nobody else could give its key back.</summary>
    public static bool IsBelieved(NodeId node, ImmutableArray<NodeId> holders) => holders.Length <= 2 && holders.Contains(node);

    public static ImmutableArray<Hash256> WithPiece(this ImmutableArray<Hash256> pieces, Hash256? piece) =>
        piece is { } more ? [.. pieces.Union([more]).TakeLast(MaxPieces)] : pieces;

    /// <summary>The rosters of the next step towards the wanted one; null where that is in force.</summary>
    public static ImmutableArray<Roster>? NextRosters(ImmutableArray<Roster> inForce, Roster wanted) =>
        inForce switch
        {
            [_, var announced] => [announced],
            [var only] when !only.Seats.SequenceEqual(wanted.Seats) => [only, wanted],
            _ => null,
        };

    /// <summary>The roster of these nodes. One that hasn't answered keeps its seat, or gets an empty one.</summary>
    public static Roster RosterOf(IEnumerable<NodeId> nodes, IReadOnlyList<HolderFile> answered, ImmutableArray<Roster> inForce)
    {
        var known = answered.Select(file => new RosterSeat(file.Node, file.Label)).Concat(inForce.Reverse().SelectMany(one => one.Seats));
        return new([.. nodes.Select(node => known.FirstOrDefault(seat => seat.Node == node) ?? new(node, 0))]);
    }

    public static IEnumerable<NodeId> NodesOf(ImmutableArray<Roster> rosters) =>
        rosters.SelectMany(roster => roster.Seats, (_, seat) => seat.Node).Distinct();

    /// <summary>A term above the known one. It follows the clock only so that a founding outranks the files that it did without.</summary>
    public static long TermAfter(long known, DateTimeOffset now, long drawn) =>
        (Math.Max((known >> DrawnBits) + 1, now.ToUnixTimeMilliseconds()) << DrawnBits) | (drawn & ((1 << DrawnBits) - 1));

    public static bool IsAfter(this NotePlace one, NotePlace other) => (one.Term, one.Number).CompareTo((other.Term, other.Number)) > 0;

    public static HolderFile FileOf(this LedgerState state, NodeId node) =>
        state.Files.FirstOrDefault(file => file.Node == node) ?? new(node);

    public static LedgerPosition Position(this HolderFile file) => new(file.Count, file.Length, file.Hash);

    /// <summary>The file with one more record.</summary>
    public static HolderFile After(this HolderFile file, FiledRecord filed)
    {
        var record = filed.Record;
        var (count, length, hash) = filed.End;
        file = file with { Count = count, Length = length, Hash = hash };
        return record.Kind switch
        {
            LedgerRecordKind.Label => file with { Label = file.LostLabels.Contains(record.Value) ? 0 : record.Value },
            LedgerRecordKind.Claim => file with { Term = record.Value },
            LedgerRecordKind.Piece => file with { Pieces = file.Pieces.WithPiece(record.Piece) },
            _ => file with { Tip = record.Place },
        };
    }

    /// <summary>A file that contradicts its known position is read anew, and never counts under its old label again.</summary>
    public static HolderFile Contradicted(this HolderFile file) => new(file.Node) { LostLabels = [.. file.LostLabels.Union([file.Label])] };

    public static LedgerState With(this LedgerState state, HolderFile file) =>
        state with
        {
            Files = state.Files.RemoveAll(other => other.Node == file.Node).Add(file),
        };

    // Half meet every majority. They suffice where the other half is gone for good, and so can't do the same.
    private static bool HasMajority(Roster roster, IReadOnlyList<HolderFile> answered, Func<HolderFile, bool> counts)
    {
        var counted = roster.Seats.Count(seat => answered.Any(file => IsIn(seat, file) && counts(file)));
        var gone = roster.Seats.Count(seat => answered.Any(file => file.Node == seat.Node && !IsIn(seat, file)));
        return IsMajority(counted, roster.Seats.Length) || (counted == gone && counted + gone == roster.Seats.Length);
    }
}
