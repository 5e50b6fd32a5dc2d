using System.Collections.Immutable;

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
            IInlineTransaction inline => ReadAs(inline.Algorithm, path, account: null, inline.Unsigned.Span, tokens),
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
        return ReadAs(subject.Algorithm, path, subject.Account, document, tokens);
    }

    private static Outcome<SigningReading> ReadAs(
        SigningAlgorithm algorithm,
        DerivationPath path,
        ExtendedPublicKey? account,
        ReadOnlySpan<byte> document,
        TokenBook tokens
    ) =>
        algorithm.Family() is { } family
            ? family.Read(algorithm, path, account, document, tokens)
            : new Refusal(RefusalCode.RequestMalformed, $"no document is signed with {algorithm.Name()}");
}
