using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Requests;
using VaultGrid.Client;
using VaultGrid.Client.Secrets;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Cli.Approvals;

/// <summary>
/// Checks a site's answer to a signing request under the shared key itself: a site could sign the same with a key of its own.
/// </summary>
internal static class SharedSignature
{
    public static RequestStatus Verified(VerifiedKey key, SignRequest request, byte[]? document, RequestStatus status)
    {
        switch (request.Subject, status)
        {
            case (SigningSubject.Message, { Message: { } message, Signature: null, Signatures: null }):
                _ = MessageMatches.Check(request, message, key);
                break;
            case (SigningSubject.Document { Account: not null }, { Signatures: { } parts, Message: null, Signature: null }):
                CheckParts(request, document!, parts);
                break;
            case (
                not (SigningSubject.Message or SigningSubject.Document { Account: not null }),
                { Signature: { } ecdsa, Message: null, Signatures: null }
            ):
                CheckEcdsa(key, request, document, ecdsa);
                break;
            default:
                throw Wrong();
        }

        // What will be shown must not be refused only then, when no other site is asked any more.
        _ = StatusText.Report(status);
        return status;
    }

    // The request names the account, and a signature is verified as it is put in its place.
    private static void CheckParts(SignRequest request, byte[] document, IReadOnlyList<PartSignatureStatus> parts)
    {
        _ = SignedBitcoinText.Report(request, document, parts, file: null);
        if (parts.DistinctBy(part => Hex.Encode(part.Signature.Span)).Count() != SigningReader.Read(request, document).OrEnd().Parts.Length)
            throw Wrong();
    }

    private static void CheckEcdsa(VerifiedKey key, SignRequest request, byte[]? document, SignatureStatus answer)
    {
        SignatureMatches.Check(request, document, SignatureText.Verified(answer));
        var signature = EcdsaSignature.FromCompact([.. answer.R.Span, .. answer.S.Span], answer.V).Value;
        if (!PublicBytes.Equal(key.PublicKeyOf(request.Path, null).OrEnd(), answer.PublicKey.Span))
            throw Wrong();
        if (!PublicBytes.Equal(signature.ToDer(), answer.Signature.Span))
            throw Wrong();
        if (answer.RawTransaction is not { IsEmpty: false } raw)
            return;
        if (!PublicBytes.Equal(EthereumTransaction.DecodeSigned(raw.Span).Value.Transaction.EncodeSigned(signature), raw.Span))
            throw Wrong();
    }

    private static CommandEndedException Wrong() =>
        CommandEndedException.Refused(
            new Refusal(RefusalCode.EnclaveFault, "the grid's answer is not this key's signature of what was asked: don't use it")
        );
}
