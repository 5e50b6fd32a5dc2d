using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Rules;

namespace VaultGrid.Enclave;

/// <summary>
/// Plain sums over time, and since when this enclave can answer for a key. The sums are kept nonces, an isolated node's totals, and the
/// totals of releases before <see cref="TallyBook"/>. Part of the versioned part, so a store that is put back is noticed. Immutable.
/// </summary>
internal sealed class LimitBook : IVersionedSection
{
    /// <summary>The most limits that are counted at a time.</summary>
    public const int Capacity = 4096;

    /// <summary>The most amounts of one count that are kept apart.</summary>
    public const int Kept = 32;

    // Before what is made with it.
    public static readonly Comparer<Hash256> ByBytes = Comparer<Hash256>.Create(
        (one, other) => one.AsSpan().SequenceCompareTo(other.AsSpan())
    );

    /// <summary>Nothing drawn.</summary>
    public static readonly LimitBook None = new(
        ImmutableSortedDictionary<Hash256, ImmutableArray<Spent>>.Empty.WithComparers(ByBytes),
        ImmutableSortedDictionary<Hash256, DateTimeOffset>.Empty.WithComparers(ByBytes),
        DateTimeOffset.UnixEpoch
    );

    private static readonly TimeSpan LongestMemory = RuleTotal.Longest + LimitCircle.News + TimeSpan.FromDays(1);

    private readonly ImmutableSortedDictionary<Hash256, ImmutableArray<Spent>> _counts;
    private readonly ImmutableSortedDictionary<Hash256, DateTimeOffset> _since;

    private LimitBook(
        ImmutableSortedDictionary<Hash256, ImmutableArray<Spent>> counts,
        ImmutableSortedDictionary<Hash256, DateTimeOffset> since,
        DateTimeOffset latest
    ) => (_counts, _since, Latest) = (counts, since, latest);

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/limits\0"u8;

    /// <summary>True where there is nothing to keep.</summary>
    public bool IsEmpty => _counts.IsEmpty && _since.IsEmpty;

    /// <summary>When it was last written in.</summary>
    public DateTimeOffset Latest { get; }

    /// <summary>The time to count from: what was dropped while the clock was ahead must stay over.</summary>
    public DateTimeOffset TimeAt(DateTimeOffset now) => now > Latest ? now : Latest;

    /// <summary>The name under which a limit of a key is counted.</summary>
    public static Hash256 NameOf(Hash256 key, RuleLimit limit) => TotalCount.NameOf(key, limit);

    /// <summary>The refusal of a book without room.</summary>
    public static Refusal Full(int room) => new(RefusalCode.PolicyRules, $"an enclave counts at most {room} limits at a time");

    /// <summary>What was drawn of a limit.</summary>
    public ImmutableArray<Spent> Of(Hash256 limit) => _counts.TryGetValue(limit, out var drawn) ? drawn : [];

    /// <summary>From when on this enclave knows all that it has signed with a key; null for always.</summary>
    public DateTimeOffset? Since(Hash256 key)
    {
        DateTimeOffset? all = _since.TryGetValue(default, out var lost) ? lost : null;
        return _since.TryGetValue(key, out var came) && !(all > came) ? came : all;
    }

    /// <summary>The book with what was drawn; what counts no more goes. <c>policy.rules</c> where it is full.</summary>
    public Outcome<LimitBook> With(IEnumerable<KeyValuePair<Hash256, ImmutableArray<Spent>>> drawn, DateTimeOffset now, int room = Capacity)
    {
        var counts = _counts
            .RemoveRange(_counts.Where(count => count.Value.All(spent => spent.Leaves < now)).Select(count => count.Key))
            .SetItems(drawn);
        return counts.Count <= room ? new LimitBook(counts, Known(now), now) : Full(room);
    }

    /// <summary>
    /// The store was rolled back and goes on, or a key came that this node may have signed with before: what was signed until now isn't
    /// known.
    /// </summary>
    /// <param name="key">The key; null for all.</param>
    /// <param name="now">Now.</param>
    public LimitBook Forgot(Hash256? key, DateTimeOffset now)
    {
        var latest = TimeAt(now);
        return new(_counts, Known(latest).SetItem(key ?? default, latest), latest);
    }

    /// <summary>The store's section; empty where there is nothing to keep.</summary>
    public byte[] ToBytes() =>
        IsEmpty
            ? []
            : new WireWriter()
                .Fixed(Tag)
                .Time(Latest)
                .List(_counts, (to, count) => to.Hash(count.Key).List(count.Value, Write))
                .List(_since, (to, key) => to.Hash(key.Key).Time(key.Value))
                .ToArray();

    /// <summary>Reads what <see cref="ToBytes"/> wrote.</summary>
    public static Outcome<LimitBook> Parse(ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty)
            return None;
        var reader = new WireReader(bytes);
        reader.Tag(Tag);
        var latest = reader.Time();
        var counts = ReadCounts(ref reader);
        var since = ReadSince(ref reader);
        if (counts.Count + since.Count == 0 || !Ascend(counts) || !Ascend(since))
            reader.Fail("limits that are empty or out of order");
        return reader.End("the store's limits", out var refusal, RefusalCode.StoreTampered)
            ? new LimitBook(None._counts.AddRange(counts), None._since.AddRange(since), latest)
            : refusal;
    }

    StoreSections.Versioned IVersionedSection.Number => StoreSections.Versioned.Limits;

    ReadOnlyMemory<byte> IModuleSection.Encode() => ToBytes();

    Outcome<VaultState> IVersionedSection.Load(VaultState state, ReadOnlySpan<byte> bytes, StoredSecrets secrets) =>
        Parse(bytes).Then<VaultState>(limits => state.With(limits));

    byte[] IVersionedSection.ChangeSince(IVersionedSection before)
    {
        var (earlier, writer) = ((LimitBook)before, new WireWriter().Time(Latest));
        WriteChange(writer, earlier._counts, _counts, (to, drawn) => to.List(drawn, Write));
        WriteChange(writer, earlier._since, _since, (to, since) => to.Time(since));
        return writer.ToArray();
    }

    VaultState IVersionedSection.Changed(VaultState state, ref WireReader change)
    {
        var latest = change.Time();
        var counts = _counts.RemoveRange(ReadNames(ref change)).SetItems(ReadCounts(ref change));
        return state.With(new LimitBook(counts, _since.RemoveRange(ReadNames(ref change)).SetItems(ReadSince(ref change)), latest));
    }

    // The names that are gone, and then the entries that are new or different.
    public static void WriteChange<T>(
        WireWriter writer,
        ImmutableSortedDictionary<Hash256, T> before,
        ImmutableSortedDictionary<Hash256, T> after,
        Action<WireWriter, T> write
    ) =>
        writer
            .List([.. before.Keys.Where(name => !after.ContainsKey(name))], (to, name) => to.Hash(name))
            .List([.. after.Where(entry => !before.Contains(entry))], (to, entry) => write(to.Hash(entry.Key), entry.Value));

    public static IReadOnlyList<Hash256> ReadNames(ref WireReader reader) =>
        reader.List(Capacity + EnclaveLimits.Names, (ref WireReader from) => from.Hash());

    private static IReadOnlyList<KeyValuePair<Hash256, ImmutableArray<Spent>>> ReadCounts(ref WireReader reader) =>
        reader.List(Capacity, (ref WireReader from) =>
            KeyValuePair.Create(from.Hash(), ImmutableArray.CreateRange(from.List(Kept + 1, Read)))
        );

    private static IReadOnlyList<KeyValuePair<Hash256, DateTimeOffset>> ReadSince(ref WireReader reader) =>
        reader.List(EnclaveLimits.Names + 1, (ref WireReader from) => KeyValuePair.Create(from.Hash(), from.Time()));

    private static bool Ascend<T>(IReadOnlyList<KeyValuePair<Hash256, T>> items) =>
        items.Zip(items.Skip(1)).All(pair => ByBytes.Compare(pair.First.Key, pair.Second.Key) < 0);

    private static void Write(WireWriter writer, Spent spent)
    {
        Span<byte> amount = stackalloc byte[UInt256.Size];
        spent.Amount.WriteBigEndian(amount);
        writer.Fixed(amount).Time(spent.Leaves);
    }

    private static Spent Read(ref WireReader reader) => new(UInt256.FromBigEndian(reader.Fixed(UInt256.Size)), reader.Time());

    private ImmutableSortedDictionary<Hash256, DateTimeOffset> Known(DateTimeOffset now) =>
        _since.RemoveRange(_since.Where(key => key.Value + LongestMemory < now).Select(key => key.Key));
}

/// <summary>Adds this section to <see cref="VaultState"/> as a property.</summary>
internal static class LimitBookAccess
{
    extension(VaultState state)
    {
        /// <summary>What this enclave has drawn of limits over time.</summary>
        public LimitBook Limits => state.Versioned.Get<LimitBook>();
    }
}
