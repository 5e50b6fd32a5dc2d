namespace VaultGrid.Grains.Wallets;

/// <summary>Decodes the signing request that is stored with a payment's transaction.</summary>
internal static class StoredSigningRequests
{
    public static SignRequest ReadRequest(this PaymentVersion version) =>
        (SignRequest)RecentRequests.Read(version.Request.Span).Value.Request;

    public static SubmitRequest ToSubmitCommand(this PaymentVersion version, string caller) =>
        new(version.Request, version.ReadRequest().Subject is SigningSubject.Document ? version.Transaction : default, caller);
}
