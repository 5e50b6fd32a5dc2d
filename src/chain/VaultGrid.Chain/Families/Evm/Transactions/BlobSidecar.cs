using System.Security.Cryptography;

namespace VaultGrid.Chain.Evm;

/// <summary>The blobs of a transaction of type 3, with their KZG commitments and proofs. Nodes verify those; this class doesn't.</summary>
public sealed class BlobSidecar
{
    private const int BlobLength = 131_072,
        PointLength = 48,
        CellsPerBlob = 128;

    private readonly IReadOnlyList<byte[]> _blobs,
        _commitments,
        _proofs;

    private BlobSidecar(IReadOnlyList<byte[]> blobs, IReadOnlyList<byte[]> commitments, IReadOnlyList<byte[]> proofs) =>
        (_blobs, _commitments, _proofs) = (blobs, commitments, proofs);

    /// <summary>The hashes by which the transaction names the blobs (EIP-4844).</summary>
    public IReadOnlyList<Hash256> VersionedHashes =>
        [.. _commitments.Select(commitment => new Hash256([0x01, .. SHA256.HashData(commitment).AsSpan(1)]))];

    /// <summary>Takes one commitment for each blob, and either one proof (EIP-4844) or 128 (EIP-7594).</summary>
    /// <returns>The sidecar, or <c>transaction.malformed</c>.</returns>
    public static Outcome<BlobSidecar> Of(IReadOnlyList<byte[]> blobs, IReadOnlyList<byte[]> commitments, IReadOnlyList<byte[]> proofs)
    {
        var isWhole =
            blobs.Count > 0
            && commitments.Count == blobs.Count
            && (proofs.Count == blobs.Count || proofs.Count == CellsPerBlob * blobs.Count)
            && blobs.All(blob => blob.Length == BlobLength)
            && commitments.Concat(proofs).All(point => point.Length == PointLength);
        return isWhole
            ? new BlobSidecar(blobs, commitments, proofs)
            : new Refusal(
                RefusalCode.TransactionMalformed,
                $"each of the 'blobs' has {BlobLength} bytes, one of the 'commitments', "
                    + $"and 1 or {CellsPerBlob} 'proofs' of {PointLength} bytes"
            );
    }

    /// <summary>The form in which nodes take the transaction.</summary>
    internal byte[] Wrap(SignedEthereumTransaction signed)
    {
        RlpItem[] version = _proofs.Count == _blobs.Count ? [] : [RlpItem.Of(1UL)];
        var transaction = Rlp.Decode(signed.Encoded.Span[1..]).Value;
        var wrapper = RlpItem.ListOf([transaction, .. version, ListOf(_blobs), ListOf(_commitments), ListOf(_proofs)]);
        return [signed.Encoded.Span[0], .. wrapper.Encode()];
    }

    private static RlpItem ListOf(IReadOnlyList<byte[]> items) => RlpItem.ListOf(items.Select(item => RlpItem.Of(item)));
}
