namespace VaultGrid.Crypto.Bitcoin;

/// <summary>
/// The id of a Bitcoin transaction: SHA-256 twice over all but its witnesses. Written backwards and without 0x, as everybody else writes
/// it.
/// </summary>
/// <param name="Hash">The hash as it was computed, and as transactions hold it.</param>
public readonly record struct TransactionId(Hash256 Hash)
{
    /// <summary>The id of a serialisation without witnesses.</summary>
    internal static TransactionId Of(ReadOnlySpan<byte> serialised) => new(Hash256.Sha256(Hash256.Sha256(serialised).AsSpan()));

    /// <summary>64 lower-case hex digits, the last byte first.</summary>
    public override string ToString()
    {
        Span<byte> bytes = stackalloc byte[Hash256.Length];
        Hash.CopyTo(bytes);
        bytes.Reverse();
        return Hex.Encode(bytes)[2..];
    }
}

/// <summary>Which output of which transaction.</summary>
/// <param name="Transaction">The transaction.</param>
/// <param name="Index">The output's place, from 0.</param>
public readonly record struct Outpoint(TransactionId Transaction, uint Index)
{
    /// <summary>Such as <c>4d3c…:1</c>.</summary>
    public override string ToString() => $"{Transaction}:{Index}";
}
