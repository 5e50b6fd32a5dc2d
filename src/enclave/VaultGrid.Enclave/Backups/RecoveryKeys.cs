namespace VaultGrid.Enclave;

/// <summary>
/// Recovery keys, to which pieces of a backup are encrypted in place of administrators' own. Whoever has a quorum of them has the key. So
/// the request names each by hash, and the key's own quorum approves it beside the cluster's, who could otherwise take any key.
/// </summary>
internal sealed class RecoveryKeys(CertificateGate certificates)
{
    private readonly ListedApprovals _listed = new(certificates);

    /// <summary>
    /// The approvals that the cluster's quorum is counted among: all but those of the key's administrators who aren't the cluster's.
    /// </summary>
    public List<Approval> OfCluster(IReadOnlyList<Approval> approvals, KeyPolicy policy, VaultState state) =>
        [.. approvals.Where(approval => _listed.IsListed(approval, state.Admins!.Current) || !_listed.IsListed(approval, policy))];

    /// <summary>Checks the key's quorum. No passkey counts: its holder sees only what the relay shows.</summary>
    public Outcome<Done> Approved(RequestDocument document, IReadOnlyList<Approval> approvals, KeyPolicy policy, VaultState state) =>
        _listed.CheckQuorum(document, approvals, policy, state);

    /// <summary>The key for each piece, in the order of the policy; <c>approval.stranger</c>, <c>approval.duplicate</c>.</summary>
    /// <param name="request">The approved request.</param>
    /// <param name="policy">The key's policy.</param>
    /// <param name="own">The administrators' own keys, in its order.</param>
    /// <param name="given">The recovery keys that came beside the request, in the request's order.</param>
    public static Outcome<List<CertificateKey>> Recipients(
        BackupKeyRequest request,
        KeyPolicy policy,
        List<CertificateKey> own,
        ReadOnlyMemory<byte>[] given
    )
    {
        if (!given.Select(spki => Hash256.Sha256(spki.Span)).SequenceEqual(request.Recovery.Select(named => named.Key)))
            return new Refusal(RefusalCode.ApprovalStranger, "the recovery keys beside the request are not those that it names");
        List<CertificateKey> recipients = [.. own];
        foreach (var (named, spki) in request.Recovery.Zip(given))
        {
            var place = policy.Admins.Select(admin => admin.Identity).ToList().IndexOf(named.Identity);
            if (place < 0)
                return new Refusal(RefusalCode.ApprovalStranger, $"{named.Identity} is no administrator of '{policy.KeyId}'");
            if (!CertificateKey.Parse(spki.Span).Is(out var key, out var refusal))
                return refusal;
            if (own.Contains(key) || recipients.Contains(key))
                return new Refusal(
                    RefusalCode.ApprovalDuplicate,
                    $"the recovery key of {named.Identity} must be a key of its own: nobody gets two pieces"
                );
            recipients[place] = key;
        }

        return recipients;
    }
}
