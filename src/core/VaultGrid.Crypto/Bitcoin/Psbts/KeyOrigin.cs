using System.Buffers.Binary;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>Where a PSBT says that a key comes from. Anybody can write that there: derive the key, and compare.</summary>
/// <param name="PublicKey">The key: 33 bytes, 65 uncompressed, or 32 for taproot.</param>
/// <param name="Fingerprint">Of the key that the path starts from; a hint.</param>
/// <param name="Path">From that key down.</param>
public sealed record KeyOrigin(ReadOnlyMemory<byte> PublicKey, uint Fingerprint, DerivationPath Path)
{
    /// <summary>The origins of a map's keys; those of longer paths than any here are left out.</summary>
    internal static IEnumerable<KeyOrigin> Of(PsbtMap map, byte type, byte taprootType)
    {
        foreach (var field in map.All(type))
            if (Read(field.Detail, field.Value.Span) is { } origin)
                yield return origin;

        foreach (var field in map.All(taprootType))
        {
            var reader = new BitcoinReader(field.Value);
            reader.Take(reader.Count(Hash256.Length) * Hash256.Length);
            if (Read(field.Detail, reader.Take(reader.Left).Span) is { } origin)
                yield return origin;
        }
    }

    private static KeyOrigin? Read(ReadOnlyMemory<byte> key, ReadOnlySpan<byte> origin)
    {
        var steps = new uint[(origin.Length / 4) - 1];
        if (steps.Length > DerivationPath.MaximumDepth)
            return null;
        for (var i = 0; i < steps.Length; i++)
            steps[i] = BinaryPrimitives.ReadUInt32LittleEndian(origin[(4 * (i + 1))..]);
        return new KeyOrigin(key, BinaryPrimitives.ReadUInt32BigEndian(origin), new DerivationPath(steps));
    }
}
