namespace VaultGrid.Enclave;

/// <summary>
/// The sections that format 3 and later add to format 1: <c>count (4)</c>, then for each <c>number (1) ‖ length (4) ‖ bytes</c>, in
/// ascending order, none of them empty. Reading sets no limit on a section's length: the enclave sealed the bytes itself, and must be able
/// to open every store that it wrote. A section's owner defines its encoding; a section number is never reused.
/// </summary>
internal sealed class StoreSections
{
    private const int Most = 64;

    private readonly SortedDictionary<byte, IReadOnlyList<ReadOnlyMemory<byte>>> _sections = [];

    /// <summary>Numbers in the versioned part.</summary>
    public enum Versioned : byte
    {
        /// <summary>Wrap keys that wait for their dealers.</summary>
        WrapKeys = 1,

        /// <summary><c>HeldChains</c>, a section of <c>Trusts/</c>.</summary>
        Trusts = 2,

        /// <summary><see cref="SharesSection"/>.</summary>
        Shares = 3,

        /// <summary><c>LimitBook</c>, a section of <c>Rules/</c>.</summary>
        Limits = 4,

        /// <summary><see cref="DeletedKeys"/>.</summary>
        Deleted = 5,

        /// <summary><see cref="Enclave.DroppedPolicies"/>.</summary>
        DroppedPolicies = 6,

        /// <summary><see cref="RootChangesSection"/>.</summary>
        RootChanges = 7,

        /// <summary><see cref="SteadySection"/>.</summary>
        Steady = 8,

        /// <summary><c>TallyBook</c>, a section of <c>Rules/</c>.</summary>
        Tallies = 9,

        /// <summary><see cref="FreezeBook"/>.</summary>
        Freezes = 12,
    }

    /// <summary>Numbers in the unversioned part.</summary>
    public enum Unversioned : byte
    {
        /// <summary><see cref="AlarmCounters"/>.</summary>
        Alarms = 1,

        /// <summary><see cref="AuditMark"/>.</summary>
        Audit = 2,

        /// <summary><c>WitnessBook</c>, a section of <c>Witnesses/</c>.</summary>
        Witnesses = 3,

        /// <summary><c>WaitingRequests</c>, a section of <c>Rules/</c>.</summary>
        Waiting = 4,

        /// <summary><c>RejectedRequests</c>, a section of <c>Evidence/</c>.</summary>
        Rejected = 5,

        /// <summary><c>OpenedShares</c>, a section of <c>Backups/</c>.</summary>
        Openings = 6,

        /// <summary><c>DomainFloors</c>, a section of <c>Domains/</c>.</summary>
        DomainFloors = 7,
    }

    /// <summary>Adds a section; an empty one is none.</summary>
    public StoreSections With(Versioned section, ReadOnlyMemory<byte> bytes) => With((byte)section, [bytes]);

    /// <summary>Adds a section that is there in pieces, which are not copied together before it is written.</summary>
    public StoreSections WithPieces(Versioned section, IReadOnlyList<ReadOnlyMemory<byte>> pieces) => With((byte)section, pieces);

    /// <inheritdoc cref="With(Versioned, ReadOnlyMemory{byte})"/>
    public StoreSections With(Unversioned section, ReadOnlyMemory<byte> bytes) => With((byte)section, [bytes]);

    /// <summary>A section's bytes; none where the store has none.</summary>
    public ReadOnlyMemory<byte> this[Versioned section] => Find((byte)section);

    /// <inheritdoc cref="this[Versioned]"/>
    public ReadOnlyMemory<byte> this[Unversioned section] => Find((byte)section);

    /// <summary>Writes them.</summary>
    public void Write(WireWriter writer) => writer.List([.. _sections], (to, section) =>
        {
            to.U8(section.Key).U32(checked((uint)LengthOf(section.Value)));
            foreach (var piece in section.Value)
                to.Fixed(piece.Span);
        });

    /// <summary>
    /// Reads what <see cref="Write"/> wrote; sections of a number past <paramref name="last"/> are of a newer program and fail.
    /// </summary>
    public static StoreSections Read(ref WireReader reader, byte last)
    {
        var sections = new StoreSections();
        var previous = 0;
        foreach (var (number, bytes) in reader.List(Most, (ref WireReader from) => (from.U8(), from.Memory(int.MaxValue))))
        {
            if (number <= previous || number > last || bytes.IsEmpty)
                reader.Fail("sections that are unknown, empty or out of order");
            sections._sections[number] = [bytes];
            previous = number;
        }

        return sections;
    }

    private static long LengthOf(IReadOnlyList<ReadOnlyMemory<byte>> pieces) => pieces.Sum(piece => (long)piece.Length);

    // What was read is in one piece.
    private ReadOnlyMemory<byte> Find(byte number) => _sections.TryGetValue(number, out var pieces) ? pieces.Single() : default;

    private StoreSections With(byte number, IReadOnlyList<ReadOnlyMemory<byte>> pieces)
    {
        if (LengthOf(pieces) > 0)
            _sections.Add(number, pieces);
        return this;
    }
}
