using System.Buffers.Binary;

namespace VaultGrid.Crypto.Bitcoin;

/// <summary>The script that locks an output: who can spend it.</summary>
public sealed class LockingScript : IEquatable<LockingScript>
{
    private const byte OpReturn = 0x6A;

    private readonly ReadOnlyMemory<byte> _bytes;

    private LockingScript(ReadOnlyMemory<byte> bytes) => (_bytes, Kind) = (bytes, KindOf(bytes.Span));

    /// <summary>Its form.</summary>
    public LockingScriptKind Kind { get; }

    /// <summary>The script.</summary>
    public ReadOnlyMemory<byte> Bytes => _bytes;

    /// <summary>The hash or key that it names; empty for data and other scripts.</summary>
    public ReadOnlySpan<byte> Payload =>
        Kind switch
        {
            LockingScriptKind.P2pkh => _bytes.Span[3..23],
            LockingScriptKind.P2sh => _bytes.Span[2..22],
            LockingScriptKind.P2wpkh or LockingScriptKind.P2wsh or LockingScriptKind.P2tr => _bytes.Span[2..],
            LockingScriptKind.Data or LockingScriptKind.Other => [],
            _ => throw new InvalidOperationException("An unlisted form of script."),
        };

    /// <summary>True for a witness program (BIP-141): the signature covers the amount.</summary>
    public bool IsWitnessProgram => IsProgram(_bytes.Span);

    /// <summary>The least amount in satoshi that nodes pass on in such an output: below, spending it costs more than it holds.</summary>
    public ulong Dust =>
        Kind switch
        {
            LockingScriptKind.P2pkh => 546,
            LockingScriptKind.P2sh => 540,
            LockingScriptKind.P2wpkh => 294,
            LockingScriptKind.P2wsh or LockingScriptKind.P2tr => 330,
            LockingScriptKind.Data => 0,
            LockingScriptKind.Other => 546,
            _ => throw new InvalidOperationException("An unlisted form of script."),
        };

    /// <summary>A script as an output holds it.</summary>
    public static LockingScript Of(ReadOnlyMemory<byte> bytes) => new(bytes);

    /// <summary>Pays to the hash of a key.</summary>
    public static LockingScript P2pkh(PublicKey key)
    {
        ArgumentNullException.ThrowIfNull(key);
        return P2pkh(Hash160.Of(key.Compressed));
    }

    /// <summary>Pays to the hash of a key, spent by a witness.</summary>
    public static LockingScript P2wpkh(PublicKey key)
    {
        ArgumentNullException.ThrowIfNull(key);
        return new LockingScript((byte[])[0x00, Hash160.Size, .. Hash160.Of(key.Compressed)]);
    }

    /// <summary>Pays to a key by taproot without scripts (BIP-86).</summary>
    public static LockingScript P2tr(PublicKey internalKey)
    {
        ArgumentNullException.ThrowIfNull(internalKey);
        return new LockingScript((byte[])[0x51, XOnlyPublicKey.Length, .. TaprootOutput.Of(internalKey.ToXOnly()).Key.Bytes]);
    }

    /// <summary>Pays to the hash of a script.</summary>
    public static LockingScript P2sh(ReadOnlySpan<byte> script) => P2shOf(Hash160.Of(script));

    /// <summary>Pays to the hash of a script, spent by a witness.</summary>
    public static LockingScript P2wsh(ReadOnlySpan<byte> script) => new((byte[])[0x00, Hash256.Length, .. Hash256.Sha256(script).AsSpan()]);

    /// <inheritdoc/>
    public bool Equals(LockingScript? other) => other is not null && PublicBytes.Equal(_bytes.Span, other._bytes.Span);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => Equals(obj as LockingScript);

    /// <inheritdoc/>
    public override int GetHashCode() => _bytes.Length < 8 ? _bytes.Length : BinaryPrimitives.ReadInt32LittleEndian(_bytes.Span[4..]);

    /// <summary>The script as hex with 0x.</summary>
    public override string ToString() => Hex.Encode(_bytes.Span);

    internal static LockingScript P2pkh(ReadOnlySpan<byte> hash) => new((byte[])[0x76, 0xA9, Hash160.Size, .. hash, 0x88, 0xAC]);

    internal static LockingScript P2shOf(ReadOnlySpan<byte> hash) => new((byte[])[0xA9, Hash160.Size, .. hash, 0x87]);

    /// <summary>True for a witness program: a version, and 2 to 40 bytes.</summary>
    internal static bool IsProgram(ReadOnlySpan<byte> script) =>
        script is [0x00 or (>= 0x51 and <= 0x60), var length, ..] && length is >= 2 and <= 40 && script.Length == 2 + length;

    private static LockingScriptKind KindOf(ReadOnlySpan<byte> script) =>
        script switch
        {
            [0x76, 0xA9, Hash160.Size, .., 0x88, 0xAC] when script.Length == 25 => LockingScriptKind.P2pkh,
            [0xA9, Hash160.Size, .., 0x87] when script.Length == 23 => LockingScriptKind.P2sh,
            [0x00, Hash160.Size, ..] when script.Length == 22 => LockingScriptKind.P2wpkh,
            [0x00, Hash256.Length, ..] when script.Length == 34 => LockingScriptKind.P2wsh,
            [0x51, XOnlyPublicKey.Length, ..] when script.Length == 34 => LockingScriptKind.P2tr,
            [OpReturn, ..] => LockingScriptKind.Data,
            _ => LockingScriptKind.Other,
        };
}
