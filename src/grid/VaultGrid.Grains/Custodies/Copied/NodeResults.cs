using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Clusters;
using VaultGrid.Grains.Keys;

namespace VaultGrid.Grains.Custodies;

/// <summary>Turns one enclave's answer into a request's result.</summary>
internal static class NodeResults
{
    public static Carried Of(Served<Performed> served, Request request, RequestReport report) =>
        served.Value switch
        {
            Performed.PartsSigned signed => new(served.Node, null, ((SignRequest)request).Key)
            {
                Signatures = request is SignRequest { Subject: SigningSubject.Batch } batch
                    ? OfBatch(batch, report, signed)
                    : OfDocument(report, signed),
            },
            Performed.Signed signed => new(
                served.Node,
                SignatureReports.Of(signed.Signature, ((SignRequest)request).Path.ToString(), served.Node),
                ((SignRequest)request).Key
            ),
            Performed.MessageSigned signed => new(served.Node, null, ((SignRequest)request).Key)
            {
                Message = new MessageSignatureReport(
                    ((SignRequest)request).Algorithm.Name(),
                    signed.Signature,
                    signed.PublicKey,
                    ((SignRequest)request).Path.ToString(),
                    Version: 1,
                    [served.Node],
                    [],
                    IsPooled: false
                ),
            },
            Performed.KeyCreated created => new(served.Node, null, Hash256.Of("birth-record", created.Evidence.Birth.Document.Span)),
            Performed.Recorded => new(served.Node, null, request.ExistingKey()),
            Performed.Moved or Performed.TrustSealed => new(served.Node, null, null),
            Performed.AlarmsCleared => new(served.Node, null, ((ClearAlarmsRequest)request).Key),
            _ => throw new InvalidOperationException("An unlisted result."),
        };

    private static ImmutableArray<PartSignatureReport> OfBatch(SignRequest request, RequestReport report, Performed.PartsSigned signed)
    {
        var path = request.Path.ToString();
        return
        [
            .. BatchDocument
                .ItemsOf(report.Document.Span)
                .Value.Zip(signed.Signatures, (item, signature) =>
                    new PartSignatureReport(path, new Hash256(item.Bytes.Span), signature.PublicKey, signature.Signature)
                ),
        ];
    }

    private static ImmutableArray<PartSignatureReport> OfDocument(RequestReport report, Performed.PartsSigned signed) =>
        DocumentParts.Read(report.Request, report.Document).Is(out var parts, out _)
        && parts.Reading.Parts.Length == signed.Signatures.Count
            ?
            [
                .. parts.Reading.Parts.Zip(signed.Signatures, (part, signature) =>
                    new PartSignatureReport(part.Path.ToString(), part.Digest, signature.PublicKey, signature.Signature)
                ),
            ]
            : throw new InvalidOperationException("An enclave signed what this silo can't read.");
}
