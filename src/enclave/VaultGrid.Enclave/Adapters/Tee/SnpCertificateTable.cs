using System.Buffers.Binary;
using VaultGrid.Model.Tee;

namespace VaultGrid.Enclave;

/// <summary>
/// The certificates that an SNP host hands to its guest (GHCB specification, 4.1.8.1): entries of GUID (16), offset (4) and length (4),
/// ended by one of zeros.
/// </summary>
internal static class SnpCertificateTable
{
    private const int EntryLength = 24;

    // VCEK, VLEK, and ASK or ASVK. The root is pinned, so its certificate is of no use.
    private static readonly Guid[] Wanted =
    [
        new("63da758d-e664-4564-adc5-f4b93be8accd"),
        new("a8074bc2-a25a-483e-aae6-39c045a0b8a1"),
        new("4ab7b379-bbac-4fe4-a02f-05aef327c782"),
    ];

    /// <summary>
    /// One certificate of each wanted kind. The table is the host's, and what can't be read is left out: the silo can bring it instead.
    /// </summary>
    public static IReadOnlyList<ReadOnlyMemory<byte>> Certificates(ReadOnlyMemory<byte> table)
    {
        List<Guid> missing = [.. Wanted];
        List<ReadOnlyMemory<byte>> found = [];
        for (
            var rest = table.Span;
            rest.Length >= EntryLength && rest[..EntryLength].ContainsAnyExcept((byte)0);
            rest = rest[EntryLength..]
        )
        {
            long offset = BinaryPrimitives.ReadUInt32LittleEndian(rest[16..]);
            long length = BinaryPrimitives.ReadUInt32LittleEndian(rest[20..]);
            if (!missing.Remove(new Guid(rest[..16], bigEndian: true)) || offset + length > table.Length)
                continue;
            var certificate = table.Slice((int)offset, (int)length);
            if (TeeCollateral.Parse(certificate.Span).Refusal is null)
                found.Add(certificate);
        }

        return found;
    }
}
