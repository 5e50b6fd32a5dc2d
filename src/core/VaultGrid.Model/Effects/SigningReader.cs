using System.Collections.Immutable;
using System.Text;
using System.Text.Unicode;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>Reads what a signing request means: the one place where enclaves, grid and approvers' tools learn it.</summary>
public static class SigningReader
{
    /// <summary>Reads what a request has signed, with the well-known tokens.</summary>
    /// <param name="request">The request.</param>
    /// <param name="document">The document that its subject names; empty where it names none.</param>
    public static Outcome<SigningReading> Read(SignRequest request, ReadOnlySpan<byte> document)
    {
        ArgumentNullException.ThrowIfNull(request);
        return Read(request.Subject, request.Path, document, TokenBook.BuiltIn);
    }

    /// <summary>Reads what an account is to sign.</summary>
    /// <param name="asked">What.</param>
    /// <param name="path">The account's path.</param>
    /// <param name="document">The document that it names; empty where it names none.</param>
    /// <param name="tokens">The tokens whose amounts are told in whole units.</param>
    /// <returns>What it means; or why it can't be read, or must not be signed.</returns>
    public static Outcome<SigningReading> Read(SigningSubject asked, DerivationPath path, ReadOnlySpan<byte> document, TokenBook tokens)
    {
        ArgumentNullException.ThrowIfNull(asked);
        ArgumentNullException.ThrowIfNull(path);
        ArgumentNullException.ThrowIfNull(tokens);
        return asked switch
        {
            SigningSubject.Digest digest => Raw("a raw digest", [new SigningPart(path, digest.Value)]),
            SigningSubject.Message message => Raw(
                "raw bytes",
                message is { Tweak: { } tweak, Bytes.Length: Hash256.Length }
                    ? [new SigningPart(path, new Hash256(message.Bytes.Span), tweak)]
                    : []
            ),
            SigningSubject.EthereumTransaction transaction => ReadTransaction(path, transaction.Unsigned.Span, tokens),
            SigningSubject.Document subject => ReadDocument(path, subject, document, tokens)
                .Then<SigningReading>(reading => reading with { PayeePath = subject.PayeePath }),
            SigningSubject.Batch => new Refusal(RefusalCode.RequestAction, "a batch is read and judged item by item"),
            _ => throw new InvalidOperationException("An unlisted signing subject."),
        };
    }

    private static SigningReading Raw(string what, ImmutableArray<SigningPart> parts) =>
        new()
        {
            Parts = parts,
            Effects =
            [
                new Effect
                {
                    Kind = EffectKind.Call,
                    Chain = "",
                    Text = $"signs {what}: nobody can see what the signature does",
                },
            ],
            Warnings = ["approve it only if you know by other means what is signed"],
        };

    private static Outcome<SigningReading> ReadDocument(
        DerivationPath path,
        SigningSubject.Document subject,
        ReadOnlySpan<byte> document,
        TokenBook tokens
    )
    {
        if (document.Length > SigningSubject.Document.Limit)
            return new Refusal(RefusalCode.InputTooLarge, $"what is signed has at most {SigningSubject.Document.Limit} bytes");
        return subject.Algorithm switch
        {
            SigningAlgorithm.EthereumTransaction => ReadTransaction(path, document, tokens),
            SigningAlgorithm.EthereumTypedData => TypedData
                .Parse(document.ToArray())
                .Then<SigningReading>(data => TypedDataReading.Of(data, path, tokens)),
            SigningAlgorithm.EthereumMessage => PersonalMessageReading.Of(document, path),
            SigningAlgorithm.BitcoinTransaction => ReadPsbt(path, subject.Account!, document),
            SigningAlgorithm.BitcoinMessage => ReadMessage(path, subject.Account!, document, BitcoinMessageFormat.Simple),
            SigningAlgorithm.BitcoinMessageLegacy => ReadMessage(path, subject.Account!, document, BitcoinMessageFormat.Legacy),
            _ => new Refusal(RefusalCode.RequestMalformed, $"no document is signed with {subject.Algorithm.Name()}"),
        };
    }

    private static Outcome<SigningReading> ReadTransaction(DerivationPath path, ReadOnlySpan<byte> unsigned, TokenBook tokens) =>
        EthereumTransaction.DecodeUnsigned(unsigned).Then<SigningReading>(transaction => EthereumReading.Of(transaction, path, tokens));

    private static Outcome<SigningReading> ReadPsbt(DerivationPath path, ExtendedPublicKey key, ReadOnlySpan<byte> document)
    {
        if (path.Depth > 0 && BitcoinAccount.Of(path, key).Refusal is { } noAccount)
            return noAccount;
        return Psbt.Parse(document).Then(psbt => PsbtReading.Of(psbt, path, key));
    }

    private static Outcome<SigningReading> ReadMessage(
        DerivationPath path,
        ExtendedPublicKey key,
        ReadOnlySpan<byte> document,
        BitcoinMessageFormat format
    )
    {
        if (key.Depth > path.Depth)
            return new Refusal(RefusalCode.InputMalformed, $"{path} does not lead to an address");
        if (
            !BitcoinAccount.OfMessage(path, key, format).Is(out var account, out var refusal)
            || !Text(document).Is(out var text, out refusal)
        )
            return refusal;
        return BitcoinMessageReading.Of(text, account, path, format);
    }

    private static Outcome<string> Text(ReadOnlySpan<byte> document) =>
        Utf8.IsValid(document)
            ? Encoding.UTF8.GetString(document)
            : new Refusal(RefusalCode.InputMalformed, "the message is no text in UTF-8");
}
