using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Signing;

/// <summary>
/// A session that has run as far as it can without a request. It holds no secret: the nonces are in the signers' enclaves, which spend them
/// on the first request that they get.
/// </summary>
/// <param name="Plan">The session's plan.</param>
/// <param name="Signers">The signers, in the plan's order.</param>
/// <param name="Steps">The steps so far, for the journal.</param>
/// <param name="Broadcasts">The broadcasts so far, such as nonce commitments.</param>
internal sealed record Presignature(
    SessionPlan Plan,
    ImmutableArray<NodeId> Signers,
    ImmutableArray<SessionStepEntry> Steps,
    ImmutableArray<SessionPacket> Broadcasts
);

/// <summary>A key's pool of presignatures, in this grain or in another.</summary>
internal interface IPresignatures
{
    /// <summary>Takes one out for good, even if its try then fails; null where none suits the job.</summary>
    ValueTask<Presignature?> TakeAsync(SigningJob job, CancellationToken cancellationToken);

    /// <summary>Discards those with a node, whose enclave may have forgotten them.</summary>
    void Drop(NodeId node);
}
