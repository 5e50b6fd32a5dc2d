using System.Collections.Immutable;

namespace VaultGrid.Enclave;

/// <summary>The tallies of all totals. Part of the versioned part, so a store that is put back is noticed. Immutable.</summary>
internal sealed class TallyBook : IVersionedSection
{
    public static readonly TallyBook None = new(
        ImmutableSortedDictionary.Create<Hash256, KeptTally>(LimitBook.ByBytes),
        DateTimeOffset.UnixEpoch
    );

    private readonly ImmutableSortedDictionary<Hash256, KeptTally> _tallies;

    private TallyBook(ImmutableSortedDictionary<Hash256, KeptTally> tallies, DateTimeOffset latest) =>
        (_tallies, Latest) = (tallies, latest);

    /// <summary>When it was last written in.</summary>
    public DateTimeOffset Latest { get; }

    public bool IsEmpty => _tallies.IsEmpty;

    public StoreSections.Versioned Number => StoreSections.Versioned.Tallies;

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/tallies\0"u8;

    public KeptTally? Of(Hash256 total) => _tallies.GetValueOrDefault(total);

    /// <summary>The book with these tallies, and without those that count no more. <c>policy.rules</c> where it is full.</summary>
    public Outcome<TallyBook> With(IEnumerable<KeyValuePair<Hash256, KeptTally>> changed, DateTimeOffset now)
    {
        var over = _tallies.Where(one => one.Value.TakenOverFor < now && one.Value.Tally.IsOver(now));
        var tallies = _tallies.RemoveRange(over.Select(one => one.Key)).SetItems(changed);
        return tallies.Count <= LimitBook.Capacity ? new TallyBook(tallies, now) : LimitBook.Full(LimitBook.Capacity);
    }

    public ReadOnlyMemory<byte> Encode() => IsEmpty ? [] : new WireWriter().Fixed(Tag).Fixed(ChangeSince(None)).ToArray();

    public Outcome<VaultState> Load(VaultState state, ReadOnlySpan<byte> bytes, StoredSecrets secrets)
    {
        if (bytes.IsEmpty)
            return state.With(None);
        var reader = new WireReader(bytes);
        reader.Tag(Tag);
        var next = None.Changed(state, ref reader);
        return reader.End("the store's tallies", out var refusal, RefusalCode.StoreTampered) ? next : refusal;
    }

    public byte[] ChangeSince(IVersionedSection before)
    {
        var writer = new WireWriter().Time(Latest);
        LimitBook.WriteChange(writer, ((TallyBook)before)._tallies, _tallies, (to, kept) =>
            kept.Tally.Write(to.Hash(kept.Roster).Time(kept.TakenOverFor))
        );
        return writer.ToArray();
    }

    public VaultState Changed(VaultState state, ref WireReader change)
    {
        var latest = change.Time();
        var gone = LimitBook.ReadNames(ref change);
        var changed = change.List(LimitBook.Capacity, (ref WireReader from) =>
            KeyValuePair.Create(from.Hash(), new KeptTally(from.Hash(), from.Time(), Tally.Read(ref from)))
        );
        return state.With(new TallyBook(_tallies.RemoveRange(gone).SetItems(changed), latest));
    }
}

/// <summary>A tally as it is stored.</summary>
/// <param name="Roster">The holders among whom it was confirmed.</param>
/// <param name="TakenOverFor">The <see cref="TotalCount.NewUntil"/> for which the others' counts were taken over.</param>
/// <param name="Tally">The tally.</param>
internal sealed record KeptTally(Hash256 Roster, DateTimeOffset TakenOverFor, Tally Tally);
