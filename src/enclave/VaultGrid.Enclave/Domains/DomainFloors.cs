using System.Collections.Immutable;

namespace VaultGrid.Enclave;

/// <summary>
/// The highest <see cref="DomainRevisions.Floor"/> that this enclave has seen of each rotated Domain (Enclave/SPEC.md, "Calls for
/// Domains"). Immutable.
/// </summary>
internal sealed class DomainFloors : IUnversionedSection
{
    /// <summary>The most Domains. A grid serves any number, and the section is written whole.</summary>
    public const int Limit = 1024;

    public static readonly DomainFloors None = new([]);

    // In the order in which they were raised.
    private readonly ImmutableArray<(Hash256 Domain, uint Floor)> _entries;
    private readonly Dictionary<Hash256, uint> _floors;

    private DomainFloors(ImmutableArray<(Hash256 Domain, uint Floor)> entries) =>
        (_entries, _floors) = (entries, entries.ToDictionary(entry => entry.Domain, entry => entry.Floor));

    public bool IsEmpty => _entries.IsEmpty;

    StoreSections.Unversioned IUnversionedSection.Number => StoreSections.Unversioned.DomainFloors;

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/domain-floors\0"u8;

    /// <summary>A Domain's floor; 1 where none is known.</summary>
    public uint Of(DomainKeys keys) => _floors.GetValueOrDefault(NameOf(keys), 1u);

    /// <summary>Stores the floor of a checked Domain, if that is news.</summary>
    /// <param name="place">The Domain.</param>
    /// <param name="makesRoom">False for a use: more Domains in use than <see cref="Limit"/> would write the store at each call.</param>
    /// <param name="context">The call that shows it.</param>
    public static Outcome<Done> Learn(DomainPlace place, bool makesRoom, CallContext context)
    {
        // A removed node can forge revisions under the Trusts that named it.
        var keys = place.Domain.Keys;
        if (keys.Trust != place.Chain.Newest.Hash || !place.State.Floors.Takes(keys, makesRoom))
            return default(Done);
        var note = new AuditNote("domain.floor") { Subject = $"{keys.Id} from master key {DomainRevisions.Floor(keys)}" };
        return context.Change<Done>(state =>
            state.Floors.Takes(keys, makesRoom)
                ? new Step<Done>(state.With(state.Floors.With(keys)), default, Note: note)
                : new Step<Done>(state, default)
        );
    }

    /// <summary>True where a revision raises its Domain's floor, and there is a place for that.</summary>
    public bool Takes(DomainKeys keys, bool makesRoom) =>
        DomainRevisions.Floor(keys) > Of(keys) && (makesRoom || _entries.Length < Limit || _floors.ContainsKey(NameOf(keys)));

    /// <summary>With a revision's floor. In a full table, the Domain that was raised longest ago goes.</summary>
    public DomainFloors With(DomainKeys keys)
    {
        var name = NameOf(keys);
        return new([.. _entries.Where(entry => entry.Domain != name).TakeLast(Limit - 1), (name, DomainRevisions.Floor(keys))]);
    }

    ReadOnlyMemory<byte> IModuleSection.Encode() =>
        IsEmpty ? [] : new WireWriter().Fixed(Tag).List(_entries, (to, entry) => to.Hash(entry.Domain).U32(entry.Floor)).ToArray();

    Outcome<VaultState> IUnversionedSection.Load(VaultState state, ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty)
            return state.With(None);
        var reader = new WireReader(bytes);
        reader.Tag(Tag);
        var entries = reader.List(Limit, (ref WireReader from) => (from.Hash(), from.U32()));
        return reader.End("the store's floors of Domains", out var refusal, RefusalCode.StoreTampered)
            ? state.With(new DomainFloors([.. entries]))
            : refusal;
    }

    // Others can create a Domain of the same id, and must not raise this one's floor by rotating theirs.
    private static Hash256 NameOf(DomainKeys keys) =>
        Hash256.Of(
            "domain-floor",
            new WireWriter().Fixed(keys.Id.Value.ToByteArray(bigEndian: true)).Hash(keys.First).Hash(keys.Terms.Origin).Written
        );
}

/// <summary>Adds this section to <see cref="VaultState"/> as a property.</summary>
internal static class DomainFloorsAccess
{
    extension(VaultState state)
    {
        /// <summary>The floors of Domains. Outside the versioned part: no missing witness holds up a Domain's use.</summary>
        public DomainFloors Floors => state.Unversioned.Get<DomainFloors>();
    }
}
