using System.Buffers.Binary;

namespace VaultGrid.Pkcs11;

/// <summary>
/// Begins a request; the data and the signature follow it. For a mechanism that hashes, the data is the digest. The layout is in
/// Pkcs11/README.md, "Messages".
/// </summary>
public readonly record struct RequestHeader(RequestKind Kind, ulong Key, MechanismType Mechanism, int DataLength, int SignatureLength)
{
    public const int Length = 24;
    public const int MaximumData = 64 * 1024;
    public const int MaximumSignature = 1024;

    private const byte Version = 1;

    /// <summary>Returns false for another version, an unknown kind, or a length beyond its limit.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out RequestHeader header)
    {
        header = default;
        if (bytes.Length != Length || bytes[0] != Version)
            return false;

        var kind = (RequestKind)bytes[1];
        var signatureLength = BinaryPrimitives.ReadUInt16LittleEndian(bytes[2..]);
        var dataLength = BinaryPrimitives.ReadUInt32LittleEndian(bytes[4..]);
        if (kind is < RequestKind.ListObjects or > RequestKind.Decrypt || dataLength > MaximumData)
            return false;
        if (signatureLength > (kind == RequestKind.Verify ? MaximumSignature : 0))
            return false;

        var key = BinaryPrimitives.ReadUInt64LittleEndian(bytes[8..]);
        var mechanism = (MechanismType)BinaryPrimitives.ReadUInt64LittleEndian(bytes[16..]);
        header = new RequestHeader(kind, key, mechanism, (int)dataLength, signatureLength);
        return true;
    }

    public void Write(Span<byte> bytes)
    {
        bytes[0] = Version;
        bytes[1] = (byte)Kind;
        BinaryPrimitives.WriteUInt16LittleEndian(bytes[2..], (ushort)SignatureLength);
        BinaryPrimitives.WriteInt32LittleEndian(bytes[4..], DataLength);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[8..], Key);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes[16..], (ulong)Mechanism);
    }
}
