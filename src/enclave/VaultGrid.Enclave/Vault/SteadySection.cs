namespace VaultGrid.Enclave;

/// <summary>
/// The store's section with <see cref="Share.SteadySince"/> of each key whose version doesn't tell it. Without it a restart would take a
/// refresh for a change of holders, after which totals wait until all holders have answered.
/// </summary>
internal static class SteadySection
{
    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/steady-holders\0"u8;

    /// <summary>True for a key that is in it.</summary>
    public static bool Has(VaultKey key) => key.Material is Share { HasOwnSteadySince: true };

    /// <summary>Writes it; empty where no key is in it.</summary>
    public static byte[] Write(KeyRing keys)
    {
        List<VaultKey> some = [.. keys.All.Where(Has)];
        if (some.Count == 0)
            return [];
        return new WireWriter().Fixed(Tag).List(some, (to, key) => to.Hash(key.Hash).Time(((Share)key.Material).SteadySince)).ToArray();
    }

    /// <summary>The keys with what <see cref="Write"/> wrote of them.</summary>
    public static Outcome<KeyRing> Read(ReadOnlySpan<byte> section, KeyRing keys)
    {
        if (section.IsEmpty)
            return keys;
        var reader = new WireReader(section);
        reader.Tag(Tag);
        for (var left = reader.Count(EnclaveLimits.Names); left > 0 && !reader.Failed; left--)
        {
            var found = keys.Find(reader.Hash());
            var since = reader.Time();
            if (found.Is(out var key, out _) && key.Material is Share share)
                keys = keys.With(key.With(share.WithSteadySince(since)));
            else
                reader.Fail("they are of a key that it has no share of");
        }

        return reader.End("the store's steady holders", out var refusal, RefusalCode.StoreTampered) ? keys : refusal;
    }
}
