using VaultGrid.Model.Wire;

namespace VaultGrid.Enclave.Contracts;

/// <summary>What stands beside a request to restore a shared key.</summary>
/// <param name="Evidence">The key's creation record, and its policies up to the one under which it comes back.</param>
/// <param name="Shares">One for each dealer, in their order.</param>
public sealed record SharedRestoreDocument(KeyEvidence Evidence, IReadOnlyList<DealtBackup> Shares)
{
    /// <summary>Stands for the changes that the evidence leaves out after the backup's policy; null where there are none.</summary>
    public PolicyVoucher? Voucher { get; init; }

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/shared-restore\0"u8;

    private static ReadOnlySpan<byte> VouchedTag => "VaultGrid/v2/shared-restore\0"u8;

    /// <summary>The bytes for <see cref="OpenCeremonyCall.Document"/>.</summary>
    public byte[] ToBytes()
    {
        var writer = new WireWriter().Fixed(Voucher is null ? Tag : VouchedTag);
        KeyEvidence.Write(writer, Evidence);
        PolicyVoucher.WriteLast(writer.List(Shares, DealtBackup.Write), Voucher);
        return writer.ToArray();
    }

    /// <summary>What the request names: all but the session keys, the pieces and the voucher, which speak for themselves.</summary>
    public Hash256 Content()
    {
        var writer = new WireWriter();
        KeyEvidence.Write(writer, Evidence);
        return Hash256.Of("restore-content", writer.List(Shares, (to, share) => SignedStatement.Write(to, share.Backup)).Written);
    }

    /// <summary>Reads the document; nothing in it is checked.</summary>
    public static Outcome<SharedRestoreDocument> Parse(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        var isVouched = bytes.StartsWith(VouchedTag);
        reader.Tag(isVouched ? VouchedTag : Tag);
        var document = new SharedRestoreDocument(KeyEvidence.Read(ref reader), reader.List(HolderSet.Limit, DealtBackup.Read))
        {
            Voucher = isVouched ? PolicyVoucher.Read(ref reader) : null,
        };
        return reader.End("a restore's document", out var refusal) ? document : refusal;
    }
}

/// <summary>The backup of one share, on its way to the enclave that deals it.</summary>
/// <param name="Backup">The <see cref="ShareBackup"/>, as its enclave signed it.</param>
/// <param name="SessionKey">That enclave's session key, so that administrators open their pieces without a connection.</param>
/// <param name="Pieces">The opened pieces; none while the request goes round.</param>
public sealed record DealtBackup(SignedStatement Backup, SignedStatement SessionKey, IReadOnlyList<OpenedPiece> Pieces)
{
    internal static void Write(WireWriter writer, DealtBackup share)
    {
        SignedStatement.Write(writer, share.Backup);
        SignedStatement.Write(writer, share.SessionKey);
        writer.List(share.Pieces, OpenedPiece.Write);
    }

    internal static DealtBackup Read(ref WireReader reader) =>
        new(SignedStatement.Read(ref reader), SignedStatement.Read(ref reader), reader.List(KeyPolicy.AdminLimit, OpenedPiece.Read));
}
