namespace VaultGrid.Grains;

/// <summary>
/// One key that nodes generated together (key: the hash of its birth record): its public data, its versions, its use. Nothing in it is
/// trusted by enclaves; they check every version's votes, and every request and call, themselves.
/// </summary>
[Alias("vg.shared.v1")]
public interface ISharedKeyGrain : IGrainWithStringKey
{
    /// <summary>The key, its holders asked now; <c>key.unknown</c>.</summary>
    [Alias("get")]
    Task<Answer<SharedKeyReport>> GetAsync(CancellationToken cancellationToken);

    /// <summary>The key without its holders' states, so that nobody waits for a silent one; <c>key.unknown</c>.</summary>
    /// <remarks>Until a new activation has heard the holders, a call for a key with rules waits up to a second for them.</remarks>
    [Alias("known")]
    Task<Answer<SharedKeyReport>> GetKnownAsync(CancellationToken cancellationToken);

    /// <summary>Who has the shares of the version in force; <c>key.unknown</c>.</summary>
    /// <param name="fresh">Whether the holders are asked now. Otherwise their last answers about this version will do.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    [Alias("shares")]
    Task<Answer<SharesReport>> GetSharesAsync(bool fresh, CancellationToken cancellationToken);

    /// <summary>What the grid has stored of it, if it is in use. No holder and no other site is asked.</summary>
    [Alias("stored")]
    Task<Answer<SharedKeyReport>> GetStoredAsync(CancellationToken cancellationToken);

    /// <summary>Its policy in force, without asking a holder; <c>key.unknown</c>.</summary>
    [Alias("policy")]
    Task<Answer<PolicyNews>> GetPolicyAsync(CancellationToken cancellationToken);

    /// <summary>What holders sign about it, for whoever believes no silo.</summary>
    [Alias("evidence")]
    Task<Answer<SharedKeyEvidenceReport>> GetEvidenceAsync(CancellationToken cancellationToken);

    /// <summary>Takes a version that came out of a ceremony, with what proves it.</summary>
    [Alias("learn")]
    Task<Answer<Nothing>> LearnAsync(LearnSharedKey command, CancellationToken cancellationToken);

    /// <summary>Has a message signed: under approvals, or by a signed call.</summary>
    [Alias("sign")]
    Task<Answer<MessageSignatureReport>> SignAsync(SignMessage command, CancellationToken cancellationToken);

    /// <summary>Has an ECDSA key sign at most 8 bytes under its audit tag.</summary>
    /// <param name="message">The bytes.</param>
    /// <param name="holder">A holder that must be among the signers; null for any.</param>
    /// <param name="cancellationToken">Gives up.</param>
    [Alias("audit-sign")]
    Task<Answer<MessageSignatureReport>> AuditSignAsync(ReadOnlyMemory<byte> message, NodeId? holder, CancellationToken cancellationToken);

    /// <summary>How many requests and calls it has signed through this grid.</summary>
    [Alias("signatures")]
    Task<long> CountSignaturesAsync(CancellationToken cancellationToken);

    /// <summary>Collects partial evaluations for the caller of a signed call.</summary>
    [Alias("evaluate")]
    Task<Answer<EvaluationsReport>> EvaluateAsync(EvaluateKey command, CancellationToken cancellationToken);

    /// <summary>Has every reachable holder back up its share for the key's administrators.</summary>
    [Alias("backup")]
    Task<Answer<StatementsReport>> BackupAsync(BackupSharedKey command, CancellationToken cancellationToken);

    /// <summary>Starts a refresh that is due, or answers the one that runs; <c>state.conflict</c> where none is due.</summary>
    [Alias("refresh")]
    Task<Answer<CeremonyReport>> RefreshAsync(CancellationToken cancellationToken);

    /// <summary>
    /// Gives a refresh or resharing its turn: holders vote, and deal their shares, in one alone, and two that divide them among each other
    /// would both never end.
    /// </summary>
    /// <returns>The one whose turn it is: this one, or another that has begun and not ended.</returns>
    [Alias("turn")]
    Task<Answer<CeremonyOrder>> TakeTurnAsync(CeremonyOrder order, CancellationToken cancellationToken);

    /// <summary>Has a holder's lost share repaired by f + 1 others.</summary>
    [Alias("repair")]
    Task<Answer<CeremonyReport>> RepairAsync(NodeId node, CancellationToken cancellationToken);

    /// <summary>
    /// Has every holder carry out an approved request by itself: deletion, a fresh device of a holder, a share's restoration, a change of
    /// policy.
    /// </summary>
    [Alias("perform")]
    Task<Answer<SharesPerformed>> PerformAsync(PerformOnShares command, CancellationToken cancellationToken);

    /// <summary>Looks after the key: brings versions to holders that missed them, repairs lost shares, refreshes when it is due.</summary>
    [Alias("tend")]
    Task TendAsync(CancellationToken cancellationToken);

    /// <summary>
    /// A node says that it holds the key. True where it may; else it is told again that the key was deleted, or went to others.
    /// </summary>
    [Alias("found-at")]
    Task<bool> FoundAtAsync(NodeId node, CancellationToken cancellationToken);

    /// <summary>Brings a node the policy that more than f holders have in force, with their voucher. True if it takes that.</summary>
    [Alias("bring-policy")]
    Task<bool> BringPolicyAsync(NodeId node, CancellationToken cancellationToken);
}
