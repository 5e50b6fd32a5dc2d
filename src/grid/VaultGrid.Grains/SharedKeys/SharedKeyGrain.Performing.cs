using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.Keys;

namespace VaultGrid.Grains.SharedKeys;

/// <content>What administrators approved and each holder carries out by itself, whenever it is there again; and the versions that it needs
/// for that.</content>
internal sealed partial class SharedKeyGrain
{
    public async Task<Answer<SharesPerformed>> PerformAsync(PerformOnShares command, CancellationToken cancellationToken)
    {
        if (!RequestDocument.Parse(command.Request.Span).Is(out var document, out var refusal))
            return refusal;

        // These two come only for a key that some node holds, so their callers are to try again.
        if (!(await FindAtHoldersAsync(cancellationToken)).Is(out var key, out refusal))
            return document.Request is ChangePolicyRequest or DeleteKeyRequest
                ? new Refusal(RefusalCode.GridUnavailable, "the grid has yet to learn this key from more of its holders; start them")
                : refusal;
        return document.Request is ChangePolicyRequest
            ? await _policyChanges.TakeAsync(() => ChangePolicyAsync(command, document, cancellationToken))
            : await PerformAtHoldersAsync(command, document, key, cancellationToken);
    }

    private async Task<Answer<SharesPerformed>> PerformAtHoldersAsync(
        PerformOnShares command,
        RequestDocument document,
        KnownKey key,
        CancellationToken cancellationToken
    )
    {
        // A fresh device that is shown an old version, by a database that went back, may find no way from there to the one in force.
        if (IsAcrossSites(key) || document.Request is RepairShareRequest)
            key = (await CatchUpAsync(key, cancellationToken)).Key;
        if (IsAcrossSites(key) && document.Request is ChangePolicyRequest)
            await AwaitTurnAsync(command, key, cancellationToken);

        // A fresh device has heard nothing of the key yet.
        if (document.Request is RepairShareRequest replacing)
            await IntroduceAsync(key, replacing.Node, command, cancellationToken);
        var isLate = document.Request.Policies is not null && kept.State.IsAgreed(command, key.Version);
        var asked = await AskAsync(command.Only is { } only ? [only] : key.Nodes, node =>
            isLate ? CarryOutLateAsync(command, node, key, cancellationToken) : AskAsync(command, node, command.Document, cancellationToken)
        );
        var blames = new Blames();
        foreach (var (node, outcome) in asked)
        {
            if (outcome.Refusal is { } why)
                blames.Add(node, why.Code.Name());
        }

        if (
            document.Request is ChangePolicyRequest change
            && change.Replaces == key.PolicyHash
            && MayBeStoredUnseen(asked.Select(pair => pair.Outcome.Refusal))
        )
            _policyClaims.RecordUnanswered(change, desk.Time.GetUtcNow());

        ImmutableArray<HolderRecord> records = [.. asked.Where(pair => pair.Outcome.Refusal is null).Select(pair => pair.Outcome.Value)];
        var isDeletion = document.Request is DeleteKeyRequest;

        var enough = records.Length >= HoldersNeeded(command, document.Request, key);
        var isAgreed = records.Length > key.Version.Faulty;

        // What one holder destroyed, or whom it takes for a holder, the others have to follow, whoever was away.
        var isBegun =
            command.Only is null && records.Length > 0 && (isAgreed || document.Request is DeleteKeyRequest or RepairShareRequest);
        ImmutableArray<NodeId> done = [.. records.Select(record => record.Node)];
        var told = isAgreed && document.Request is ChangePolicyRequest ? await AskEvidenceAsync(done, key, blames, cancellationToken) : [];
        if (told.Count > 0)
            await GrainFactory.KeepReplacedPolicyAsync(key.Birth.Hash(), key.PolicyDocument);
        if (isBegun)
            await kept.WriteAsync(
                state => Witnessed(state, command, told, blames).WithCarriedOut(command, records, key.Version),
                CancellationToken.None
            );
        if (told.Count > 0)
            await RenewVoucherAsync(CancellationToken.None);
        if (isDeletion && kept.State.IsDeleted)
        {
            Signer.Stop();
            _ = TendAsync(CancellationToken.None);
        }

        if (!enough)
            return Telling(asked, key) ?? new Refusal(RefusalCode.GridUnavailable, $"{records.Length} of {key.Nodes.Count} holders did it");
        return new SharesPerformed(done, blames.ToReports());
    }

    public async Task<bool> FoundAtAsync(NodeId node, CancellationToken cancellationToken)
    {
        if (!(await FindAtHoldersAsync(cancellationToken)).Is(out var key, out _))
            return false;

        // Another site may have made it a holder.
        if (IsAcrossSites(key) && !key.Nodes.Contains(node))
            key = await RejoinAsync(key, node, cancellationToken);
        if (kept.State.Deletion is { } deletion)
            return IsUnapproved(deletion, await CarryOutLateAsync(deletion, node, key, cancellationToken));
        if (key.Nodes.Contains(node))
            return true;

        if ((await desk.ShareAsync(GrainFactory, node, key.Version.Key, cancellationToken)).Is(out var said, out _) && said.Node == node)
            await SpreadVersionAsync(said, cancellationToken);
        key = Known().Value;

        // Also a node that isn't listed as a former holder: the database may have been lost while it was away.
        await BringVersionsAsync(key, node, cancellationToken);
        return false;
    }

    // A holder whose own site has not approved is not reminded.
    private static bool IsUnapproved(PerformOnShares command, Outcome<HolderRecord> outcome) =>
        outcome.Refusal?.Code == RefusalCode.ApprovalQuorum
        && RequestDocument.Parse(command.Request.Span).Value.Request.Policies is not null;

    private int HoldersNeeded(PerformOnShares command, Request request, KnownKey key)
    {
        var (all, faulty) = (key.Nodes.Count, key.Version.Faulty);

        // A site may approve late what the others have done.
        var isInForce =
            kept.State.IsDeleted || (request is RepairShareRequest fresh && key.Holders.Contains(new(fresh.Node, fresh.Device)));
        if (command.Only is not null || (request.Policies is not null && isInForce))
            return 1;

        // No more than f shares may be left, and no more than f holders whom another site could have sign under the old policy.
        // Across sites a fresh device gets its share on the word of as many.
        return request is DeleteKeyRequest || request.Policies is not null || (request is ChangePolicyRequest && IsAcrossSites(key))
            ? all - faulty
            : faulty + 1;
    }

    // Two changes of one policy at two sites would divide the holders for good. So the first holder that answers is asked before the
    // others, and where it has taken another change, they are brought that one.
    private async Task AwaitTurnAsync(PerformOnShares command, KnownKey key, CancellationToken cancellationToken)
    {
        foreach (var node in key.Nodes)
        {
            var code = (await AskAsync(command, node, command.Document, cancellationToken)).Refusal?.Code;
            if (code == RefusalCode.EnclaveDetached)
                continue;
            if (code is not null)
                await OfferPoliciesAsync(await CatchUpAsync(key, cancellationToken), cancellationToken);
            return;
        }
    }

    // The most telling of the refusals: silence says least.
    private Refusal? Telling(IEnumerable<(NodeId Node, Outcome<HolderRecord> Outcome)> asked, KnownKey key) =>
        IsAcrossSites(key)
            ? HolderRefusals.Credible(asked.Select(pair => (pair.Node, pair.Outcome.Refusal)), key.Version.Faulty, desk.Sites)
            : asked
                .Select(pair => pair.Outcome.Refusal)
                .OfType<Refusal>()
                .OrderBy(refusal => refusal.Code == RefusalCode.EnclaveDetached)
                .FirstOrDefault();

    private static async Task<ImmutableArray<(NodeId Node, Outcome<HolderRecord> Outcome)>> AskAsync(
        IReadOnlyList<NodeId> nodes,
        Func<NodeId, Task<Outcome<HolderRecord>>> ask
    ) => [.. nodes.Zip(await Task.WhenAll(nodes.Select(ask)))];

    private async Task<Outcome<HolderRecord>> AskAsync(
        PerformOnShares command,
        NodeId node,
        ReadOnlyMemory<byte> document,
        CancellationToken cancellationToken
    )
    {
        var call = new PerformCall(
            command.Request,
            [.. command.Approvals.Select(approval => new Approval(approval.Certificate, approval.Signature))],
            document
        );
        return (await desk.AskAsync(GrainFactory, node, call, cancellationToken)).Then<HolderRecord>(performed =>
            HolderRecord.Of(command, node, performed)
        );
    }

    // Where more than f holders lack the newest policy they could serve by themselves, without one that would refuse.
    private bool MayServeUnderOldPolicy() =>
        !kept.State.Pending.IsEmpty
        && Known().Is(out var key, out _)
        && kept.State.Pending.Any(command =>
            !command.Document.IsEmpty && kept.State.Lacking(command, key.Version).Count > key.Version.Faulty
        );

    private async Task CarryOutPendingAsync(CancellationToken cancellationToken)
    {
        foreach (var command in kept.State.Pending)
        {
            if (!Known().Is(out var key, out _) || !RequestDocument.Parse(command.Request.Span).Is(out var document, out _))
                return;
            var asked = await AskAsync(kept.State.Lacking(command, key.Version), async node =>
            {
                var outcome = await CarryOutLateAsync(command, node, key, cancellationToken);
                var isDeclined = IsUnapproved(command, outcome) && kept.State.IsAgreed(command, key.Version);
                return isDeclined ? HolderRecord.Nothing(command, node) : outcome;
            });
            ImmutableArray<HolderRecord> records =
            [
                .. asked.Where(pair => pair.Outcome.Refusal is null).Select(pair => pair.Outcome.Value),
            ];
            if (!records.IsEmpty)
                await kept.WriteAsync(
                    state => state.WithCarriedOut(command, records, Known().Is(out var now, out _) ? now.Version : key.Version),
                    cancellationToken
                );
            // No more than can lie say that they did it, and nobody can do it any more.
            else if (
                document.Request.Expires < desk.Time.GetUtcNow()
                && !kept.State.IsDeleted
                && !kept.State.IsAgreed(command, key.Version)
            )
                await kept.WriteAsync(state => state.WithoutPending(command), cancellationToken);
        }
    }

    // The other nodes' replacements come before the device's own. Until then its predecessor counts as a witness for those that expired.
    private async Task IntroduceAsync(KnownKey key, NodeId node, PerformOnShares replacement, CancellationToken cancellationToken)
    {
        await RenewVoucherAsync(cancellationToken);
        _ = await OfferVersionsAsync(Known().Value, node, replacement, cancellationToken);
        foreach (var earlier in kept.State.Replacements.Where(command => SharedKeyState.ReplacedBy(command) != node))
            _ = await CarryOutLateAsync(earlier, node, key, cancellationToken);
    }

    // A fresh device must know those that came before it, which may be its helpers. Tending would tell it too, but only in its next round.
    private async Task BringReplacementsAsync(KnownKey key, NodeId node, CancellationToken cancellationToken)
    {
        var state = kept.State;

        // What a fresh device's node has recorded may be the word of the lost device.
        var isFresh = !state.ReplacementOf(node, key.Version).IsEmpty;
        foreach (var command in state.Replacements.Where(command => isFresh || state.Lacking(command, key.Version).Contains(node)))
            _ = await CarryOutLateAsync(command, node, key, cancellationToken);
    }

    // Who was away first needs the versions and policies that it missed; then what the others signed stands for an approval that has run
    // out.
    private async Task<Outcome<HolderRecord>> CarryOutLateAsync(
        PerformOnShares command,
        NodeId node,
        KnownKey key,
        CancellationToken cancellationToken
    )
    {
        var outcome = await AskAsync(command, node, command.Document, cancellationToken);
        if (outcome.Refusal is null || outcome.Refusal.Code == RefusalCode.EnclaveDetached)
            return outcome;
        if (!await BringVersionsAsync(key, node, cancellationToken))
            return outcome;
        if (!command.Document.IsEmpty)
            return await LacksPolicyAsync(node, key, cancellationToken) ? outcome : HolderRecord.Nothing(command, node);
        var hash = command.Hash();
        var shown = HolderRecord.Document(kept.State.Records.Where(record => record.Request == hash), key.Version.Faulty);
        outcome = await AskAsync(command, node, shown ?? command.Document, cancellationToken);

        // It knows the version in force: what it still doesn't know was deleted, and what isn't asked of its cluster concerns no share of
        // its own.
        return
            outcome.Refusal?.Code is RefusalCode.KeyUnknown
            || (outcome.Refusal?.Code is RefusalCode.RequestCluster && !key.Nodes.Contains(node))
            ? HolderRecord.Nothing(command, node)
            : outcome;
    }

    // A holder that finishes a ceremony with the version that it is brought takes no policies in the same call.
    private async Task<bool> LacksPolicyAsync(NodeId node, KnownKey key, CancellationToken cancellationToken) =>
        !(await desk.AskAsync(GrainFactory, node, new StatusCall(), cancellationToken)).Is(out var status, out _)
        || status.Keys.Any(held => held.Key == key.Version.Key && held.PolicyNumber < key.Policy.Number);

    // Whoever held a share once has it until it learns of a version that leaves it out.
    private async Task TellFormerAsync(KnownKey key, CancellationToken cancellationToken)
    {
        NodeId[] untold = [.. kept.State.Former.Where(holder => !holder.IsTold).Select(holder => holder.Node)];
        var told = await Task.WhenAll(
            untold.Select(async node =>
                await BringVersionsAsync(key, node, cancellationToken) || await IsRetiredAsync(node, cancellationToken)
            )
        );
        NodeId[] know = [.. untold.Where((_, place) => told[place])];
        if (know.Length > 0)
            await kept.WriteAsync(state => state.WithTold(know), cancellationToken);
    }

    private async Task<bool> IsRetiredAsync(NodeId node, CancellationToken cancellationToken) =>
        (await desk.AskAsync(GrainFactory, node, new StatusCall(), cancellationToken)).Is(out var status, out _)
        && status.Phase == EnclavePhase.Retired;

    // True where the node knows the newest then, or has deleted the key.
    private async Task<bool> BringVersionsAsync(KnownKey key, NodeId node, CancellationToken cancellationToken) =>
        await OfferVersionsAsync(key, node, null, cancellationToken) is null or { Code: RefusalCode.KeyUnknown };

    // The newest first: who knows nothing of the key needs no other, and learns of no device that was replaced since. Who missed several
    // gets them in their order. Answers why the node has not taken the newest.
    private async Task<Refusal?> OfferVersionsAsync(
        KnownKey key,
        NodeId node,
        PerformOnShares? replacement,
        CancellationToken cancellationToken
    )
    {
        var versions = kept.State.Versions;
        if (versions.IsEmpty)
            return new Refusal(RefusalCode.GridUnavailable, "the grid has no version of the key to bring");
        var brought = 0;
        var refusal = await BringAsync(key, node, versions[^1], cancellationToken);
        if (refusal is not null && !IsOver(refusal) && (IsAcrossSites(key) || key.WasRestored))
            refusal = await BringApprovedAsync(key, node, replacement, cancellationToken) ? null : refusal;
        if (refusal is null)
            brought++;
        foreach (var version in refusal is null || IsOver(refusal) ? [] : versions)
        {
            refusal = await BringAsync(key, node, version, cancellationToken);
            if (refusal is null)
                brought++;
            else if (IsOver(refusal))
                break;
        }

        if (brought > 0)
            LogBrought(logger, node, brought, key.Birth.KeyId);
        return refusal;

        // With the key's evidence beside a version only a deleted key is unknown.
        static bool IsOver(Refusal refusal) => refusal.Code is RefusalCode.EnclaveDetached or RefusalCode.KeyUnknown;
    }

    // A node that holds nothing of a key across sites, or from other CAs, takes it only beside a request that its own administrators
    // approved. Holders keep those that other sites coordinated.
    private async Task<bool> BringApprovedAsync(
        KnownKey key,
        NodeId node,
        PerformOnShares? replacement,
        CancellationToken cancellationToken
    )
    {
        var holdings = await HoldingCensus.AskAsync(desk, GrainFactory, key.Version, key.Holders, cancellationToken);
        var approved = holdings
            .Resharings()
            .Select(HolderRecord.CommandOf)
            .Concat(kept.State.Replacements.Reverse())
            .Append(replacement)
            .OfType<PerformOnShares>()
            .DistinctBy(command => (command.Hash(), command.Approvals.Length));
        foreach (var command in approved)
        {
            var version = kept.State.Versions[^1] with { Request = command.Request, Approvals = command.Approvals };
            if (await BringAsync(key, node, version, cancellationToken) is null)
                return true;
        }

        return false;
    }

    private async Task<Refusal?> BringAsync(KnownKey key, NodeId node, LearnSharedKey version, CancellationToken cancellationToken)
    {
        var certified = EnclaveDocuments.Certified(version.Certified.Span).Value;
        var call = new LearnVersionCall(
            await RenewedVotes.OfAsync(desk, GrainFactory, certified, cancellationToken),
            key.Evidence,
            version.Request,
            [.. version.Approvals.Select(approval => new Approval(approval.Certificate, approval.Signature))]
        )
        {
            Voucher = key.Voucher,
        };
        return (await desk.AskAsync(GrainFactory, node, call, cancellationToken)).Refusal;
    }

    private async Task<IReadOnlyList<(KeyHolder Holder, KeyEvidence Evidence)>> AskEvidenceAsync(
        ImmutableArray<NodeId> done,
        KnownKey key,
        Blames blames,
        CancellationToken cancellationToken
    )
    {
        var asked = await Task.WhenAll(
            done.Select(node => desk.AskAsync(GrainFactory, node, new DescribeKeyCall(key.Version.Key), cancellationToken))
        );
        var told = new List<(KeyHolder Holder, KeyEvidence Evidence)>();
        foreach (var (node, answer) in done.Zip(asked))
        {
            if (answer.Is(out var evidence, out var refusal))
                told.Add((key.Holders.First(holder => holder.Node == node), evidence));
            else
                blames.Add(node, refusal.Code.Name());
        }

        // An enclave of this site has verified what it tells.
        return [.. told.OrderByDescending(one => desk.Sites.IsLocal(one.Holder.Node))];
    }

    // With the evidence of the first holder that shows that it carried out what was approved. Whoever shows something else is named.
    private static SharedKeyState Witnessed(
        SharedKeyState state,
        PerformOnShares command,
        IReadOnlyList<(KeyHolder Holder, KeyEvidence Evidence)> told,
        Blames blames
    )
    {
        if (!EnclaveDocuments.Vouched(state.Evidence.Span).Is(out var known, out _))
            return state;
        foreach (var (holder, evidence) in told)
        {
            if (WitnessedChange.After(known.Evidence, evidence, command, holder) is { } next)
                return state with { Evidence = EnclaveDocuments.Of(next, known.Voucher) };
            blames.Add(holder.Node, "evidence");
        }

        return state;
    }
}
