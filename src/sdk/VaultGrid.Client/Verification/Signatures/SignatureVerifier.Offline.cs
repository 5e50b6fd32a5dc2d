using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Client;

// Signatures that are verified without a grid, under a key that the caller has.
public sealed partial class SignatureVerifier
{
    /// <summary>Verifies a saved answer for a digest or an Ethereum document.</summary>
    /// <param name="answer">The answer.</param>
    /// <param name="request">The request; null to verify only that the answer agrees with itself.</param>
    /// <param name="document">The document that the request names; empty if none.</param>
    /// <param name="account">An extended public key above the signer, with its path; null leaves the signer unverified.</param>
    public static Outcome<VerifiedSignature> Verify(
        SignatureStatus answer,
        RequestDocument? request,
        ReadOnlyMemory<byte> document,
        ExportedKey? account
    )
    {
        ArgumentNullException.ThrowIfNull(answer);
        var expected = request is null
            ? ExpectedAnswer.NamedBy(answer, SignerBelow(account).WithoutRequest("no request was given"))
            : Expect(request, document, account);
        return expected.Then(asked => asked.Verify(answer));
    }

    /// <summary>The same for a raw message, which only its request has.</summary>
    public static Outcome<VerifiedSignature> Verify(MessageSignatureStatus answer, RequestDocument request, ExportedKey? account)
    {
        ArgumentNullException.ThrowIfNull(answer);
        ArgumentNullException.ThrowIfNull(request);
        return Expect(request, default, account).Then(asked => asked.Verify(answer));
    }

    /// <summary>The same for a request's status, with any subject.</summary>
    public static Outcome<VerifiedSignature> Verify(
        RequestStatus answer,
        RequestDocument request,
        ReadOnlyMemory<byte> document,
        ExportedKey? account
    )
    {
        ArgumentNullException.ThrowIfNull(answer);
        ArgumentNullException.ThrowIfNull(request);
        return CheckAbout(request, answer)
            .Then(_ => Expect(request, document, account))
            .Then(asked => asked.Verify(answer, mayBePartial: false));
    }

    /// <summary>The same for the signatures of a Bitcoin document or a batch of digests.</summary>
    public static Outcome<VerifiedSignature> Verify(
        IReadOnlyList<PartSignatureStatus> answer,
        RequestDocument request,
        ReadOnlyMemory<byte> document,
        ExportedKey? account
    )
    {
        ArgumentNullException.ThrowIfNull(answer);
        ArgumentNullException.ThrowIfNull(request);
        return Expect(request, document, account).Then(asked => asked.Verify(answer, mayBePartial: false));
    }

    /// <summary>Verifies a signature of a key-pair Domain: Ed25519 over the message, the others over its SHA-256, RSA with PSS.</summary>
    /// <param name="master">A master key from the Domain's verified document.</param>
    /// <param name="message">The message.</param>
    /// <param name="signature">The signature, as an enclave gives it.</param>
    public static Outcome<VerifiedSignature> Verify(DomainMaster master, ReadOnlyMemory<byte> message, ReadOnlyMemory<byte> signature)
    {
        ArgumentNullException.ThrowIfNull(master);
        if (DomainKeyHandle.SchemeOf(master.Kind) is not (var type, [var algorithm, ..]))
            return ExpectedSignature.Wrong;
        var input = new SignInput(algorithm, algorithm.SignsDigest ? Hash256.Sha256(message.Span).ToArray() : message);
        return ExpectedSignature
            .Of(input, new PublicKeyInfo(type, master.Public))
            .Then(expected => expected.VerifyAll([signature]))
            .Then<VerifiedSignature>(signed => new VerifiedSignature(algorithm, signed, null));
    }

    internal static ExpectedSigner SignerBelow(ExportedKey? account) =>
        account is null
            ? ExpectedSigner.Unknown("no extended public key was given")
            : ExpectedSigner.Below(account.Key, account.Path ?? DerivationPath.Master);

    private static Outcome<ExpectedAnswer> Expect(RequestDocument request, ReadOnlyMemory<byte> document, ExportedKey? account) =>
        request.Request is SignRequest ? ExpectedAnswer.Of(request, document, SignerBelow(account)) : NoSigning(request);
}
