using System.Security.Cryptography;
using VaultGrid.Protocols;

namespace VaultGrid.Enclave;

/// <summary>What is asked about versions and shares of a shared key, and versions that were missed.</summary>
internal sealed class ShareUse(
    EnclaveClock clock,
    Standing standing,
    RequestCheck requests,
    CeremonyGate ceremonies,
    SharedEvidenceCheck evidence,
    ShareKeeper keeper,
    CeremonyTable table
)
{
    private readonly ApprovedHolders _approved = new(requests, evidence);
    private readonly VouchedOrder _order = new(evidence.Settled);

    /// <summary>The statement about this enclave's share.</summary>
    public Outcome<SignedStatement> Describe(DescribeShareCall call, VaultState state)
    {
        if (!standing.Member(state).Is(out _, out var refusal))
            return refusal;
        if (!state.Keys.Find(call.Key).Is(out var key, out refusal))
            return refusal;
        if (key.Material is not Share part)
            return new Refusal(RefusalCode.KeyUnknown, $"'{key.Birth.KeyId}' is no shared key");
        var statement = new ShareStatement(
            state.Node,
            clock.NowInSeconds,
            part.Certified,
            part.Index,
            part.State,
            part.State != ShareState.Deleted && ceremonies.IsDue(key)
        ).ToBytes();
        return new SignedStatement(statement, state.Certificate!.Der, state.Identity!.Key!.Sign(statement));
    }

    /// <summary>This enclave's proof that a policy is in force here.</summary>
    public Outcome<byte[]> Vouch(VouchCall call, VaultState state)
    {
        if (!standing.Member(state).Then(_ => state.Keys.Find(call.Key)).Is(out var key, out var refusal))
            return refusal;
        if (call.Version != (key.Material as Share)?.VersionHash || call.Policy != key.Policies.CurrentHash)
            return new Refusal(RefusalCode.StateConflict, $"another version or policy of '{key.Birth.KeyId}' is in force here");
        if (call.Gathered is { } gathered && VoucherCheck.Verify(gathered, key.Birth).Refusal is { } uncounted)
            return uncounted;
        if (!key.LeaseShare(out var lease).Is(out _, out refusal))
            return refusal;
        using (lease)
        {
            using var random = RandomNumberGenerator.Create();
            return ShareProof.Make(lease.Value.Share, PolicyVoucher.Statement(call.Version, call.Policy), random);
        }
    }

    /// <summary>A version that has its certificate.</summary>
    public Outcome<Done> Learn(LearnVersionCall call, CallContext context)
    {
        var state = context.State;
        if (!standing.Member(state).Is(out _, out var refusal))
            return refusal;
        var version = call.Certified.Version;

        // Where its share is sealed here the certificate finishes the ceremony: whoever voted has checked all the rest.
        if (table.VotedFor(version, state) is var (ceremony, birth))
        {
            if (!evidence.Verify(call.Certified, birth, state).Is(out _, out refusal))
                return refusal;
            if (ceremony.Finish(call.Certified, context).Is(out _, out refusal))
            {
                table.EndOver();
                return default(Done);
            }

            // A policy came between its vote and the restore's end. Like an absent holder, it follows once the restored key is as far.
            if (refusal.Code != RefusalCode.PolicySuperseded || !HasCaughtUp(call, state))
                return refusal;
        }

        if (!state.Keys.Find(version.Key).Is(out var key, out refusal))
            return call.Evidence is { } brought ? Add(call, brought, state, context) : refusal;
        if (!key.AsShared().Is(out var found, out refusal))
            return refusal;
        return version.Number > found.Share.Version ? LearnLater(call, key, found.Share, context) : LearnPolicies(call, key, context);
    }

    private bool HasCaughtUp(LearnVersionCall call, VaultState state) =>
        state.Keys.Find(call.Certified.Version.Key).Is(out var key, out _) && _order.HistoryUnder(call, key, isBacked: true) is not null;

    private Outcome<Done> LearnLater(LearnVersionCall call, VaultKey key, Share part, CallContext context)
    {
        var state = context.State;
        var restore = RestoreOf(call, state) is { } approved && MayStandForVoters(approved, key, state) ? approved : null;
        var isBacked = restore is not null || IsVouchedFor(call.Certified, part, state);
        var vouched = _order.HistoryUnder(call, key, isBacked);
        if (vouched is null && LearnPolicies(call, key, context).Refusal is { } unlearned)
            return unlearned;
        if (!evidence.Verify(call.Certified, key.Birth, state).Is(out var shared, out var refusal))
            return refusal;
        if (vouched is null && restore is not null && MayHaveGoneBack(restore, key.Policies))
            return RestoreGate.Superseded(key);
        if (vouched is null && !isBacked && !Follows(call, key, part, state).Is(out _, out refusal))
            return refusal;
        var beside = _approved.Beside(call, state);
        if (!part.IsHeld && restore is null && !MayHoldAgain(call, key, part, beside, state).Is(out _, out refusal))
            return refusal;
        if (!keeper.Learn(key, call.Certified, shared, vouched, ResharingOf(call, beside, state), context).Is(out _, out refusal))
            return refusal;
        table.EndOver();
        return default(Done);
    }

    // Whole evidence has no gap for a voucher to cross, whose refusal would only hide the true one.
    private Outcome<Done> LearnPolicies(LearnVersionCall call, VaultKey key, CallContext context) =>
        call.Evidence is { } told && IsAhead(told, key)
            ? ShareKeeper.LearnPolicies(key.Hash, told.Changes, told.IsWhole() ? null : call.Voucher, evidence.Changes, context)
            : default(Done);

    private static bool IsAhead(KeyEvidence told, VaultKey key) =>
        told.Changes is [.., var last]
        && KeyPolicy.Parse(last.Document.Span).Is(out var policy, out _)
        && policy.Number > key.Policies.Current.Number;

    private Outcome<Done> Add(LearnVersionCall call, KeyEvidence brought, VaultState state, CallContext context)
    {
        var beside = _approved.Beside(call, state);
        var restore = RestoreOf(call, state);
        var history = (restore is null ? null : evidence.VerifyRestored(brought, restore, state))
            ?? evidence.Verify(brought, state, call.Voucher, beside?.Request.ExistingKey());
        if (!history.Is(out var verified, out var refusal))
            return refusal;
        if (!evidence.Verify(call.Certified, verified.Birth, state).Is(out var shared, out refusal))
            return refusal;
        var isApproved =
            restore is not null ? default(Done)
            : ApprovedHolders.AreNeeded(verified.Evidence, call.Certified.Version, beside, state)
                ? _approved.Check(call.Certified, verified.Evidence, beside, state)
            : MayBecomeHolder(call, verified.Evidence, state);
        if (!isApproved.Is(out _, out refusal))
            return refusal;

        var resharing = ResharingOf(call, beside, state);
        if (
            !keeper
                .Add(verified.Evidence, verified.Birth, verified.Policies, call.Certified, shared, resharing, context)
                .Is(out _, out refusal)
        )
            return refusal;
        table.EndOver();
        return default(Done);
    }

    private ApprovedRecord? ResharingOf(LearnVersionCall call, RequestDocument? beside, VaultState state) =>
        beside?.Request.Policies is not null && ApprovedHolders.IsResharingTo(call.Certified.Version, beside)
            ? RecordMaker.At(clock.NowInSeconds, call.Request, call.Approvals, default, state)
            : null;

    // Known holders vouch for the version. But other sites can't give this node a place that it didn't have.
    private Outcome<Done> MayHoldAgain(LearnVersionCall call, VaultKey key, Share part, RequestDocument? beside, VaultState state)
    {
        if (!key.IsAcrossSites(state))
            return MayBecomeHolder(call, key.Evidence, state);

        var version = call.Certified.Version;
        var isNew = version.Holders.Any(IsThisNode) && !part.Holders.Any(IsThisNode);
        return !isNew || ApprovedHolders.IsResharingTo(version, beside) ? default(Done) : ApprovedHolders.NotApproved(version);

        bool IsThisNode(KeyHolder holder) => holder.Node == state.Node;
    }

    // A version that doesn't list this device gives it nothing until an approved repair-share, which names the key.
    private Outcome<Done> MayBecomeHolder(LearnVersionCall call, KeyEvidence ofKey, VaultState state)
    {
        var version = call.Certified.Version;
        if (!state.NamesDevices || !version.Holders.Contains(state.Self) || evidence.HasNamedOrigin(ofKey, call.Certified, state))
            return default(Done);

        return
            RequestDocument.Parse(call.Request.Span).Is(out var document, out _)
            && document.Request is ReshareKeyRequest request
            && request.Key == version.Key
            ? requests.Quorum(document, call.Approvals, state.Admins!, state)
            : new Refusal(
                RefusalCode.NodeNotMember,
                "no named node witnessed the key's creation or voted for this version: reshare the key"
            );
    }

    // More voters that this enclave knows as holders than can lie: whoever is honest among them has checked who holds the version and who
    // approved that, however long ago it was, and every version in between, whose votes may have run out by now.
    private bool IsVouchedFor(CertifiedVersion certified, Share part, VaultState state) =>
        evidence.Voters(certified, state).Count(voter => part.Holders.Contains(voter)) > part.Key.Parameters.Faulty;

    // Across sites, this cluster's former administrators may be another site's by now, and could vote for any version with its devices.
    private static bool MayStandForVoters(Request request, VaultKey key, VaultState state) =>
        !key.IsAcrossSites(state) || request.PolicyAt(state) == state.Admins!.CurrentHash;

    // A restore follows no version that is known here. Its plan, and so its voters, follow from the request that approves it.
    private RestoreSharedKeyRequest? RestoreOf(LearnVersionCall call, VaultState state)
    {
        if (
            !RequestDocument.Parse(call.Request.Span).Is(out var document, out _) || document.Request is not RestoreSharedKeyRequest request
        )
            return null;

        var (version, plan) = (call.Certified.Version, CeremonyPlan.OfRestore(request, document.Hash));
        return
            (version.Key, version.Number, version.Faulty, version.Ceremony) == (plan.Key, request.ShareVersion, plan.Faulty, plan.Hash())
            && version.Holders.SequenceEqual(plan.Members)
            && requests.Quorum(document, call.Approvals, state.Admins!, state).Refusal is null
            ? request
            : null;
    }

    // A holder that knows a later policy keeps its share, until a voucher shows that the restored key has got as far.
    private static bool MayHaveGoneBack(RestoreSharedKeyRequest restore, PolicyChain own) =>
        own.CurrentHash != restore.KeyPolicy && own.Knows(restore.KeyPolicy);

    // Where too few of them stay there is the request: other holders are what administrators approved for the version that they replace.
    private Outcome<Done> Follows(LearnVersionCall call, VaultKey key, Share part, VaultState state)
    {
        if (call.Certified.Version.Previous != part.VersionHash)
            return new Refusal(
                RefusalCode.StateStale,
                $"version {call.Certified.Version.Number} does not follow version {part.Version} of '{key.Birth.KeyId}', and too few known holders vouch for it: those in between come first"
            );
        var missing = new Refusal(
            RefusalCode.SessionMismatch,
            "the version has other holders than the one in force, and the request for that didn't come, or is not of today's administrators"
        );
        if (call.Request.IsEmpty)
            return missing;
        if (!RequestDocument.Parse(call.Request.Span).Is(out var document, out var refusal))
            return refusal;
        if (
            document.Request is not ReshareKeyRequest request
            || !MayStandForVoters(request, key, state)
            || request.Key != key.Hash
            || request.Replaces != part.VersionHash
            || request.Holders.Faulty != call.Certified.Version.Faulty
            || !request.Holders.Nodes.SequenceEqual(call.Certified.Version.Holders.Select(holder => holder.Node))
        )
            return missing;
        return requests
            .Quorum(document, call.Approvals, state.Admins!, state)
            .Then(_ => NamedHolders.OfVersion(call.Certified.Version, request.Devices, part.Holders, state));
    }
}
