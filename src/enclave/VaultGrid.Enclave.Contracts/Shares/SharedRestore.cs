using VaultGrid.Model.Certificates;

namespace VaultGrid.Enclave.Contracts;

/// <summary>
/// A request to restore a shared key, with a document that fits it. Enclaves, silos and approvers all check it here. No CA is asked: the
/// request names the key, the policy and the backup by their hashes. A voucher's proofs are left to the enclaves.
/// </summary>
public sealed class SharedRestore
{
    private SharedRestore(RestoreSharedKeyRequest request, SharedRestoreDocument document, ShareBackup[] backups, KeyPolicy policy) =>
        (Request, Document, Backups, Policy) = (request, document, backups, policy);

    /// <summary>The request.</summary>
    public RestoreSharedKeyRequest Request { get; }

    /// <summary>The document.</summary>
    public SharedRestoreDocument Document { get; }

    /// <summary>The backups, in the order of the dealers.</summary>
    public IReadOnlyList<ShareBackup> Backups { get; }

    /// <summary>The policy under which the key comes back.</summary>
    public KeyPolicy Policy { get; }

    /// <summary>The version that was backed up.</summary>
    public KeyVersion Version => Backups[0].Certified.Version;

    /// <summary>Null where the key comes back under the backup's own policy.</summary>
    public CarriedChange? Carried => CarriedChange.Of(Document.Evidence, Backups[0]);

    /// <summary>Checks a document against its request; <c>request.malformed</c>.</summary>
    public static Outcome<SharedRestore> Of(RestoreSharedKeyRequest request, ReadOnlySpan<byte> bytes)
    {
        ArgumentNullException.ThrowIfNull(request);
        if (!SharedRestoreDocument.Parse(bytes).Is(out var document, out var refusal))
            return Unfit(refusal.Detail);
        if (document.Content() != request.Content)
            return Unfit("it is not the one that the request names");

        ShareBackup[] backups =
        [
            .. document
                .Shares.Select(share => ShareBackup.Parse(share.Backup.Statement.Span).Is(out var read, out _) ? read : null)
                .OfType<ShareBackup>(),
        ];
        if (backups.Length != document.Shares.Count || !AreShares(backups, request))
            return Unfit("it must have f + 1 different shares of the backup that the request names, one for each dealer");

        if (ShareOpening.Excess(request, backups, earlier: []) is { } excess)
            return Unfit(excess);

        var (evidence, certificates) = (document.Evidence, new CertificateCache());
        if (
            !evidence.Fits(request.Key, request.KeyPolicy, certificates)
            || !KeyPolicy.Parse(evidence.Policy.Span).Is(out var policy, out _)
            || policy.KeyId != request.KeyId
        )
            return Unfit("its creation record and policies are not those that the request names");

        if (CarriedChange.Of(evidence, backups[0]) is { IsWitnessInBackup: false } carried && !carried.IsWitnessedBy(request.Witness))
            return Unfit($"neither the backup nor the request names the witness of policy {policy.Number}");

        if (!PolicyLine.MayLeadOn(evidence, backups[0].PolicyIn(evidence), certificates))
            return Unfit("its policy is neither the backup's, nor one that was approved after that");

        var isProven = new VouchedEvidence(evidence, document.Voucher).IsProvenFrom(backups[0], certificates);
        return isProven || request.Unproven == request.KeyPolicy
            ? new SharedRestore(request, document, backups, policy)
            : Unfit($"changes are missing on the way to policy {policy.Number}, and no voucher stands for them");
    }

    private static bool AreShares(ShareBackup[] backups, RestoreSharedKeyRequest request) =>
        backups.DistinctBy(backup => backup.Share).Count() == request.Dealers.Length
        && backups.Length == request.Dealers.Length
        && backups.All(backup =>
            backup is { Share: > 0, Certified.Version: var version }
            && version.Hash() == request.Backup
            && version.Key == request.Key
            && version.Number < request.ShareVersion
            && version.Faulty + 1 == backups.Length
            && backup.Share <= version.Holders.Count
            && backup.Policy == backups[0].Policy
        );

    private static Refusal Unfit(string why) => new(RefusalCode.RequestMalformed, $"the document doesn't fit the restore: {why}");
}
