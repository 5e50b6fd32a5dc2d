using System.Security.Cryptography;

namespace VaultGrid.Protocols;

/// <summary>A holder's signature with its share: Schnorr's proof that it knows the share, bound to a statement and the version.</summary>
/// <remarks>
/// Whoever makes f + 1 proofs under one public side knows f + 1 points of its polynomial, and so the key. That holds for a forged public
/// side too, if its constant term is the public key. A verifier therefore needn't know who the holders are, or how many may lie.
/// </remarks>
public static class ShareProof
{
    /// <summary>Signs a statement with a share.</summary>
    public static byte[] Make(KeyShare share, Hash256 statement, RandomNumberGenerator random)
    {
        ArgumentNullException.ThrowIfNull(share);
        var binding = Binding(share.Key, statement);
        var proof = PossessionProof.Make(binding, share.Index, share.Secret, share.Key.PublicShare(share.Index), random);
        return new WireWriter().Element(proof.R).Scalar(proof.Mu).ToArray();
    }

    /// <summary>True where the holder of this share of this version signed the statement.</summary>
    public static bool Holds(SharedKey key, PartyIndex holder, Hash256 statement, ReadOnlySpan<byte> proof)
    {
        ArgumentNullException.ThrowIfNull(key);
        var reader = new WireReader(proof);
        var read = new PossessionProof(reader.Element(key.Group), reader.Scalar(key.Group));

        // A forged polynomial may be 0 at a holder's place, and the identity has no encoding.
        return reader.AtEnd
            && key.Parameters.Has(holder)
            && key.PublicShare(holder) is { IsIdentity: false } share
            && read.Holds(Binding(key, statement), holder, share);
    }

    /// <summary>How many of some proofs hold; they stand in the order of the shares.</summary>
    public static int Count(SharedKey key, Hash256 statement, IEnumerable<ReadOnlyMemory<byte>> proofs) =>
        proofs.Where((proof, place) => Holds(key, new PartyIndex(place + 1), statement, proof.Span)).Count();

    private static Hash256 Binding(SharedKey key, Hash256 statement) =>
        Tagged.Hash("share-proof", new WireWriter().Bytes(key.ToBytes()).Hash(statement).Written);
}
