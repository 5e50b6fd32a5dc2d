using VaultGrid.Crypto.Ethereum;
using VaultGrid.Crypto.Merkle;
using VaultGrid.Model.Wire;

namespace VaultGrid.Model;

/// <summary>One signature of a batch.</summary>
/// <param name="Bytes">A digest of 32 bytes, or an unsigned Ethereum transaction.</param>
/// <param name="FeeCeiling">As <see cref="SignRequest.FeeCeiling"/>, for this transaction alone.</param>
public sealed record BatchItem(ReadOnlyMemory<byte> Bytes, UInt256? FeeCeiling = null)
{
    /// <summary>The largest transaction, in bytes.</summary>
    public const int Limit = 16 * 1024;

    private const int CeilingDigits = 78;

    /// <summary>The subject that a request for this item alone would have.</summary>
    public Outcome<SigningSubject> SubjectFor(SigningAlgorithm algorithm)
    {
        if (algorithm.Form()?.Inline is { } inline)
            return inline(Bytes);
        return algorithm == SigningAlgorithm.EcdsaSecp256k1 && Bytes.Length == Hash256.Length && FeeCeiling is null
            ? new SigningSubject.Digest(new Hash256(Bytes.Span))
            : new Refusal(RefusalCode.RequestMalformed, "a batch's item is a transaction, or a digest of 32 bytes without a fee ceiling");
    }

    internal Hash256 Leaf(WireWriter scratch)
    {
        Write(scratch.Clear(), this);
        return MerkleHash.Leaf(scratch.Written);
    }

    internal static void Write(WireWriter writer, BatchItem item) => writer.Bytes(item.Bytes.Span).Text(item.FeeCeiling?.ToString() ?? "");

    internal static BatchItem Take(ref WireReader reader)
    {
        var bytes = reader.Bytes(Limit).ToArray();
        var digits = reader.Text(CeilingDigits);
        if (digits.Length == 0)
            return new BatchItem(bytes);
        if (!UInt256.TryParse(digits, out var ceiling) || ceiling.ToString() != digits)
            reader.Fail("a fee ceiling is no decimal number");
        return new BatchItem(bytes, ceiling);
    }
}
