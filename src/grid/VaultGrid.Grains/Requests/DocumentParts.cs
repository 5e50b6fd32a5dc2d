using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Signing;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Approvals;

/// <summary>
/// A request to sign a document, as the grid reads it: to know how many signatures it takes and to verify them. Enclaves read their own.
/// </summary>
/// <param name="Request">The request.</param>
/// <param name="Reading">What its document means.</param>
internal sealed record DocumentParts(SignRequest Request, SigningReading Reading)
{
    private static readonly ReadingMemory Memory = new();

    /// <summary>Reads both.</summary>
    public static Outcome<DocumentParts> Read(ReadOnlyMemory<byte> request, ReadOnlyMemory<byte> document)
    {
        if (!RequestDocument.ParseAsked(request.Span).Is(out var parsed, out var refusal))
            return refusal;
        return parsed.Request is SignRequest { Subject: SigningSubject.Document subject } sign
            ? Memory
                .Read(subject, sign.Path, document.Span, TokenBook.BuiltIn)
                .Then<DocumentParts>(reading => new DocumentParts(sign, reading))
            : new Refusal(RefusalCode.RequestAction, "the request has no document signed");
    }

    /// <summary>The signatures that one node made of all parts.</summary>
    public static ImmutableArray<PartSignatureReport> Report(RequestReport report, Performed.PartsSigned signed) =>
        Read(report.Request, report.Document).Is(out var parts, out _) && parts.Reading.Parts.Length == signed.Signatures.Count
            ?
            [
                .. parts.Reading.Parts.Zip(signed.Signatures, (part, signature) =>
                    new PartSignatureReport(part.Path.ToString(), part.Digest, signature.PublicKey, signature.Signature)
                ),
            ]
            : throw new InvalidOperationException("An enclave signed what this silo can't read.");

    /// <summary>
    /// Has holders of a key sign one part after the other: in a session of several clusters, or of a shared key's holders. What the request
    /// has signed already stays; where time runs out or a silo goes, the attempt has the signatures so far, and the next one goes on.
    /// </summary>
    public static async Task<Attempt> SignAsync(
        IGrainFactory grains,
        RequestReport report,
        bool isShared,
        ImmutableArray<GivenApproval> approvals,
        TimeSpan patience,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        if (!Read(report.Request, report.Document).Is(out var parts, out var refusal))
            return new Attempt(refusal, []);
        var (all, signatures, started) = (parts.Reading.Parts, parts.SignedOf(report), time.GetTimestamp());
        var (session, begun, blames) = (report.Session, signatures.Count, new Blames());
        while (true)
        {
            var number = signatures.Count;
            if (number > begun && time.GetElapsedTime(started) > patience)
                return Unfinished();

            var asked = new RequestPart(report.Request, report.Document, number).ToBytes();
            Signed signed;
            try
            {
                signed = isShared
                    ? await BySharesAsync(grains, parts.Request.Key, new SignMessage(asked, approvals), cancellationToken)
                    : await InSessionAsync(
                        grains,
                        new SessionOrder(parts.Request.Key, report.Clusters, asked, approvals, default),
                        cancellationToken
                    );
            }
            catch (Exception exception) when (number > begun && exception.MayPass())
            {
                return Unfinished();
            }

            // A request names its last session alone: nobody would find the journal of the one before.
            if (number > begun && session is { } before)
                await SessionRuns.DropAsync(grains, before);
            session = signed.Session;
            if (!signed.Outcome.Is(out var made, out refusal))
                return Cut(refusal);
            foreach (var blame in made.Blamed)
                blames.Add(blame);

            // A document that always has one part has the answer of a single signature.
            if (parts.Request.Subject is SigningSubject.Document { IsSignedInParts: false })
                return Done(new Carried(made.Node, made.Signature, parts.Request.Key));
            signatures.Add(new PartSignatureReport(all[number].Path.ToString(), all[number].Digest, made.PublicKey, made.Bytes));
            if (signatures.Count == all.Length)
                return Done(new Carried(made.Node, null, parts.Request.Key) { Signatures = signatures.ToImmutable() });
        }

        Attempt Done(Carried carried) => new(carried with { Blamed = blames.ToReports() }, [], session);

        Attempt Unfinished() =>
            Cut(
                new Refusal(
                    RefusalCode.GridUnavailable,
                    $"{signatures.Count} of {all.Length} inputs are signed; execute the request again for the others"
                )
            );

        Attempt Cut(Refusal why) => new(why, [], session) { Signatures = signatures.ToImmutable() };
    }

    // Those that were made before this was called, as long as they are of the parts that are read now. One is always left to be made.
    private ImmutableArray<PartSignatureReport>.Builder SignedOf(RequestReport report)
    {
        var signed = ImmutableArray.CreateBuilder<PartSignatureReport>(Reading.Parts.Length);
        if (!report.Signatures.IsDefaultOrEmpty)
            signed.AddRange(
                report
                    .Signatures.Zip(Reading.Parts[..^1])
                    .TakeWhile(pair => pair.First.Digest == pair.Second.Digest)
                    .Select(pair => pair.First)
            );
        return signed;
    }

    private static async Task<Signed> InSessionAsync(IGrainFactory grains, SessionOrder order, CancellationToken cancellationToken)
    {
        var ended = await SessionRuns.RunAsync(grains, order, cancellationToken);
        return ended.Signature is { } signature
            ? new Signed(
                new Made(signature.Node, signature.PublicKey, (byte[])[.. signature.R.Span, .. signature.S.Span], signature, []),
                ended.Session
            )
            : new Signed(ended.Refusal!.ToRefusal(), ended.Session);
    }

    private static async Task<Signed> BySharesAsync(
        IGrainFactory grains,
        Hash256 key,
        SignMessage message,
        CancellationToken cancellationToken
    )
    {
        var signed = await grains.GetGrain<ISharedKeyGrain>(key.ToString()).SignAsync(message, cancellationToken);
        return new Signed(
            signed.ToOutcome().Then<Made>(made => new Made(made.Signers[0], made.PublicKey, made.Signature, made.Ecdsa, made.Blamed)),
            null
        );
    }

    private sealed record Made(
        NodeId Node,
        ReadOnlyMemory<byte> PublicKey,
        ReadOnlyMemory<byte> Bytes,
        SignatureReport? Signature,
        ImmutableArray<BlameReport> Blamed
    );

    private sealed record Signed(Outcome<Made> Outcome, Hash256? Session);
}
