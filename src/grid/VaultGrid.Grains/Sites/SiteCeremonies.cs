using VaultGrid.Enclave.Contracts;
using VaultGrid.Grains.SharedKeys;
using static VaultGrid.Grains.Sites.GuardedEnclave;

namespace VaultGrid.Grains.Sites;

/// <summary>
/// The ceremonies at one enclave, and the sites that carry them. A member's site may carry a ceremony on that another has left, but may
/// not interrupt one that another is carrying. Used on the turns of the bridge; a site that is null is this one.
/// </summary>
internal sealed class SiteCeremonies(GuardedEnclave enclave, SiteHoldings holdings, int sites)
{
    // Of an enclave's 64 ceremonies, a quarter stays with its own site.
    private const int RoomForOthers = 48;

    // A coordinator that has made no call for so long has left.
    private static readonly TimeSpan Left = TimeSpan.FromSeconds(10);

    private readonly Dictionary<Hash256, CarriedCeremony> _ceremonies = [];
    private readonly SeenRequests _requests = new(enclave.Time);
    private readonly SettlingTurns _turns = new(enclave.Sites, enclave.Time);

    private DateTimeOffset Now => enclave.Time.GetUtcNow();

    public Task<Outcome<ReadOnlyMemory<byte>>> PassAsync(OtherSite? site, EnclaveMessage message, CancellationToken cancellationToken) =>
        (EnclaveCallKind)message.Kind switch
        {
            EnclaveCallKind.OpenCeremony => OpenAsync(site, message, cancellationToken),
            EnclaveCallKind.BindingCeremony when site is not null => BindingAsync(site, message, cancellationToken),
            EnclaveCallKind.SettleCeremony => SettleAsync(site, message, cancellationToken),
            _ => ContinueAsync(site, message, cancellationToken),
        };

    private static Refusal Unknown() => new(RefusalCode.SessionUnknown, "the calling site has no such ceremony here");

    private static Refusal Carried() => new(RefusalCode.EnclaveBusy, "another site is carrying a ceremony of this key here");

    private static Refusal LeftOut() =>
        new(RefusalCode.StateConflict, "a resharing of this version leaves the calling site out: execute the request at a site that stays");

    private static Refusal TooLong() =>
        new(RefusalCode.InputTooLarge, $"another site opens a refresh or resharing with at most {CeremonySettlement.LongestOpening} bytes");

    private static bool IsMember(OtherSite site, CeremonyPlan plan) =>
        plan.Members.Any(member => site.Clusters.Contains(member.Node.Cluster));

    private static CeremonyPlan? PlanIn(OpenCeremonyCall call) => CeremonyPlan.Parse(call.Plan.Span).Is(out var plan, out _) ? plan : null;

    private async Task<Outcome<ReadOnlyMemory<byte>>> OpenAsync(
        OtherSite? site,
        EnclaveMessage message,
        CancellationToken cancellationToken
    )
    {
        if (!TryOpen(message.Body, OpenCeremonyCall.Read, out var call) || PlanIn(call) is not { } plan)
            return Malformed(message);
        if (site is not null && (await CheckConcernsAsync(site, plan, cancellationToken) ?? CheckStays(site, plan)) is { } foreign)
            return foreign;
        if (site is not null && !CeremonySettlement.Fits(plan, call))
            return TooLong();
        await AwaitRivalsAsync(site, plan, cancellationToken);
        if ((CheckTurn(site, plan) ?? (site is null ? null : MakeRoom(site, plan))) is { } refusal)
            return refusal;

        // It counts from now on, or many openings at once would pass the limit together.
        var offered = new CarriedCeremony(plan, site, Now);
        _ceremonies.TryAdd(plan.Id, offered);
        try
        {
            return await OfferAsync(site, plan, site is null ? null : enclave.Places.Of(plan, call), message, cancellationToken);
        }
        finally
        {
            if (!offered.IsAccepted && _ceremonies.GetValueOrDefault(plan.Id) == offered)
                _ceremonies.Remove(plan.Id);
            offered.Answered.SetResult();
        }
    }

    // Any site can make up a rival, so one counts only once the enclave has accepted it.
    private async Task AwaitRivalsAsync(OtherSite? site, CeremonyPlan plan, CancellationToken cancellationToken)
    {
        var rivals = _ceremonies.Values.Where(other => !other.IsAccepted && other.Beginner != site && other.IsRivalOf(plan));
        await Task.WhenAll(rivals.Select(other => other.Answered.Task))
            .WaitAsync(enclave.Options.SharedKeys.CeremonyPatience, enclave.Time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task<Outcome<ReadOnlyMemory<byte>>> OfferAsync(
        OtherSite? site,
        CeremonyPlan plan,
        KeyPlace? place,
        EnclaveMessage message,
        CancellationToken cancellationToken
    )
    {
        var outcome =
            place is not null && await enclave.Places.TakeAsync(place, cancellationToken) is { } full
                ? full
                : await enclave.SendAsync(message, cancellationToken);
        if (outcome.Refusal is not null)
        {
            if (_ceremonies.Values.All(other => other.Place != place))
                enclave.Places.Leave(place);
            return outcome;
        }

        if (!_ceremonies.TryGetValue(plan.Id, out var ceremony) || ceremony.Hash != plan.Hash())
            _ceremonies[plan.Id] = ceremony = new CarriedCeremony(plan, site, Now);
        ceremony.Open(site, Now);
        ceremony.Place ??= place;
        if (plan.Kind is CeremonyKind.Reshare or CeremonyKind.Restore)
            holdings.LetFollow(plan.Key, plan.Members.Select(member => member.Node.Cluster));
        _requests.OnOpened(plan, stays: !enclave.Sites.IsLeftOut(site, plan));
        Observe(ceremony, outcome);
        ForgetOld();
        return outcome;
    }

    private async Task<Outcome<ReadOnlyMemory<byte>>> ContinueAsync(
        OtherSite? site,
        EnclaveMessage message,
        CancellationToken cancellationToken
    )
    {
        var ceremony = _ceremonies.GetValueOrDefault(SubjectOf(message));
        var isClosing = (EnclaveCallKind)message.Kind == EnclaveCallKind.CloseCeremony;
        if (site is not null && ceremony?.WasOpenedBy(site) is not true)
            return Unknown();
        if (site is not null && CheckStays(site, ceremony!.Plan) is { } leftOut)
            return leftOut;
        if (site is not null && isClosing && Carriers(ceremony!, besides: site).Any())
            return Carried();
        if (isClosing)
            ceremony?.Leave(site);
        else
            ceremony?.Carry(site, Now);

        var outcome = await enclave.SendAsync(message, cancellationToken);
        if (ceremony is not null && !isClosing)
            Observe(ceremony, outcome);
        else if (ceremony is not null && outcome.Refusal is null)
            End(ceremony);
        return outcome;
    }

    private async Task<Outcome<ReadOnlyMemory<byte>>> BindingAsync(
        OtherSite site,
        EnclaveMessage message,
        CancellationToken cancellationToken
    )
    {
        var outcome = await enclave.SendAsync(message, cancellationToken);
        if (!outcome.Is(out var body, out var refusal))
            return refusal.Code.Cause() == RefusalCause.NodeUnavailable ? refusal : Unknown();
        return
            TryOpen(body, OpenCeremonyCall.Read, out var opening)
            && PlanIn(opening) is { } plan
            && await CheckConcernsAsync(site, plan, cancellationToken) is null
            ? outcome
            : Unknown();
    }

    private async Task<Outcome<ReadOnlyMemory<byte>>> SettleAsync(
        OtherSite? site,
        EnclaveMessage message,
        CancellationToken cancellationToken
    )
    {
        if (!TryOpen(message.Body, SettleCeremonyCall.Read, out var call) || PlanIn(call.Opening) is not { } plan)
            return Malformed(message);
        if (
            site is not null
            && (
                await CheckConcernsAsync(site, plan, cancellationToken)
                ?? CheckStays(site, plan)
                ?? CheckMaySettle(site, plan, call.Opening)
            )
                is { } refusal
        )
            return refusal;
        return _turns.Admits(site, plan)
            ? await enclave.SendAsync(message, cancellationToken)
            : new Refusal(RefusalCode.EnclaveBusy, "another site is settling this request here");
    }

    // A settlement may end an approved request for good, and a site that lies would end each one as soon as it hears of it. The plan that
    // it shows may be made up, so the accepted one counts too.
    private Refusal? CheckMaySettle(OtherSite site, CeremonyPlan plan, OpenCeremonyCall opening)
    {
        if (!CeremonySettlement.Fits(plan, opening))
            return TooLong();
        if (enclave.Sites.IsLeftOut(site, _requests.Accepted(plan) ?? plan))
            return LeftOut();
        var wait = enclave.Options.Sites.WithdrawAfter;
        return _requests.AgeFor(site, plan, opening.Approvals) < wait
            ? new Refusal(RefusalCode.EnclaveBusy, $"another site may end a ceremony only after {wait} (Sites:WithdrawAfter)")
            : null;
    }

    // A site could spoil every resharing that removes it, or hold it up by another ceremony of the same version.
    private Refusal? CheckStays(OtherSite site, CeremonyPlan plan) =>
        plan.Kind != CeremonyKind.Repair && _requests.TakenUp(plan.Version).Any(accepted => enclave.Sites.IsLeftOut(site, accepted))
            ? LeftOut()
            : null;

    // The enclave holds the members of a creation, resharing or restore against the request that its administrators approved.
    private async ValueTask<Refusal?> CheckConcernsAsync(OtherSite site, CeremonyPlan plan, CancellationToken cancellationToken)
    {
        if (plan.IsOfPending)
            return _ceremonies.Values.Any(parent => parent.Hash == plan.Version && parent.WasOpenedBy(site)) ? null : Unknown();
        if ((plan.IsBirth || plan.Kind is CeremonyKind.Reshare or CeremonyKind.Restore) && IsMember(site, plan))
            return null;
        return plan.IsBirth
            ? new Refusal(RefusalCode.CallerRefused, "the new key has no holder at the calling site")
            : await holdings.CheckHoldsAsync(site, plan.Key, cancellationToken);
    }

    // An enclave sets a ceremony aside for a rival one. A site that could keep its turn by ever new plans would never be removed.
    private Refusal? CheckTurn(OtherSite? site, CeremonyPlan plan) =>
        _ceremonies
            .Values.Where(other => other.IsRivalOf(plan))
            .SelectMany(other => Carriers(other, besides: site))
            .Any(carrier => !enclave.Sites.IsLeftOut(carrier, plan))
            ? Carried()
            : null;

    private IEnumerable<OtherSite?> Carriers(CarriedCeremony ceremony, OtherSite? besides) =>
        !ceremony.IsOver && Now - ceremony.Begun < enclave.Options.SharedKeys.CeremonyDeadline
            ? ceremony.CarriersBesides(besides, Now - Left)
            : [];

    private Refusal? MakeRoom(OtherSite site, CeremonyPlan plan)
    {
        if (_ceremonies.GetValueOrDefault(plan.Id) is { IsOver: false })
            return null;
        var most = Math.Clamp(RoomForOthers / sites, 1, enclave.Options.Sites.Ceremonies);
        var begun = _ceremonies.Values.Where(ceremony => !ceremony.IsOver && ceremony.Beginner == site).ToList();
        if (begun.Count >= most)
        {
            if (begun.Find(ceremony => ceremony.IsAccepted && !ceremony.IsCarriedSince(Now - Left)) is not { } abandoned)
                return enclave.Instruments.OnLimit(site, nameof(SiteOptions.Ceremonies), most);
            End(abandoned);
            enclave.Port.AskAsync(new CloseCeremonyCall(abandoned.Plan.Id), CancellationToken.None).Ignore();
        }

        if (_ceremonies.GetValueOrDefault(plan.Id) is { } reopened && reopened.Hash == plan.Hash())
            (reopened.Beginner, reopened.IsOver) = (site, false);
        return null;
    }

    private void Observe(CarriedCeremony ceremony, Outcome<ReadOnlyMemory<byte>> outcome)
    {
        if (!outcome.Is(out var body, out _) || !TryOpen(body, CeremonyAnswer.Read, out var answer))
            return;
        ceremony.IsOver = answer.Stage == CeremonyStage.Done;
        if (!ceremony.IsOver)
            return;
        End(ceremony);
        holdings.Outdate(ceremony.Plan.Key);
    }

    private void End(CarriedCeremony ceremony)
    {
        enclave.Places.Leave(ceremony.Place);
        (ceremony.IsOver, ceremony.Place) = (true, null);
    }

    private void ForgetOld()
    {
        var old = _ceremonies.Values.Where(ceremony => (ceremony.IsOver || ceremony.Beginner is null) && ceremony.IsAccepted);
        foreach (var ceremony in old.Where(ceremony => !ceremony.IsCarriedSince(Now - (6 * Left))).ToList())
            _ceremonies.Remove(ceremony.Plan.Id);
    }
}
