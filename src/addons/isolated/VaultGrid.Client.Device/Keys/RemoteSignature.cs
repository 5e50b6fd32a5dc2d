using VaultGrid.Model.Effects;

namespace VaultGrid.Client.Device;

/// <summary>What a node signed, verified against what the device itself read.</summary>
/// <param name="Parts">One signature, or one for each input of a Bitcoin transaction.</param>
/// <param name="Chain">The chain of a transaction, such as <c>eip155:1</c>.</param>
/// <param name="Transaction">The signed transaction, where it is one and is whole.</param>
/// <param name="Bitcoin">The signed PSBT, or a Bitcoin message's proof.</param>
public sealed record RemoteSignature(
    IReadOnlyList<PartSignature> Parts,
    string Chain,
    byte[]? Transaction = null,
    SignedBitcoin? Bitcoin = null
)
{
    internal static Outcome<RemoteSignature> Of(Signable subject, IReadOnlyList<PartSignature> parts)
    {
        if (subject.Explain().Refusal is { } unfit)
            return unfit;
        if (parts.Count == 0)
            return ExpectedSignature.Wrong;

        // The answer came through the node's own tunnel, so the node names the key. That key is tweaked already.
        var named = new PublicKeyInfo(
            subject.Algorithm == SigningAlgorithm.Ed25519 ? KeyType.Ed25519 : KeyType.Secp256k1,
            parts[0].PublicKey
        );
        var asked = (subject with { Tweak = null }).AsRequest().Subject;
        var input = new SignInput(subject.Algorithm, subject.Content) { Path = subject.Path };
        if (!ExpectedSignature.Of(input, named, asked).Is(out var expected, out var refusal))
            return refusal;
        if (!expected.VerifyAll([.. parts.Select(part => new ReadOnlyMemory<byte>(part.Signature))]).Is(out var signed, out refusal))
            return refusal;
        return signed.Parts.Zip(parts, IsWhole).All(holds => holds)
            ? new RemoteSignature(parts, expected.Reading.Chain, signed.Transaction?.ToArray(), signed.Bitcoin)
            : ExpectedSignature.Wrong;
    }

    // The verifier lets Bitcoin do without the recovery id, but these parts promise one wherever the key is a compressed one: for ECDSA.
    private static bool IsWhole(SignaturePart verified, PartSignature part) =>
        PublicBytes.Equal(verified.PublicKey.Span, part.PublicKey)
        && part is { PublicKey.Length: 33, Signature.Length: 65 } or { PublicKey.Length: 32, Signature.Length: 64 };
}
