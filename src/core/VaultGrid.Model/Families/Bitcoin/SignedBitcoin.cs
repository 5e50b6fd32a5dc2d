using System.Text;
using VaultGrid.Crypto.Bitcoin;

namespace VaultGrid.Model.Effects;

/// <summary>
/// What the signatures of a Bitcoin document make of it: anybody can put them together, and what doesn't verify is refused.
/// </summary>
/// <param name="Psbt">The PSBT with the signatures, Base64; null for a message.</param>
/// <param name="Transaction">The whole transaction as the network takes it, where nobody else has to sign.</param>
/// <param name="Message">A message's signature as people pass it on, Base64.</param>
public sealed record SignedBitcoin(string? Psbt = null, ReadOnlyMemory<byte>? Transaction = null, string? Message = null)
{
    /// <summary>The id by which nodes and explorers know the whole transaction.</summary>
    public string? TransactionId => Transaction is { } whole ? BitcoinTransaction.Parse(whole.Span).Value.Id.ToString() : null;

    /// <summary>Puts them together.</summary>
    /// <param name="request">The request that had the document signed.</param>
    /// <param name="document">The document.</param>
    /// <param name="signatures">One for each part of its reading.</param>
    public static Outcome<SignedBitcoin> Of(SignRequest request, ReadOnlySpan<byte> document, IReadOnlyList<KeySignature> signatures)
    {
        ArgumentNullException.ThrowIfNull(request);
        return Of(request.Subject, request.Path, document, signatures);
    }

    /// <summary>Puts them together without a request.</summary>
    /// <param name="asked">The document's algorithm and account.</param>
    /// <param name="path">The path that signed.</param>
    /// <param name="document">The document.</param>
    /// <param name="signatures">One for each part of its reading.</param>
    public static Outcome<SignedBitcoin> Of(
        SigningSubject asked,
        DerivationPath path,
        ReadOnlySpan<byte> document,
        IReadOnlyList<KeySignature> signatures
    )
    {
        ArgumentNullException.ThrowIfNull(path);
        ArgumentNullException.ThrowIfNull(signatures);
        if (asked is not SigningSubject.Document { Account: { } key } subject)
            throw new ArgumentException("The subject is no Bitcoin document.", nameof(asked));
        if (subject.Algorithm == SigningAlgorithm.BitcoinTransaction)
        {
            if (!Crypto.Bitcoin.Psbt.Parse(document).Then(psbt => psbt.WithSignatures(signatures)).Is(out var signed, out var refusal))
                return refusal;
            return new SignedBitcoin(
                signed.ToString(),
                signed.ToTransaction().Is(out var whole, out _) ? whole.ToBytes() : default(ReadOnlyMemory<byte>?),
                null
            );
        }

        if (signatures is not [var signature])
            return new Refusal(RefusalCode.InputMalformed, "a message has one signature");
        var format = subject.Algorithm == SigningAlgorithm.BitcoinMessage ? BitcoinMessageFormat.Simple : BitcoinMessageFormat.Legacy;
        var text = Encoding.UTF8.GetString(document);
        return BitcoinAccount
            .OfMessage(path, key, format)
            .Then(account => BitcoinMessageReading.Message(text, account, path))
            .Then(message => message.Finish(format, signature))
            .Then<SignedBitcoin>(proof => new SignedBitcoin(null, null, proof));
    }
}
