namespace VaultGrid.Client;

/// <summary>The signatures of a batch of digests that a copied key has signed in one call.</summary>
public static class BatchSignatures
{
    /// <summary>
    /// The signatures in the items' order; <c>enclave.fault</c> unless each verifies for its item under one public key. That key may be
    /// anybody's: <see cref="SignatureVerifier"/> verifies it too.
    /// </summary>
    /// <param name="request">Your own copy of the batch's request.</param>
    /// <param name="status">The grid's answer.</param>
    public static Outcome<IReadOnlyList<PartSignatureStatus>> Verify(SignRequest request, RequestStatus status)
    {
        ArgumentNullException.ThrowIfNull(request);
        ArgumentNullException.ThrowIfNull(status);
        return Verify(request.Subject, status.Signatures ?? []);
    }

    internal static Outcome<IReadOnlyList<PartSignatureStatus>> Verify(
        SigningSubject subject,
        IReadOnlyList<PartSignatureStatus> signatures
    )
    {
        var wrong = new Refusal(RefusalCode.EnclaveFault, "the signatures in the grid's answer are not those of the batch: don't use them");
        if (signatures.Count is 0 or > BatchDocument.Limit)
            return wrong;
        var signed = new BatchDocument(signatures.Select(signature => new BatchItem(signature.Digest.ToArray())));
        if (signed.SubjectFor(SigningAlgorithm.EcdsaSecp256k1) != subject)
            return wrong;
        if (!PublicKey.Parse(signatures[0].PublicKey.Span).Is(out var key, out _))
            return wrong;
        return signatures.All(Verifies) ? signatures.ToList() : wrong;

        bool Verifies(PartSignatureStatus one) =>
            PublicBytes.Equal(one.PublicKey.Span, signatures[0].PublicKey.Span)
            && EcdsaSignature.FromCompact(one.Signature.Span).Is(out var signature, out _)
            && key.Verify(one.Digest.AsSpan(), signature);
    }
}
