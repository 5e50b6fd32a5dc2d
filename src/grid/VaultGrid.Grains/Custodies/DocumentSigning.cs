using Microsoft.Extensions.Options;
using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Signing;
using VaultGrid.Model.Effects;

namespace VaultGrid.Grains.Custodies;

/// <summary>
/// Signs a document's parts one after the other, for keys that take a session for each signature. What the request has signed already
/// stays: where time runs out or a silo goes, the attempt has the signatures so far, and the next one goes on.
/// </summary>
internal sealed class DocumentSigning(IGrainFactory grains, IOptions<GridGrainOptions> options, TimeProvider time)
{
    /// <param name="report">The request.</param>
    /// <param name="signPart">Signs an encoded <see cref="RequestPart"/>.</param>
    public async Task<Attempt> SignAsync(RequestReport report, Func<ReadOnlyMemory<byte>, Task<PartAttempt>> signPart)
    {
        if (!DocumentParts.Read(report.Request, report.Document).Is(out var parts, out var refusal))
            return new Attempt(refusal, []);
        var all = parts.Reading.Parts;
        var signatures = SignedBefore(report, parts.Reading);
        var begun = signatures.Count;
        var session = report.Session;
        var blames = new Blames();
        var started = time.GetTimestamp();
        while (true)
        {
            var number = signatures.Count;
            if (number > begun && time.GetElapsedTime(started) > options.Value.SigningPatience)
                return Unfinished();

            var asked = new RequestPart(report.Request, report.Document, number).ToBytes();
            PartAttempt signed;
            try
            {
                signed = await signPart(asked);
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
    private static ImmutableArray<PartSignatureReport>.Builder SignedBefore(RequestReport report, SigningReading reading)
    {
        var signed = ImmutableArray.CreateBuilder<PartSignatureReport>(reading.Parts.Length);
        if (!report.Signatures.IsDefaultOrEmpty)
            signed.AddRange(
                report
                    .Signatures.Zip(reading.Parts[..^1])
                    .TakeWhile(pair => pair.First.Digest == pair.Second.Digest)
                    .Select(pair => pair.First)
            );
        return signed;
    }
}
