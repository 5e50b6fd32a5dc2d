namespace VaultGrid.Enclave;

/// <summary>The store's section with <see cref="PolicyChain.Dropped"/> of each key that has any.</summary>
internal static class DroppedPolicies
{
    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/dropped-policies\0"u8;

    /// <summary>Writes it; empty where no key has any.</summary>
    public static byte[] Write(KeyRing keys)
    {
        List<VaultKey> some = [.. keys.All.Where(key => !key.Policies.Dropped.IsEmpty)];
        if (some.Count == 0)
            return [];
        return new WireWriter()
            .Fixed(Tag)
            .List(some, (writer, key) => writer.Hash(key.Hash).List(key.Policies.Dropped, (to, hash) => to.Hash(hash)))
            .ToArray();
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
            var hashes = reader.List(PolicyChain.DroppedLimit, (ref WireReader from) => from.Hash());
            if (found.Is(out var key, out _))
                keys = keys.With(key.With(key.Evidence, key.Policies.WithDropped(hashes)));
            else
                reader.Fail("they are of a key that it doesn't hold");
        }

        return reader.End("the store's dropped policies", out var refusal, RefusalCode.StoreTampered) ? keys : refusal;
    }
}
