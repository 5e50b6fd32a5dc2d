using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Has ceremonies held one after the other: where members are bound by another one of the same key or name, that one is carried on first.
/// </summary>
internal static class CeremonyTurn
{
    // So many may stand before one: another that was asked for meanwhile, and what that one finds.
    private const int Most = 3;

    /// <summary>The name of a refresh that is due.</summary>
    public static Hash256 NameOfRefresh(Hash256 version) => Hash256.Of("refresh-ceremony", version.AsSpan());

    /// <summary>The name of a ceremony; a refresh that is due has no request, and its plan says what it replaces.</summary>
    public static Hash256 NameOf(CeremonyOrder order) =>
        order.Request.IsEmpty && CeremonyPlan.Parse(order.Plan.Span).Is(out var plan, out _)
            ? NameOfRefresh(plan.Version)
            : Hash256.Sha256(order.Request.Span);

    /// <summary>Has a ceremony held.</summary>
    /// <param name="grains">The ceremonies.</param>
    /// <param name="name">Its name.</param>
    /// <param name="order">What it is to do.</param>
    /// <param name="cancellationToken">Gives up waiting.</param>
    public static async Task<Answer<CeremonyReport>> HoldAsync(
        IGrainFactory grains,
        Hash256 name,
        CeremonyOrder order,
        CancellationToken cancellationToken
    )
    {
        for (var (tries, fewest) = (0, int.MaxValue); ; )
        {
            var held = await grains.GetGrain<ICeremonyGrain>(name.ToString()).RunAsync(order, cancellationToken);
            if (CountRefusing(order, held.Value) is { } refusing && refusing < fewest)
            {
                fewest = refusing;
                continue;
            }

            if (
                held.Value is { State: CeremonyReport.Running }
                && await CheckCanEndAsync(grains, name, order, cancellationToken) is { } endless
            )
                return endless;
            if (held.Value is not { State: CeremonyReport.Failed, Before.IsEmpty: false } blocked)
                return held;
            if (tries++ == Most || !await EndsAsync(grains, blocked.Before, cancellationToken))
                return await CheckCanEndAsync(grains, name, order, cancellationToken)
                    ?? new Refusal(
                        RefusalCode.GridUnavailable,
                        "holders are bound by another ceremony of this key, which goes on and has to end first; execute the request again"
                    );
        }
    }

    /// <summary>What members that refused a ceremony are bound by instead, most of them first: any of them may lie.</summary>
    /// <param name="desk">Asks them.</param>
    /// <param name="grains">The enclaves.</param>
    /// <param name="plan">The ceremony that they refused.</param>
    /// <param name="request">Its request.</param>
    /// <param name="members">Who refused it.</param>
    public static async Task<ImmutableArray<CeremonyOrder>> BeforeAsync(
        SharedKeyDesk desk,
        IGrainFactory grains,
        CeremonyPlan plan,
        ReadOnlyMemory<byte> request,
        IEnumerable<NodeId> members
    )
    {
        var call = new BindingCeremonyCall(plan.Key, NewNameIn(request));
        var told = await Task.WhenAll(
            members.OrderByDescending(desk.Sites.IsLocal).Select(node => desk.AskAsync(grains, node, call, CancellationToken.None))
        );
        return
        [
            .. told.Select(answer => answer.Is(out var opening, out _) ? OrderOf(opening, call, plan.Version) : null)
                .OfType<CeremonyOrder>()
                .GroupBy(order => Hash256.Sha256(order.Plan.Span))
                .OrderByDescending(same => same.Count())
                .Select(same => same.First()),
        ];
    }

    /// <summary>Carries on the refresh or resharing of a version that binds a holder, whoever began it.</summary>
    public static async Task FinishAsync(
        SharedKeyDesk desk,
        IGrainFactory grains,
        KeyVersion version,
        NodeId holder,
        CancellationToken cancellationToken
    )
    {
        var call = new BindingCeremonyCall(version.Key, null);
        if (
            (await desk.AskAsync(grains, holder, call, cancellationToken)).Is(out var opening, out _)
            && OrderOf(opening, call, version.Hash()) is { } order
        )
            _ = await EndsAsync(grains, [order], cancellationToken);
    }

    /// <summary>The dealers that most members have sealed a version of, under another site's courier: the others have to follow.</summary>
    public static async Task<ProposedDealers> SealedAsync(
        SharedKeyDesk desk,
        IGrainFactory grains,
        CeremonyPlan plan,
        CancellationToken cancellationToken
    )
    {
        var told = await desk.AskHoldersAsync(grains, plan.Members, plan.Faulty, new DescribeHoldingCall(plan.Key), cancellationToken);
        var commonest = told.Select(answer =>
                answer.Then(signed => HoldingStatement.Parse(signed.Statement.Span)).Is(out var said, out _) ? said : null
            )
            .OfType<HoldingStatement>()
            .Where(said => said.Ceremony == plan.Hash() && !said.Dealers.IsEmpty && said.Dealers.ToArray().All(plan.Dealers.Contains))
            .OrderByDescending(said => desk.Sites.IsLocal(said.Node))
            .GroupBy(said => Hash256.Sha256(said.Dealers.Span))
            .MaxBy(same => same.Count());
        return new ProposedDealers(default, commonest?.First().Dealers ?? default);
    }

    // Holders may have got the version in force after they refused, and before they were asked for their shares. So a conflict is final
    // only once the number of those who stay out has stopped falling. Null where the ceremony ended otherwise.
    private static int? CountRefusing(CeremonyOrder order, CeremonyReport? report) =>
        order is { Kind: CeremonyKinds.Refresh or CeremonyKinds.Reshare, Plan.IsEmpty: true }
        && report is { State: CeremonyReport.Failed, Before.IsEmpty: true }
        && report.Refusal?.ToRefusal().Code == RefusalCode.StateConflict
            ? report.Members.Count(member => member.Stage.Length == 0)
            : null;

    // Nobody is told to execute a request again that waits for what can't end. A restore waits for no ceremony but its own.
    private static async Task<Refusal?> CheckCanEndAsync(
        IGrainFactory grains,
        Hash256 name,
        CeremonyOrder order,
        CancellationToken cancellationToken
    )
    {
        if (order.Key is not { } key)
            return null;
        var binding = (await grains.GetGrain<ISharedKeyGrain>(key.ToString()).GetAsync(cancellationToken)).Value?.Binding;
        if (binding is not { CanEnd: false } || (order.Kind == CeremonyKinds.Restore && binding.Ceremony != name))
            return null;
        return new Refusal(
            RefusalCode.StateConflict,
            "the holders are bound by a ceremony that can't end: a new restore of the key frees them (docs/more/keys.md)"
        );
    }

    private static async Task<bool> EndsAsync(
        IGrainFactory grains,
        ImmutableArray<CeremonyOrder> before,
        CancellationToken cancellationToken
    )
    {
        foreach (var order in before)
        {
            var ended = await grains.GetGrain<ICeremonyGrain>(NameOf(order).ToString()).RunAsync(order, cancellationToken);
            if (ended.Value is { State: CeremonyReport.Done })
                return true;
        }

        return false;
    }

    /// <summary>The name that a request gives a new key; null for any other request.</summary>
    public static KeyId? NewNameIn(ReadOnlyMemory<byte> request) =>
        RequestDocument.Parse(request.Span).Is(out var document, out _) && document.Request is ISharedKeyBirth birth ? birth.KeyId : null;

    private static CeremonyOrder? OrderOf(OpenCeremonyCall opening, BindingCeremonyCall asked, Hash256 version)
    {
        if (
            !CeremonyPlan.Parse(opening.Plan.Span).Is(out var plan, out _)
            || !CeremonySettlement.Fits(plan, opening)
            || plan.Key != asked.Key
            || plan.Version != version
            || plan.Request != (opening.Request.IsEmpty ? default : Hash256.Sha256(opening.Request.Span))
            || plan.Dealers.Concat(plan.Receivers).Any(place => place >= plan.Members.Count)
            || NewNameIn(opening.Request) != asked.Name
        )
            return null;
        var kind = plan.Kind switch
        {
            CeremonyKind.Generate => CeremonyKinds.Generate,
            CeremonyKind.Import => CeremonyKinds.Import,
            CeremonyKind.Refresh => CeremonyKinds.Refresh,
            CeremonyKind.Reshare => CeremonyKinds.Reshare,
            CeremonyKind.Repair or CeremonyKind.Restore => null,
            _ => throw new InvalidOperationException("An unlisted kind of ceremony."),
        };
        ImmutableArray<GivenApproval> approvals =
        [
            .. opening.Approvals.Select(approval => new GivenApproval(approval.Certificate, approval.Signature)),
        ];
        return kind is null
            ? null
            : new CeremonyOrder(kind, plan.IsBirth ? null : plan.Key, null, opening.Request, approvals, opening.Document, opening.Plan);
    }
}
