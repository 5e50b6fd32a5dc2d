using System.Collections.Immutable;

namespace VaultGrid.Enclave;

/// <summary>
/// Since when approved requests wait for a permit's delay, by a name for both. Outside the versioned part: who puts an older store back
/// makes them wait anew. So does a change of their permit, in a policy that keeps requests. Immutable.
/// </summary>
internal sealed class WaitingRequests : IUnversionedSection
{
    /// <summary>The most requests that wait; then the oldest of the key that has the most begins anew.</summary>
    public const int Capacity = 1024;

    /// <summary>Nothing waits.</summary>
    public static readonly WaitingRequests None = new([]);

    private readonly ImmutableArray<Entry> _all;

    private WaitingRequests(ImmutableArray<Entry> all) => _all = all;

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/waiting\0"u8;

    /// <summary>True where nothing waits.</summary>
    public bool IsEmpty => _all.IsEmpty;

    /// <summary>Since when a request waits; null where it doesn't.</summary>
    public DateTimeOffset? Since(Hash256 request) => _all.FirstOrDefault(one => one.Request == request)?.Since;

    /// <summary>With one that waits from now on; those that have expired go.</summary>
    public WaitingRequests With(Hash256 request, DateTimeOffset now, string? key = null)
    {
        var living = _all.RemoveAll(one => one.Since + Request.LongestLife < now);
        if (living.Length >= Capacity)
            living = living.Remove(living.GroupBy(one => one.Key).MaxBy(ofKey => ofKey.Count())!.First());
        return new WaitingRequests(living.Add(new Entry(request, now, key)));
    }

    /// <summary>The store's section; empty where nothing waits.</summary>
    public byte[] ToBytes() =>
        IsEmpty ? [] : new WireWriter().Fixed(Tag).List(_all, (to, one) => to.Hash(one.Request).Time(one.Since)).ToArray();

    /// <summary>Reads what <see cref="ToBytes"/> wrote.</summary>
    public static Outcome<WaitingRequests> Parse(ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty)
            return None;
        var reader = new WireReader(bytes);
        reader.Tag(Tag);
        var all = reader.List(Capacity, (ref WireReader from) => new Entry(from.Hash(), from.Time(), Key: null));
        if (all.Count == 0)
            reader.Fail("an empty list is written out");
        return reader.End("the store's waiting requests", out var refusal, RefusalCode.StoreTampered)
            ? new WaitingRequests([.. all])
            : refusal;
    }

    StoreSections.Unversioned IUnversionedSection.Number => StoreSections.Unversioned.Waiting;

    ReadOnlyMemory<byte> IModuleSection.Encode() => ToBytes();

    Outcome<VaultState> IUnversionedSection.Load(VaultState state, ReadOnlySpan<byte> bytes) =>
        Parse(bytes).Then<VaultState>(waiting => state.With(waiting));

    // The key isn't stored: what waited before a start counts as one key's.
    private sealed record Entry(Hash256 Request, DateTimeOffset Since, string? Key);
}

/// <summary>Adds this section to <see cref="VaultState"/> as a property.</summary>
internal static class WaitingRequestsAccess
{
    extension(VaultState state)
    {
        /// <summary>Approved requests that wait for a permit's delay.</summary>
        public WaitingRequests Waiting => state.Unversioned.Get<WaitingRequests>();
    }
}
