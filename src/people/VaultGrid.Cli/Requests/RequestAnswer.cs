using VaultGrid.Client;

namespace VaultGrid.Cli.Requests;

/// <summary>A request's status with its verified signature.</summary>
/// <param name="Status">The grid's answer.</param>
/// <param name="Signed">The verifier's result; null if there is no signature to show.</param>
/// <param name="IsAtAnySite">True if any site may be asked about the request.</param>
internal sealed record RequestAnswer(RequestStatus Status, VerifiedSignature? Signed, bool IsAtAnySite = false)
{
    /// <summary>True if the request's execution must bring a signature. A batch whose items are signed one by one has none.</summary>
    public static bool AlwaysSigns(Request? request) => request is SignRequest { Subject: not SigningSubject.Batch };

    /// <summary>True if an execution has brought a signature, or should have.</summary>
    public static bool NeedsVerifying(Request? request, RequestStatus executed) =>
        AlwaysSigns(request) || SignatureVerifier.HasSignature(executed);
}
