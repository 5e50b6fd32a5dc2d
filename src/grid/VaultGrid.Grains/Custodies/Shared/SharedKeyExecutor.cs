using VaultGrid.Grains.Approvals;
using VaultGrid.Grains.Customers;
using VaultGrid.Grains.SharedKeys;
using VaultGrid.Grains.Totals;

namespace VaultGrid.Grains.Custodies;

/// <summary>
/// Has approved requests about shared keys carried out, of one cluster or several: a ceremony for what changes shares, a signing session
/// for a signature, every holder by itself for the rest; a fresh device is taken by every holder and then repaired.
/// </summary>
internal sealed class SharedKeyExecutor(
    IGrainFactory grains,
    SharedKeyDesk desk,
    DocumentSigning documents,
    UnsharedKeys unshared,
    KeyTotals totals,
    IBackgroundPooling pooling
) : IRequestExecutor
{
    public bool NeedsSiteQuorums => true;

    /// <summary>True if the request ends in a new version of the key, which the key's grain brings to every holder.</summary>
    public static bool MakesVersion(Request request) =>
        request is ISharedKeyBirth or RefreshKeyRequest or ReshareKeyRequest or RestoreSharedKeyRequest;

    /// <summary>True for a request about a shared key. If other custodies have the same action, the key's grain is asked.</summary>
    public async ValueTask<bool> TakesAsync(Request request, CancellationToken cancellationToken) =>
        request switch
        {
            SignRequest sign => !unshared.Contains(sign.Key) && await IsSharedAsync(sign.Key, cancellationToken),
            DeleteKeyRequest or ChangePolicyRequest => await IsSharedAsync(request.ExistingKey()!.Value, cancellationToken)
                || await IsHeldInSharesAsync(request, cancellationToken),
            RepairShareRequest or RestoreShareRequest => true,
            _ => MakesVersion(request),
        };

    /// <inheritdoc cref="DoneElsewhere.FindAsync"/>
    public Task<Hash256?> FindDoneAsync(Request request, Hash256 hash, CancellationToken cancellationToken) =>
        new DoneElsewhere(desk, grains).FindAsync(request, hash, cancellationToken);

    public async Task<Attempt> ExecuteAsync(ApprovedRequest approved, CancellationToken cancellationToken)
    {
        // Before, so that holders who stay know what the others have signed. After, so that new ones know it before anybody is away.
        if (approved.Request is ReshareKeyRequest reshare)
            await PoolTotalsAsync(reshare.Key, cancellationToken);
        var allowed = await KeyAllowance.WithinHoldersAsync<Attempt>(
            grains,
            approved.Request,
            async () => await ContendAsync(approved, cancellationToken),
            cancellationToken
        );
        if (!allowed.Is(out var attempt, out var refusal))
            return new Attempt(refusal, []);
        if (approved.Request is ReshareKeyRequest or RepairShareRequest && attempt.Outcome.Refusal is null)
            await PoolTotalsAsync(approved.Request.ExistingKey()!.Value, cancellationToken);
        return attempt;
    }

    private async Task PoolTotalsAsync(Hash256 key, CancellationToken cancellationToken)
    {
        if (
            (await GrainOf(key).GetKnownAsync(cancellationToken)).Value is { } known
            && KeyPolicy.Parse(known.PolicyDocument.Span).Is(out var policy, out _)
            && policy.Rules is { HasTotals: true } rules
        )
        {
            var holders = EnclaveDocuments.Certified(known.Certified.Span).Value.Version.Holders;
            await totals.PoolAsync(key, rules, [.. holders.Select(holder => holder.Node)], cancellationToken);

            // That goes on in the background, if a holder was away.
            pooling.NoticeNewHolders(key, holders[0].Node.Cluster, policy.KeyId);
        }
    }

    // Another site may be coordinating the same request, and may win.
    private async Task<Attempt> ContendAsync(ApprovedRequest approved, CancellationToken cancellationToken)
    {
        var attempt = await AttemptAsync(approved, cancellationToken);
        var mayBeOvertaken = attempt.Outcome.Refusal?.Code is RefusalCode.StateConflict or RefusalCode.KeyExists or RefusalCode.KeyUnknown;
        if (!mayBeOvertaken || !MakesVersion(approved.Request) || !desk.IsAcrossSites(approved.Request))
            return attempt;
        if (await FindDoneAsync(approved.Request, approved.Report.Hash, cancellationToken) is { } key)
        {
            var known = await GrainOf(key).GetKnownAsync(cancellationToken);
            var version = EnclaveDocuments.Certified(known.Value!.Certified.Span).Value.Version;
            return new Attempt(new Carried(version.Holders[0].Node, null, key), []);
        }

        // Members never return to a plan that they left for another site's, which may have failed since.
        return await AttemptAsync(approved, cancellationToken);
    }

    private Task<Attempt> AttemptAsync(ApprovedRequest approved, CancellationToken cancellationToken)
    {
        var report = approved.Report;
        return approved.Request switch
        {
            SignRequest { Subject: SigningSubject.Document } sign => documents.SignAsync(report, part =>
                SignPartAsync(sign.Key, new SignMessage(part, approved.Approvals), cancellationToken)
            ),
            SignRequest sign => SignAsync(sign.Key, new SignMessage(report.Request, approved.Approvals), cancellationToken),
            ImportKeyRequest import => InCeremonyAsync(CeremonyKinds.Import, key: null, import.Holders.Nodes[0]),
            ISharedKeyBirth birth => InCeremonyAsync(CeremonyKinds.Generate, key: null, birth.Holders.Nodes[0]),
            RefreshKeyRequest refresh => InCeremonyAsync(CeremonyKinds.Refresh, refresh.Key),
            ReshareKeyRequest reshare => InCeremonyAsync(CeremonyKinds.Reshare, reshare.Key, reshare.Holders.Nodes[0]),
            RestoreSharedKeyRequest restore => InCeremonyAsync(CeremonyKinds.Restore, restore.Key),
            RepairShareRequest repair => ReplaceAsync(repair, OnShares(only: null), cancellationToken),
            RestoreShareRequest restore => AtHoldersAsync(restore.Key, OnShares(restore.Node), cancellationToken),
            DeleteKeyRequest delete => AtHoldersAsync(delete.Key, OnShares(only: null), cancellationToken),
            ChangePolicyRequest change => AtHoldersAsync(change.Key, OnShares(only: null), cancellationToken),
            _ => throw new InvalidOperationException("An unlisted action on a shared key."),
        };

        PerformOnShares OnShares(NodeId? only) => new(report.Request, approved.Approvals, report.Document, only);

        async Task<Attempt> InCeremonyAsync(string kind, Hash256? key, NodeId? reported = null)
        {
            var order = new CeremonyOrder(kind, key, null, report.Request, approved.Approvals, report.Document);
            return AttemptOf(await CeremonyTurn.HoldAsync(grains, report.Hash, order, cancellationToken), reported);
        }
    }

    private async Task<Attempt> SignAsync(Hash256 key, SignMessage message, CancellationToken cancellationToken)
    {
        var signed = await GrainOf(key).SignAsync(message, cancellationToken);
        if (!signed.ToOutcome().Is(out var made, out var refusal))
            return new Attempt(refusal, []);
        var carried = new Carried(made.Signers[0], made.Ecdsa, key);
        return new Attempt(made.Ecdsa is null ? carried with { Message = made } : carried with { Blamed = made.Blamed }, []);
    }

    private async Task<PartAttempt> SignPartAsync(Hash256 key, SignMessage message, CancellationToken cancellationToken)
    {
        var signed = await GrainOf(key).SignAsync(message, cancellationToken);
        if (!signed.ToOutcome().Is(out var made, out var refusal))
            return new PartAttempt(refusal, Session: null);
        return new PartAttempt(new SignedPart(made.Signers[0], made.PublicKey, made.Signature, made.Ecdsa, made.Blamed), Session: null);
    }

    private async Task<Attempt> AtHoldersAsync(Hash256 key, PerformOnShares command, CancellationToken cancellationToken)
    {
        var done = await GrainOf(key).PerformAsync(command, cancellationToken);
        return new Attempt(done.ToOutcome().Then<Carried>(performed => new Carried(performed.Nodes[0], null, key)), []);
    }

    // Each holder takes the fresh device by itself; then those that know it repair its share.
    private async Task<Attempt> ReplaceAsync(RepairShareRequest request, PerformOnShares command, CancellationToken cancellationToken)
    {
        var key = GrainOf(request.Key);
        var taken = await key.PerformAsync(command, cancellationToken);
        if (!taken.ToOutcome().Is(out var performed, out var refusal))
            return new Attempt(refusal, []);
        if (!performed.Nodes.Contains(request.Node))
        {
            var why = performed.Blamed.FirstOrDefault(blame => blame.Node == request.Node)?.Why;
            return new Attempt(
                new Refusal(
                    RefusalCode.GridUnavailable,
                    $"other holders took the new device key of node {request.Node}, it itself did not ({why}); execute the request again"
                ),
                []
            );
        }

        // Where an earlier execution, or the grid by itself, has got that far.
        var told = await key.GetAsync(cancellationToken);
        if (
            told.ToOutcome().Is(out var now, out _)
            && now.Holders.Any(holder => holder.Node == request.Node && holder.State == ShareReport.Held)
        )
            return new Attempt(new Carried(request.Node, null, request.Key), []);
        return AttemptOf(await key.RepairAsync(request.Node, cancellationToken), request.Node);
    }

    private static Attempt AttemptOf(Answer<CeremonyReport> held, NodeId? node)
    {
        if (!held.ToOutcome().Is(out var ceremony, out var refusal))
            return new Attempt(refusal, []);
        return ceremony.State switch
        {
            CeremonyReport.Done => new Attempt(
                new Carried(node ?? ceremony.Members[0].Node, null, ceremony.Key) { Ceremony = ceremony.Ceremony },
                []
            ),
            CeremonyReport.Failed => new Attempt(ceremony.Refusal!.ToRefusal(), []) { Ceremony = ceremony.Ceremony },
            _ => new Attempt(
                new Refusal(
                    RefusalCode.GridUnavailable,
                    $"the ceremony goes on ({StagesOf(ceremony)}); execute the request again to hear how it ends"
                ),
                []
            )
            {
                Ceremony = ceremony.Ceremony,
            },
        };
    }

    // How many members are how far.
    private static string StagesOf(CeremonyReport ceremony) =>
        string.Join(
            ", ",
            ceremony
                .Members.GroupBy(member => member.Stage)
                .OrderByDescending(same => same.Count())
                .Select(same => $"{same.Count()} {(same.Key.Length > 0 ? same.Key : "silent")}")
        );

    private async Task<bool> IsSharedAsync(Hash256 key, CancellationToken cancellationToken) =>
        (await GrainOf(key).GetPolicyAsync(cancellationToken)).Value is not null;

    // The catalogue may lack the key, and the other executors take one node's word for a whole cluster.
    // Each node that tells the key's kind has one vote, so a liar is outvoted. In a tie, the stricter way is taken.
    private async Task<bool> IsHeldInSharesAsync(Request request, CancellationToken cancellationToken)
    {
        var votes = (await AttachedNodes.ReportsAsync(grains, cancellationToken))
            .Where(node => (request.Clusters?.All ?? [request.Cluster]).Contains(node.Node.Cluster))
            .SelectMany(node => node.Keys.Where(held => held.Key == request.ExistingKey() && held.Kind is not null).Take(1))
            .ToList();
        return votes.Count > 0 && 2 * votes.Count(KeyDiscovery.IsShared) >= votes.Count;
    }

    private ISharedKeyGrain GrainOf(Hash256 key) => grains.GetGrain<ISharedKeyGrain>(key.ToString());
}
