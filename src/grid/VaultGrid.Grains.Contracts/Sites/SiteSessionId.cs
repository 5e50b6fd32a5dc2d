using System.Buffers.Binary;

namespace VaultGrid.Grains;

/// <summary>
/// The id of a session across sites: <c>"site" ‖ a cluster of its coordinator (4 bytes) ‖ 24 random bytes</c>. Every signer's site sees
/// the id, and by it no site can open or close the session in its coordinator's place.
/// </summary>
public static class SiteSessionId
{
    private static ReadOnlySpan<byte> Mark => "site"u8;

    /// <summary>Writes the coordinator's cluster over the beginning of a random id.</summary>
    public static Hash256 Of(ClusterId coordinator, Hash256 random)
    {
        var id = random.ToArray();
        Mark.CopyTo(id);
        BinaryPrimitives.WriteUInt32BigEndian(id.AsSpan(Mark.Length), coordinator.Number);
        return new Hash256(id);
    }

    /// <summary>The number of the coordinator's cluster; null for an id that names none.</summary>
    public static uint? CoordinatorOf(Hash256 id) =>
        id.AsSpan().StartsWith(Mark) ? BinaryPrimitives.ReadUInt32BigEndian(id.AsSpan()[Mark.Length..]) : null;
}
