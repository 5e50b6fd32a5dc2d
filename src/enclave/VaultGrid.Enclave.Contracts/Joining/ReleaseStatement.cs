using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>Holder → joiner: a key sealed to the joiner's session key, with all its evidence (Enclave/SPEC.md, "Copying a key").</summary>
/// <param name="Header">What both sides must agree on; also the additional data of the sealing.</param>
/// <param name="Evidence">The birth record and the policies.</param>
/// <param name="SealedKey">The secret, sealed: ephemeral ECDH P-256, HKDF-SHA256 over the header, AES-256-GCM.</param>
public sealed record ReleaseStatement(ReleaseHeader Header, KeyEvidence Evidence, ReadOnlyMemory<byte> SealedKey)
{
    /// <summary>The largest sealed key, in bytes.</summary>
    public const int SealedKeyLimit = 64 * 1024;

    /// <summary>The key's freezes in force. They are left out where there are none, so that earlier enclaves read the rest.</summary>
    public FreezeSet Freezes { get; init; } = FreezeSet.None;

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/release\0"u8;

    /// <summary>The bytes that the holder's D key signs.</summary>
    public byte[] ToBytes()
    {
        var writer = new WireWriter().Fixed(Tag).Bytes(Header.ToBytes());
        KeyEvidence.Write(writer, Evidence);
        writer.Bytes(SealedKey.Span);
        if (!Freezes.IsEmpty)
            FreezeSet.Write(writer, Freezes);
        return writer.ToArray();
    }

    /// <summary>Reads the statement.</summary>
    public static Outcome<ReleaseStatement> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        reader.Tag(Tag);
        var header = reader.Bytes(EnclaveLimits.Document);
        var evidence = KeyEvidence.Read(ref reader);
        var sealedKey = reader.Memory(SealedKeyLimit);
        var isFrozen = !reader.AtEnd;
        var freezes = isFrozen ? FreezeSet.Read(ref reader) : FreezeSet.None;
        if (isFrozen && freezes.IsEmpty)
            reader.Fail("an empty list is written out");
        if (!reader.End("a release statement", out var refusal))
            return refusal;
        return ReleaseHeader.Parse(header).Is(out var parsed, out refusal)
            ? new ReleaseStatement(parsed, evidence, sealedKey) { Freezes = freezes }
            : refusal;
    }
}
