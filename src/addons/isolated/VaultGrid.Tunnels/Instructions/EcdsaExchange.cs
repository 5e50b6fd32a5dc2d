using VaultGrid.Model.Effects;

namespace VaultGrid.Tunnels;

/// <summary>
/// What a device brings to one of the two signers of an ECDSA key in shares, after both have opened a session (SPEC.md, "ECDSA in shares").
/// </summary>
/// <param name="Signers">Both, in the order of their shares.</param>
/// <param name="Letters">All that the other signer has said so far, in sealed pieces.</param>
/// <param name="Piece">Which piece of its next letter the signer is to answer with.</param>
public sealed record EcdsaExchange(IReadOnlyList<EcdsaOpening> Signers, IReadOnlyList<RoundPart> Letters, byte Piece)
    : IWired<EcdsaExchange>
{
    /// <summary>How many holders sign together. The letters of a third would not fit an envelope.</summary>
    public const int SignerCount = 2;

    /// <summary>The longest transaction, message or typed data: letters take the rest of the last envelope.</summary>
    public const int ContentLimit = 8 * 1024;

    /// <summary>The pieces of each letter: the link, and rounds 1 to 3. An answer holds only a third of round 2.</summary>
    public static IReadOnlyList<int> Pieces { get; } = [1, 1, 3, 1];

    /// <summary>What such a key signs with.</summary>
    public static IReadOnlyList<SigningAlgorithm> Algorithms { get; } =
    [
        SigningAlgorithm.EcdsaSecp256k1,
        SigningAlgorithm.EthereumTransaction,
        SigningAlgorithm.EthereumMessage,
        SigningAlgorithm.EthereumTypedData,
    ];

    /// <summary>The digest and the path that a key signs for a subject.</summary>
    public static Outcome<SigningPart> PartOf(KeyView key, Signable subject, SigningReading reading)
    {
        if (!Algorithms.Contains(subject.Algorithm) || reading.Parts is not [{ Tweak: null } part])
            return new Refusal(
                RefusalCode.PolicyAlgorithm,
                $"'{key.Name}' is an ECDSA key in shares: it signs only for Ethereum, and digests"
            );
        if (part.Path.Steps.ContainsAnyInRange(DerivationPath.Hardened, uint.MaxValue))
            return new Refusal(RefusalCode.InputUnsupported, $"'{key.Name}' is a key in shares, which has no hardened paths");
        return subject.Content.Length <= ContentLimit
            ? part
            : new Refusal(
                RefusalCode.InputTooLarge,
                $"an ECDSA key in shares signs at most {ContentLimit} bytes, not {subject.Content.Length}"
            );
    }

    public static EcdsaExchange Read(ref WireReader reader) =>
        new(reader.All<EcdsaOpening>(SignerCount), reader.All<RoundPart>(Pieces.Sum()), reader.U8());

    public void Write(WireWriter writer) => writer.All(Signers).All(Letters).U8(Piece);
}

/// <summary>A signer, and the fresh value with which it has opened its session.</summary>
public sealed record EcdsaOpening(PublicIdentity Holder, Hash256 Value) : IWired<EcdsaOpening>
{
    public static EcdsaOpening Read(ref WireReader reader) => new(PublicIdentity.Read(ref reader), reader.Hash());

    public void Write(WireWriter writer) => writer.Put(Holder).Hash(Value);
}
