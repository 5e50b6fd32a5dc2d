using System.Collections.Immutable;

namespace VaultGrid.Enclave;

/// <summary>The requests that administrators have rejected, as the sealed store keeps them (Enclave/SPEC.md, "Rejections").</summary>
internal sealed class RejectedRequests : IUnversionedSection
{
    /// <summary>The most unexpired rejections that are charged to one administrator's key.</summary>
    public const int PerAdmin = 256;

    /// <summary>The same with the expired ones, which stay until the time floor has passed them.</summary>
    public const int KeptPerAdmin = 4 * PerAdmin;

    /// <summary>No rejections.</summary>
    public static readonly RejectedRequests None = new([]);

    private readonly ImmutableArray<Entry> _entries;
    private readonly HashSet<Hash256> _requests;

    private RejectedRequests(ImmutableArray<Entry> entries) =>
        (_entries, _requests) = (entries, [.. entries.Select(entry => entry.Request)]);

    public bool IsEmpty => _entries.IsEmpty;

    /// <summary>The hashes of the requests.</summary>
    public Hash256[] Hashes => [.. _requests];

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/rejected\0"u8;

    /// <summary>Until when a rejection is needed: gaps may be filled after the request itself has expired.</summary>
    public static DateTimeOffset NeededUntil(Request request) => (request as SignRequest)?.Gaps?.Until ?? request.Expires;

    public bool Contains(Hash256 request) => _requests.Contains(request);

    /// <summary>Refuses a request that was rejected.</summary>
    public Outcome<Done> Check(RequestDocument document) =>
        Contains(document.Hash) ? new Refusal(RefusalCode.RequestRejected, "administrators have rejected the request") : default(Done);

    /// <summary>Adds a request, charged to the rejecter who has the fewest. It never makes room by dropping another.</summary>
    /// <param name="document">The request.</param>
    /// <param name="rejecters">Who rejected it.</param>
    /// <param name="now">The enclave's time.</param>
    /// <param name="floor">The stored time floor. Only what expired before it is dropped: a host's clock may be set back.</param>
    public Outcome<RejectedRequests> With(
        RequestDocument document,
        IEnumerable<PolicyAdmin> rejecters,
        DateTimeOffset now,
        DateTimeOffset floor
    )
    {
        var kept = _entries.RemoveAll(entry => entry.Expires < floor);
        int Charged(PolicyAdmin admin) => kept.Count(entry => entry.ChargedTo == admin.Key && entry.Expires >= now);
        bool IsFull(PolicyAdmin admin) => kept.Count(entry => entry.ChargedTo == admin.Key) >= KeptPerAdmin;

        var admin = rejecters.OrderBy(IsFull).ThenBy(Charged).First();
        if (IsFull(admin) || Charged(admin) >= PerAdmin)
        {
            var count = IsFull(admin) ? $"{KeptPerAdmin} rejections" : $"{PerAdmin} unexpired rejections";
            return new Refusal(
                RefusalCode.EnclaveBusy,
                $"this enclave keeps {count} by {admin.Identity} already; have another administrator reject it too"
            );
        }

        return new RejectedRequests(kept.Add(new Entry(document.Hash, NeededUntil(document.Request), admin.Key)));
    }

    /// <summary>The store's section; empty where there are none.</summary>
    public byte[] ToBytes() =>
        IsEmpty
            ? []
            : new WireWriter()
                .Fixed(Tag)
                .List(_entries, (to, entry) => to.Hash(entry.Request).Time(entry.Expires).Hash(entry.ChargedTo))
                .ToArray();

    /// <summary>Reads what <see cref="ToBytes"/> wrote.</summary>
    public static Outcome<RejectedRequests> Parse(ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty)
            return None;
        var reader = new WireReader(bytes);
        reader.Tag(Tag);
        var entries = reader.List(bytes.Length, (ref WireReader from) => new Entry(from.Hash(), from.Time(), from.Hash()));
        if (entries.Count == 0)
            reader.Fail("an empty list is written out");
        return reader.End("the store's rejected requests", out var refusal, RefusalCode.StoreTampered)
            ? new RejectedRequests([.. entries])
            : refusal;
    }

    StoreSections.Unversioned IUnversionedSection.Number => StoreSections.Unversioned.Rejected;

    ReadOnlyMemory<byte> IModuleSection.Encode() => ToBytes();

    Outcome<VaultState> IUnversionedSection.Load(VaultState state, ReadOnlySpan<byte> bytes) =>
        Parse(bytes).Then<VaultState>(rejected => state.With(rejected));

    private readonly record struct Entry(Hash256 Request, DateTimeOffset Expires, Hash256 ChargedTo);
}

/// <summary>Adds this section to <see cref="VaultState"/> as a property.</summary>
internal static class RejectedRequestsAccess
{
    extension(VaultState state)
    {
        /// <summary>
        /// The requests that administrators have rejected. Outside the versioned part: no missing witness holds up a rejection.
        /// </summary>
        public RejectedRequests Rejected => state.Unversioned.Get<RejectedRequests>();
    }
}
