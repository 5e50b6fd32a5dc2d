using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Has approved requests about shared keys carried out, of one cluster or several: a ceremony for what changes shares, a signing session
/// for a signature, every holder by itself for the rest; a fresh device is taken by every holder and then repaired.
/// </summary>
internal static class SharedKeyExecution
{
    /// <summary>True for what this carries out. Where other keys have the same, the key's grain is asked.</summary>
    public static async ValueTask<bool> TakesAsync(IGrainFactory grains, Request request, CancellationToken cancellationToken) =>
        request switch
        {
            SignRequest sign => await IsSharedAsync(grains, sign.Key, cancellationToken),
            ISharedKeyBirth
            or RefreshKeyRequest
            or ReshareKeyRequest
            or RestoreSharedKeyRequest
            or RepairShareRequest
            or RestoreShareRequest => true,
            DeleteKeyRequest delete => await IsSharedAsync(grains, delete.Key, cancellationToken),
            ChangePolicyRequest change => await IsSharedAsync(grains, change.Key, cancellationToken),
            _ => false,
        };

    private static async Task<bool> IsSharedAsync(IGrainFactory grains, Hash256 key, CancellationToken cancellationToken) =>
        (await grains.GetGrain<ISharedKeyGrain>(key.ToString()).GetPolicyAsync(cancellationToken)).Value is not null;

    /// <summary>
    /// True for what every holder has once it is done, as its key's grain sees to: nothing has to be carried from node to node behind it.
    /// </summary>
    public static bool LeavesAllAlike(Request request) =>
        request is ISharedKeyBirth or RefreshKeyRequest or ReshareKeyRequest or RestoreSharedKeyRequest;

    /// <summary>
    /// Carries it out as far as it goes; signatures of a document for so long (<see cref="GridGrainOptions.SigningPatience"/>).
    /// </summary>
    public static async Task<Attempt> PerformAsync(
        SharedKeyDesk desk,
        IGrainFactory grains,
        RequestReport report,
        Request request,
        ImmutableArray<GivenApproval> approvals,
        TimeSpan patience,
        CancellationToken cancellationToken
    )
    {
        var attempt = await AttemptAsync(grains, report, request, approvals, patience, desk.Time, cancellationToken);
        if (!LeavesAllAlike(request) || !desk.IsAcrossSites(request) || !MayBeOvertaken(attempt))
            return attempt;
        if (await new DoneElsewhere(desk, grains).FindAsync(request, report.Hash, cancellationToken) is { } key)
        {
            var known = await grains.GetGrain<ISharedKeyGrain>(key.ToString()).GetKnownAsync(cancellationToken);
            return new Attempt(
                new Carried(EnclaveDocuments.Certified(known.Value!.Certified.Span).Value.Version.Holders[0].Node, null, key),
                []
            );
        }

        // Members never return to a plan that they left for another site's, which may have failed since.
        return await AttemptAsync(grains, report, request, approvals, patience, desk.Time, cancellationToken);

        static bool MayBeOvertaken(Attempt attempt) =>
            attempt.Outcome.Refusal?.Code is RefusalCode.StateConflict or RefusalCode.KeyExists or RefusalCode.KeyUnknown;
    }

    private static async Task<Attempt> AttemptAsync(
        IGrainFactory grains,
        RequestReport report,
        Request request,
        ImmutableArray<GivenApproval> approvals,
        TimeSpan patience,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        switch (request)
        {
            case SignRequest sign:
                return await SignAsync(grains, report, sign, approvals, patience, time, cancellationToken);
            case ISharedKeyBirth birth:
                return await HoldAsync(
                    grains,
                    report,
                    birth.Holders.Nodes[0],
                    birth is ImportKeyRequest ? CeremonyKinds.Import : CeremonyKinds.Generate,
                    null,
                    approvals,
                    cancellationToken
                );
            case RefreshKeyRequest refresh:
                return await HoldAsync(grains, report, null, CeremonyKinds.Refresh, refresh.Key, approvals, cancellationToken);
            case ReshareKeyRequest reshare:
                return await HoldAsync(
                    grains,
                    report,
                    reshare.Holders.Nodes[0],
                    CeremonyKinds.Reshare,
                    reshare.Key,
                    approvals,
                    cancellationToken
                );
            case RestoreSharedKeyRequest restore:
                return await HoldAsync(grains, report, null, CeremonyKinds.Restore, restore.Key, approvals, cancellationToken);
            case RepairShareRequest repair:
                return await ReplaceAsync(grains, report, repair, approvals, cancellationToken);
            case RestoreShareRequest restore:
                return await EachAsync(grains, report, restore.Key, restore.Node, approvals, cancellationToken);
            case DeleteKeyRequest delete:
                return await EachAsync(grains, report, delete.Key, null, approvals, cancellationToken);
            case ChangePolicyRequest change:
                return await EachAsync(grains, report, change.Key, null, approvals, cancellationToken);
            default:
                throw new InvalidOperationException("An unlisted action on a shared key.");
        }
    }

    private static async Task<Attempt> SignAsync(
        IGrainFactory grains,
        RequestReport report,
        SignRequest request,
        ImmutableArray<GivenApproval> approvals,
        TimeSpan patience,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        if (request.Subject is SigningSubject.Document)
            return await DocumentParts.SignAsync(grains, report, isShared: true, approvals, patience, time, cancellationToken);
        var signed = await grains
            .GetGrain<ISharedKeyGrain>(request.Key.ToString())
            .SignAsync(new SignMessage(report.Request, approvals), cancellationToken);
        if (!signed.ToOutcome().Is(out var made, out var refusal))
            return new Attempt(refusal, []);
        var carried = new Carried(made.Signers[0], made.Ecdsa, request.Key);
        return new Attempt(made.Ecdsa is null ? carried with { Message = made } : carried with { Blamed = made.Blamed }, []);
    }

    private static async Task<Attempt> HoldAsync(
        IGrainFactory grains,
        RequestReport report,
        NodeId? node,
        string kind,
        Hash256? key,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        var order = new CeremonyOrder(kind, key, null, report.Request, approvals, report.Document);
        var held = await CeremonyTurn.HoldAsync(grains, report.Hash, order, cancellationToken);
        return AttemptOf(held, node);
    }

    // Each holder takes the fresh device by itself; then those that know it repair its share.
    private static async Task<Attempt> ReplaceAsync(
        IGrainFactory grains,
        RequestReport report,
        RepairShareRequest request,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        var key = grains.GetGrain<ISharedKeyGrain>(request.Key.ToString());
        var taken = await key.PerformAsync(new PerformOnShares(report.Request, approvals, report.Document, null), cancellationToken);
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

    private static async Task<Attempt> EachAsync(
        IGrainFactory grains,
        RequestReport report,
        Hash256 key,
        NodeId? only,
        ImmutableArray<GivenApproval> approvals,
        CancellationToken cancellationToken
    )
    {
        var done = await grains
            .GetGrain<ISharedKeyGrain>(key.ToString())
            .PerformAsync(new PerformOnShares(report.Request, approvals, report.Document, only), cancellationToken);
        return done.ToOutcome().Is(out var performed, out var refusal)
            ? new Attempt(new Carried(performed.Nodes[0], null, key), [])
            : new Attempt(refusal, []);
    }
}
