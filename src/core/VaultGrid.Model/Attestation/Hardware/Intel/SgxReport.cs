using System.Buffers.Binary;

namespace VaultGrid.Model.Tee;

/// <summary>The body of an SGX report: that of an attested enclave, or of the quoting enclave (QE).</summary>
internal sealed record SgxReport(ReadOnlyMemory<byte> Bytes)
{
    public const int Length = 384;

    public ReadOnlyMemory<byte> MiscSelect => Bytes.Slice(0x10, 4);

    public ReadOnlyMemory<byte> Attributes => Bytes.Slice(0x30, 16);

    public ReadOnlyMemory<byte> Enclave => Bytes.Slice(0x40, 32);

    public ReadOnlyMemory<byte> Signer => Bytes.Slice(0x80, 32);

    public int Product => BinaryPrimitives.ReadUInt16LittleEndian(Bytes.Span[0x100..]);

    public int Svn => BinaryPrimitives.ReadUInt16LittleEndian(Bytes.Span[0x102..]);

    public ReadOnlyMemory<byte> Data => Bytes.Slice(0x140, 64);

    public bool IsDebug => (Attributes.Span[0] & 2) != 0;
}
