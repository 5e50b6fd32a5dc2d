using System.Collections.Immutable;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model.Solana;

/// <summary>
/// What <c>solana-transaction</c> signs: a transaction, and what its bytes don't tell (docs/reference/formats.md, "Solana").
/// </summary>
/// <param name="Transaction">A message, or a whole transaction. Signatures that it has already are kept.</param>
public sealed record SolanaDocument(ReadOnlyMemory<byte> Transaction)
{
    private const int TransactionLimit = 4096,
        TextLimit = 256,
        CosignerLimit = 11;

    /// <summary>
    /// The blockhash, in Base58, from which the transaction's durable nonce was made. Only with it do transactions of one nonce count as
    /// one payment, since a recent blockhash in the nonce's place would let all of them happen.
    /// </summary>
    public string? NonceBlockhash { get; init; }

    /// <summary>The key's other accounts that sign it, beside the one that the request or call names.</summary>
    public ImmutableArray<DerivationPath> Cosigners { get; init; } = [];

    private static ReadOnlySpan<byte> Tag => "VaultGrid/v1/solana\0"u8;

    private bool IsBare => NonceBlockhash is null && Cosigners.IsEmpty;

    /// <summary>Reads what <see cref="ToBytes"/> wrote. The transaction isn't looked at.</summary>
    public static Outcome<SolanaDocument> Parse(ReadOnlySpan<byte> bytes)
    {
        if (!bytes.StartsWith(Tag))
            return new SolanaDocument(bytes.ToArray());
        var reader = new WireReader(bytes[Tag.Length..]);
        var document = new SolanaDocument(reader.Bytes(TransactionLimit).ToArray())
        {
            NonceBlockhash = reader.Text(TextLimit) is [_, ..] blockhash ? blockhash : null,
            Cosigners = [.. reader.List(CosignerLimit, ReadPath)],
        };
        if (document.IsBare)
            reader.Fail("it adds nothing to its transaction");
        return reader.End("the Solana document", out var refusal, RefusalCode.TransactionMalformed) ? document : refusal;
    }

    /// <summary>The data to sign: the transaction alone where nothing is added.</summary>
    public byte[] ToBytes() =>
        IsBare
            ? Transaction.ToArray()
            : new WireWriter()
                .Fixed(Tag)
                .Bytes(Transaction.Span)
                .Text(NonceBlockhash ?? "")
                .List(Cosigners, (to, path) => to.Text(path.ToString()))
                .ToArray();

    internal Outcome<SolanaTransaction> Open() => SolanaTransaction.Parse(Transaction.Span);

    private static DerivationPath ReadPath(ref WireReader reader)
    {
        var text = reader.Text(TextLimit);
        if (DerivationPath.Parse(text).Is(out var path, out _) && path.ToString() == text)
            return path;
        reader.Fail("a cosigner is no path such as m/44/501/0/0/1");
        return DerivationPath.Master;
    }
}
