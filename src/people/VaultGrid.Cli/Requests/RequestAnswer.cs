using VaultGrid.Client;

namespace VaultGrid.Cli.Requests;

/// <summary>A request's status with its verified signature.</summary>
/// <param name="Status">The grid's answer.</param>
/// <param name="Signed">The verifier's result; null if there is no signature to show.</param>
/// <param name="IsAtAnySite">True if any site may be asked about the request.</param>
internal sealed record RequestAnswer(RequestStatus Status, VerifiedSignature? Signed, bool IsAtAnySite = false)
{
    /// <summary>
    /// True if the request's execution must bring a signature. A batch has none if its items are signed one by one: those of any but a
    /// cluster key, and transactions. The request doesn't say whether its key is shared, but no relay can forge the evidence of that.
    /// </summary>
    public static async Task<bool> MustSignAsync(Invocation run, Request request) =>
        request is SignRequest { Subject: SigningSubject.Batch } batch
            ? batch is { Algorithm: SigningAlgorithm.EcdsaSecp256k1, Clusters: null }
                && (await run.SharedKeys.VerifyAsync(batch.Key, run.Cancellation)).Refusal is not null
            : request is SignRequest;
}
