using VaultGrid.Protocols;

namespace VaultGrid.Enclave;

/// <summary>
/// Verifies what came from others about a shared key: its evidence under the own pins, and versions by the votes of their holders
/// (Enclave/SPEC.md, "Shared keys").
/// </summary>
internal sealed class SharedEvidenceCheck(CertificateGate certificates, RecordCheck records)
{
    /// <summary>Verifies changes of policies.</summary>
    public PolicyChangeCheck Changes { get; } = new(records);

    /// <summary>Takes what a restore or a voucher stands for.</summary>
    public SettledHistory Settled { get; } = new(certificates.Cache);

    /// <summary>
    /// The evidence, whichever cluster's devices were the witnesses: the birth, and the policies from the first on or from a voucher's.
    /// </summary>
    /// <param name="evidence">The evidence.</param>
    /// <param name="state">Authorities and administrators.</param>
    /// <param name="voucher">Stands for the changes that it has dropped, or null.</param>
    /// <param name="approvedKey">
    /// The key hash in a request that this site approved, or null. It stands for the creation's approvals where those are other sites'.
    /// With a voucher it stands for all up to the vouched policy, which may be of other CAs.
    /// </param>
    public Outcome<SharedHistory> Verify(KeyEvidence evidence, VaultState state, PolicyVoucher? voucher = null, Hash256? approvedKey = null)
    {
        if (!RequestDocument.Parse(evidence.Birth.Request.Span).Is(out var document, out var refusal))
            return refusal;
        if (!BirthRecord.Parse(evidence.Birth.Document.Span).Is(out var birth, out refusal))
            return refusal;
        if (
            document.Request is not ISharedKeyBirth request
            || request.KeyId != birth.KeyId
            || request.Kind != birth.Kind
            || request.FirstPolicy != birth.Policy
            || document.Hash != birth.Request
            || !HasOrigin(birth, document.Request as ImportKeyRequest)
        )
            return Mismatch("the creation record isn't what its request asked for");
        if (
            voucher is not null
            && approvedKey == birth.Hash()
            && Settled.Vouched(evidence, voucher, birth) is { } vouched
            && Settled.Begin(vouched) is { } start
        )
            return FollowFrom(start, [.. evidence.Changes.Skip(vouched.Changes.Count)], state);

        var isOfOtherSites = document.Request.Policies is not null || !state.Admins!.Knows(document.Request.Policy);
        var witnessed =
            isOfOtherSites && approvedKey == birth.Hash()
                ? records.Witness(evidence.Birth, document, state, ofAnyCluster: true)
                : records.Verify(OfAdministrators(evidence.Birth, document, state), document, state.Admins!, state, ofAnyCluster: true);
        if (!witnessed.Is(out var witness, out refusal))
            return refusal;
        if (witness.Identity.Node is not { } node || !request.Holders.Contains(node))
            return Mismatch("its witness was none of the nodes that generated the key");
        if (!KeyPolicy.Parse(evidence.FirstPolicy.Span).Then(PolicyChain.Start).Is(out var policies, out refusal))
            return refusal;
        if (policies.CurrentHash != birth.Policy || policies.Current.KeyId != birth.KeyId)
            return Mismatch("the first policy isn't the one that the creation record names");

        // Whole evidence stays whole: a later restore may have to carry any of its changes.
        if (voucher is not null && PolicyLine.IsUnbroken(evidence, certificates.Cache))
            voucher = null;
        Refusal? unvouched = null;
        if (voucher is not null && VoucherCheck.Vouched(voucher, evidence.Changes, birth).Is(out var changes, out unvouched))
        {
            return Changes
                .FollowVouched(policies, changes, birth, state)
                .Then<SharedHistory>(all => new SharedHistory(evidence with { Changes = changes }, birth, all));
        }

        // A voucher that does not count spoils no evidence that needs none.
        return Changes.Follow(policies, evidence.Changes, birth, state).Is(out policies, out refusal)
            ? new SharedHistory(evidence, birth, policies)
            : unvouched ?? refusal;
    }

    /// <summary>
    /// The evidence of a key whose restore this site approved. That names the key and a policy by hash, and so stands for all before it:
    /// the CAs of those days may be gone. Null where the evidence no longer has that policy.
    /// </summary>
    public Outcome<SharedHistory>? VerifyRestored(KeyEvidence evidence, RestoreSharedKeyRequest restore, VaultState state)
    {
        if (Settled.UpTo(evidence, restore.Key, restore.KeyPolicy) is not { } restored)
            return null;
        return SettledHistory.Linked(restored).Then(start => FollowFrom(start, [.. evidence.Changes.Skip(restored.Changes.Count)], state));
    }

    /// <summary>
    /// True if a named device stands for a verified key: it witnessed the birth, or voted for the version. Strangers can make up both, for
    /// any request that was ever approved.
    /// </summary>
    public bool HasNamedOrigin(KeyEvidence evidence, CertifiedVersion certified, VaultState state)
    {
        var request = (ISharedKeyBirth)RequestDocument.Parse(evidence.Birth.Request.Span).Value.Request;
        var isWitnessNamed =
            evidence.Birth.WitnessDevice() is { } witness
            && (request.Devices?.Keys.Contains(witness.Device) is true || state.Devices.Contains(witness));
        return isWitnessNamed || Voters(certified, state).Any(state.Devices.Contains);
    }

    /// <summary>
    /// What <see cref="Verify(KeyEvidence, VaultState, PolicyVoucher, Hash256?)"/> gave for evidence that it has accepted before.
    /// </summary>
    public static Outcome<SharedHistory> Accepted(KeyEvidence evidence, PolicyVoucher? voucher) =>
        BirthRecord
            .Parse(evidence.Birth.Document.Span)
            .Then(birth =>
            {
                if (voucher is not null && VoucherCheck.Vouched(voucher, evidence.Changes, birth).Is(out var changes, out _))
                    evidence = evidence with { Changes = changes };
                return PolicyChain.Of(evidence).Then<SharedHistory>(policies => new SharedHistory(evidence, birth, policies));
            });

    /// <summary>A version: its public side belongs to the key, and a quorum of its holders voted for it.</summary>
    /// <remarks>
    /// A lost holder can't vote again, so up to f votes may be of devices that are revoked or have expired since, or whose CA's list is
    /// overdue: whoever has their keys can do what a faulty holder can. A quorum is at least 2f + 1, so more than f voters still have
    /// certificates that count.
    /// </remarks>
    /// <returns>The public side; <c>session.mismatch</c>.</returns>
    public Outcome<SharedKey> Verify(CertifiedVersion certified, BirthRecord birth, VaultState state)
    {
        if (!Public(certified.Version, birth).Is(out var key, out var refusal))
            return refusal;
        var (standing, lapsed) = Tally(certified, state);
        return standing.Count + Math.Min(lapsed, key.Parameters.Faulty) >= key.Parameters.CertificateQuorum ? key : NoQuorum();
    }

    /// <summary>The holders who voted for a version, and whose certificates count now.</summary>
    public IReadOnlyList<KeyHolder> Voters(CertifiedVersion certified, VaultState state) => Tally(certified, state).Standing;

    /// <summary>The public side of a version, if it is one of the key.</summary>
    public static Outcome<SharedKey> Public(KeyVersion version, BirthRecord birth)
    {
        if (!birth.Kind.IsShared())
            return Mismatch("nobody shares a key of this kind");
        if (!SharedKey.Parse(birth.Kind.Group(), version.Shared.Span).Is(out var key, out var refusal))
            return refusal;
        return
            version.Key == birth.Hash()
            && key.IsVersion(birth.Fingerprint, version.Number, version.Holders.Count, version.Faulty)
            && PublicBytes.Equal(birth.Kind.Encode(key), version.PublicKey.Span)
            && HolderSet.Of(version.Holders.Select(holder => holder.Node), version.Faulty).Refusal is null
            ? key
            : Mismatch("the version is not one of this key");
    }

    private Outcome<SharedHistory> FollowFrom(SharedHistory start, IReadOnlyList<ApprovedRecord> later, VaultState state) =>
        Changes
            .Follow(start.Policies, later, start.Birth, state)
            .Then<SharedHistory>(all => new SharedHistory(start.Evidence.WithLater(later), start.Birth, all));

    // A vote that does not count spoils none that does: whoever brings them can add what it likes.
    private (IReadOnlyList<KeyHolder> Standing, int Lapsed) Tally(CertifiedVersion certified, VaultState state)
    {
        var (statement, holders) = (VersionVote.Statement(certified.Version), certified.Version.Holders);
        HashSet<KeyHolder> standing = [];
        HashSet<KeyHolder> lapsed = [];
        foreach (var vote in certified.Votes.Where(vote => vote.Share > 0 && vote.Share <= holders.Count))
        {
            var holder = holders[vote.Share - 1];
            if (standing.Contains(holder) || !certificates.Cache.Parse(vote.Certificate.Span).Is(out var device, out _))
                continue;
            var voters = certificates.AnyDeviceNow(device, state).Refusal?.Code switch
            {
                null => standing,
                RefusalCode.CertificateRevoked or RefusalCode.CertificateExpired => lapsed,
                RefusalCode.RevocationsOverdue or RefusalCode.RevocationsMissing => lapsed,
                _ => null,
            };
            if (
                voters is not null
                && CertificateGate.DeviceOf(device) == holder
                && device.Key.VerifiesStatement(statement, vote.Signature.Span)
            )
                voters.Add(holder);
        }

        return ([.. standing], lapsed.Except(standing).Count());
    }

    // An imported key says so, and is the key that was approved. The fingerprint is SharedKey's.
    private static bool HasOrigin(BirthRecord birth, ImportKeyRequest? import) =>
        birth.Imported == import?.Origin
        && (
            import is null
            || birth.Fingerprint == Hash256.Of("shared-key", [.. import.Account.PublicKey.Compressed, .. import.Account.ChainCode])
        );

    // An import has the approvals of the old key's administrators too. Those were for its exporters to verify.
    private ApprovedRecord OfAdministrators(ApprovedRecord birth, RequestDocument document, VaultState state) =>
        document.Request is ImportKeyRequest && state.Admins!.InForceAt(document.Request.Policy, birth.Time).Is(out var admins, out _)
            ? birth with
            {
                Approvals = new ListedApprovals(certificates).In(admins, birth.Approvals),
            }
            : birth;

    private static Refusal NoQuorum() =>
        new(RefusalCode.SessionMismatch, "the votes for the version are not those of a quorum of its holders");

    private static Refusal Mismatch(string why) => new(RefusalCode.SessionMismatch, $"what came with the key does not fit: {why}");
}

/// <summary>A shared key's verified evidence, without the changes that a voucher stood for, and what it says.</summary>
internal sealed record SharedHistory(KeyEvidence Evidence, BirthRecord Birth, PolicyChain Policies);
