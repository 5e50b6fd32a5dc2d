namespace VaultGrid.Crypto.Ethereum;

/// <summary>Reads encoded transactions, unsigned and signed.</summary>
internal static class TransactionDecoder
{
    private const int LegacyFields = 6;
    private const int Eip155Fields = 9;
    private const int SignatureFields = 3;

    /// <summary>Type bytes end here (EIP-2718); above it begin the prefixes of RLP lists.</summary>
    private const byte MaxTypeByte = 0x7F;
    private const byte FirstListPrefix = 0xC0;

    internal static Outcome<EthereumTransaction> DecodeUnsigned(ReadOnlySpan<byte> bytes)
    {
        if (!Open(bytes).Is(out var opened, out var refusal))
            return refusal;
        var (type, items) = opened;
        var fields = new TransactionFields(items);
        EthereumTransaction transaction;
        switch (type, items.Count)
        {
            case (null, LegacyFields):
                transaction = TransactionForms.Legacy(fields);
                break;
            case (null, Eip155Fields):
                var bare = TransactionForms.Legacy(fields);
                transaction = TransactionForms.Bound(bare, fields.Small("chainId"));
                if (
                    !fields.Number("the first zero after the chain id").IsZero
                    || !fields.Number("the second zero after the chain id").IsZero
                )
                    return Malformed("the signature's place in an unsigned EIP-155 transaction is not 0, 0");
                break;
            case ({ } typed, var count) when TransactionForms.Of(typed) is { } form && form.Count == count:
                transaction = form.Read(fields);
                break;
            default:
                return Malformed($"an unsigned transaction of this type doesn't have {items.Count} fields; is it signed already?");
        }

        if (fields.Fault is { } fault)
            return fault;
        if (transaction.Checked().Refusal is { } unusable)
            return unusable;
        return Same(bytes, transaction.EncodeUnsigned(), transaction);
    }

    internal static Outcome<SignedEthereumTransaction> DecodeSigned(ReadOnlySpan<byte> bytes)
    {
        if (!Open(bytes).Is(out var opened, out var refusal))
            return refusal;
        var (type, items) = opened;
        var fields = new TransactionFields(items);
        EthereumTransaction transaction;
        ulong v;
        switch (type, items.Count - SignatureFields)
        {
            case (null, LegacyFields):
                var bare = TransactionForms.Legacy(fields);
                v = fields.Small("v");
                if (v is not (LegacyTransaction.FirstV or LegacyTransaction.FirstV + 1 or >= Eip155Transaction.FirstV))
                    return Malformed("v is neither 27, 28 (no chain) nor 35 or more (EIP-155)");
                transaction = v < Eip155Transaction.FirstV ? bare : TransactionForms.Bound(bare, (v - Eip155Transaction.FirstV) / 2);
                v = (v - (v < Eip155Transaction.FirstV ? LegacyTransaction.FirstV : Eip155Transaction.FirstV)) % 2;
                break;
            case ({ } typed, var count) when TransactionForms.Of(typed) is { } form && form.Count == count:
                transaction = form.Read(fields);
                v = fields.Small("yParity");
                break;
            default:
                return Malformed($"a signed transaction of this type doesn't have {items.Count} fields");
        }

        var (r, s) = (fields.Number("r"), fields.Number("s"));
        if (fields.Fault is { } fault)
            return fault;
        if (!Signature(v, r, s).Is(out var signature, out refusal))
            return refusal;
        if (transaction.Checked().Refusal is { } unusable)
            return unusable;
        var signed = new SignedEthereumTransaction(transaction, signature);
        return Same(bytes, signed.Encoded.Span, signed);
    }

    /// <summary>A signature as transactions and authorisations carry it: r and s in range, low s (EIP-2).</summary>
    internal static Outcome<EcdsaSignature> Signature(ulong yParity, UInt256 r, UInt256 s)
    {
        if (yParity > 1)
            return Malformed("the parity of the signature is neither 0 nor 1");
        Span<byte> compact = stackalloc byte[EcdsaSignature.CompactLength];
        r.WriteBigEndian(compact);
        s.WriteBigEndian(compact[UInt256.Size..]);
        if (!EcdsaSignature.FromCompact(compact, (int)yParity).Is(out var signature, out var refusal))
            return Malformed(refusal.Detail);
        return signature.IsLowS ? signature : Malformed("s of the signature is above half the group order (EIP-2)");
    }

    // The outermost layer: size, type byte, one list.
    private static Outcome<(byte? Type, IReadOnlyList<RlpItem> Items)> Open(ReadOnlySpan<byte> bytes)
    {
        if (bytes.IsEmpty)
            return Malformed("the transaction is empty");
        if (bytes.Length > EthereumTransaction.MaxLength)
            return new Refusal(
                RefusalCode.InputTooLarge,
                $"the transaction has {bytes.Length} bytes, more than {EthereumTransaction.MaxLength}"
            );

        byte? type = bytes[0] >= FirstListPrefix ? null : bytes[0];
        if (type > MaxTypeByte)
            return Malformed("the transaction begins with neither a type nor a list");
        if (type is { } typed && TransactionForms.Of(typed) is null)
            return new Refusal(RefusalCode.InputUnsupported, $"transactions of type {type} are not supported: legacy and 1 to 4 are");

        if (!Rlp.Decode(type is null ? bytes : bytes[1..]).Is(out var item, out var refusal))
            return Malformed(refusal.Detail);
        return item is RlpItem.List list ? (type, list.Items) : Malformed("the transaction is not a list");
    }

    // Every step above is strict already; this makes it certain that what was read is exactly what will be signed or sent.
    private static Outcome<T> Same<T>(ReadOnlySpan<byte> input, ReadOnlySpan<byte> encoded, T decoded)
        where T : class => PublicBytes.Equal(input, encoded) ? decoded : Malformed("the transaction is not in its canonical encoding");

    private static Refusal Malformed(string what) => new(RefusalCode.TransactionMalformed, what);
}
