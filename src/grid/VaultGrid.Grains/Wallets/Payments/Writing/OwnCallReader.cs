namespace VaultGrid.Grains.Wallets;

/// <summary>Reads the own calls that clients send along with their signatures. Only enclaves verify them.</summary>
internal static class OwnCallReader
{
    /// <summary>What a call for this transaction asks; null for any other bytes.</summary>
    public static SignRequest? RequestFor(PaymentVersion version, ReadOnlyMemory<byte> call) =>
        CallDocument.Is(call.Span)
        && RecentRequests.Read(call.Span).Is(out var document, out _)
        && document.Request is SignRequest { Subject: SigningSubject.Document named } request
        && named.Hash == Hash256.Sha256(version.Transaction.Span)
            ? request
            : null;
}
