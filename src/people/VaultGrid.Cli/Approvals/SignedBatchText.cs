using VaultGrid.Client;

namespace VaultGrid.Cli.Approvals;

/// <summary>The signatures of a batch of digests, verified here.</summary>
internal static class SignedBatchText
{
    /// <summary>The lines of a filed request; null unless it is such a batch.</summary>
    public static IEnumerable<Report.Part>? Lines(RequestStatus status)
    {
        if (
            !RequestDocument.Parse((status.Request ?? default).Span).Is(out var filed, out _)
            || filed.Request is not SignRequest { Subject: SigningSubject.Batch } request
        )
            return null;
        var signatures = BatchSignatures.Verify(request, status).OrEnd();
        return
        [
            new Report.Part.Field("public key", Hex.Encode(signatures[0].PublicKey.Span)),
            new Report.Part.Table(["digest", "r and s"], [.. signatures.Select(Row)]),
        ];
    }

    private static IReadOnlyList<string> Row(PartSignatureStatus one) => [one.Digest.ToString(), Hex.Encode(one.Signature.Span)];
}
