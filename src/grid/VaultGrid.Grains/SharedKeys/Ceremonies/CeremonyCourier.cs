using VaultGrid.Enclave.Contracts;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Grains.SharedKeys;

/// <summary>
/// Carries the messages of one ceremony between its members until the version is in force, and proposes to go on without whoever says
/// nothing. It can lose messages or be slow, nothing else. A member that was away is opened again, and brought everything once more.
/// </summary>
/// <remarks>
/// Members are asked in rounds where they keep pace: what they say is gathered for a moment, so that a round costs each of them one call.
/// Runs on the turns of one activation.
/// </remarks>
/// <param name="desk">What ceremonies use.</param>
/// <param name="grains">The enclaves.</param>
/// <param name="plan">The plan.</param>
/// <param name="opening">What members are opened with; its directory is filled in.</param>
/// <param name="dealersFaulty">f of those who deal; the plan has that of those who receive.</param>
internal sealed partial class CeremonyCourier(
    SharedKeyDesk desk,
    IGrainFactory grains,
    CeremonyPlan plan,
    OpenCeremonyCall opening,
    int dealersFaulty
)
{
    // So often a repair becomes quiet before it is tried with other helpers: one that lies or stalls among exactly f + 1 stops it.
    private const int RepairPatience = 3;

    private const int Batch = 8 * CeremonyPlan.MemberLimit;
    private const int LeastGathering = 4;
    private static readonly TimeSpan LongestGathering = TimeSpan.FromMilliseconds(60);

    // The more there are the longer it takes from the first answer to the last, where they share a machine.
    private readonly TimeSpan _gathering = TimeSpan.FromMilliseconds(Math.Max(LeastGathering, plan.Members.Count));
    private readonly CeremonyPost _post = new(plan);
    private readonly List<SignedStatement> _directory = [];
    private readonly Dictionary<NodeId, SignedStatement> _keys = [];
    private readonly Dictionary<Task, CeremonyMember> _underWay = [];
    private readonly HashSet<NodeId> _exporters = ExportersIn(opening);
    private CeremonyProposals? _proposals;
    private TrustedAuthorities? _trusted;
    private int _quiet;
    private bool _hasNews;
    private bool _isNew;

    /// <summary>The members.</summary>
    public ImmutableArray<CeremonyMember> Members { get; } =
    [.. plan.Members.Select((member, place) => new CeremonyMember((byte)place, member.Node))];

    /// <summary>What a courier before this one proposed.</summary>
    public ProposedDealers Proposed { get; init; } = ProposedDealers.None;

    /// <summary>Writes down what is proposed, before anybody hears of it.</summary>
    public Func<ProposedDealers, Task>? Remember { get; init; }

    /// <summary>Has members brought up to the version in force: one that was away may refuse for want of it, or of its share.</summary>
    public Func<Task>? CatchUp { get; init; }

    /// <summary>Who was blamed.</summary>
    public Blames Blames { get; } = new();

    /// <summary>The version that came out; null before, and for a repair.</summary>
    public CertifiedVersion? Certified { get; private set; }

    /// <summary>The key's evidence, with it.</summary>
    public KeyEvidence? Evidence { get; private set; }

    private IEnumerable<CeremonyMember> Receivers => plan.Receivers.Select(place => Members[place]);

    private int Quorum => DealerChoice.QuorumOf(plan.Receivers.Count, plan.Faulty);

    private bool IsRepair => plan.Kind == CeremonyKind.Repair;

    /// <summary>True once the version is in force, or the share is there.</summary>
    public bool IsDone =>
        IsRepair ? Receivers.All(member => member.IsDone) : Certified is not null && Receivers.Count(member => member.IsDone) >= Quorum;

    /// <summary>True where a settlement has chosen this plan's version: receivers without a share of it await their repair.</summary>
    public bool IsChosen { get; init; }

    /// <summary>True where enough members answer, and carrying their messages brings no version.</summary>
    public bool IsStuck => WhyNot() is null ? _stallsOfQuorum >= StuckAfter : Members.Any(IsBoundElsewhere);

    /// <summary>Carries until everybody who answers is done.</summary>
    /// <param name="cancellationToken">Gives up.</param>
    /// <param name="areKeysFresh">True where the members were asked for their session keys just now.</param>
    /// <returns>True when the ceremony has reached its end; false where it can't, or nobody waits any more.</returns>
    public async Task<bool> RunAsync(CancellationToken cancellationToken, bool areKeysFresh = false)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            return await CarryAsync(areKeysFresh, over.Token);
        }
        finally
        {
            await over.CancelAsync();
            await _helping;
        }
    }

    /// <summary>
    /// Why it can't reach its end any more: so many refuse that too few are left. Null while it can. Of the dealers a quorum has to deal,
    /// of old holders too: a resharing is bound to them (<c>Dealing/SPEC.md</c>), whatever f of the new holders is.
    /// </summary>
    /// <param name="excused">Members whose refusals don't count.</param>
    public Refusal? WhyNot(params NodeId[] excused)
    {
        var refused = Members
            .Where(member => member.Refusal is { } refusal && !IsPassing(refusal.Code) && !excused.Contains(member.Node))
            .ToList();
        if (
            refused.Find(member => _exporters.Contains(member.Node)) is { } exporter
            && Receivers.All(each => each.Stage is not >= CeremonyStage.Acknowledging)
        )
            return exporter.Refusal;
        var dealers = plan.Dealers.Count(dealer => refused.TrueForAll(member => member.Place != dealer));
        var receivers = plan.Receivers.Count(receiver => refused.TrueForAll(member => member.Place != receiver));
        var enough = IsRepair
            ? refused.Count == 0
            : receivers >= Quorum && dealers >= DealerChoice.QuorumOf(plan.Dealers.Count, dealersFaulty);
        if (enough)
            return null;
        return desk.IsAcrossSites(Members.Select(member => member.Node))
            ? HolderRefusals.Credible(refused.Select(member => (member.Node, member.Refusal)), plan.Faulty, desk.Sites)
            : refused.GroupBy(member => member.Refusal!.Code).MaxBy(same => same.Count())?.First().Refusal;
    }

    /// <summary>Opens members with these approvals from now on: another site's administrators have approved since.</summary>
    public void Approve(IReadOnlyList<Approval> approvals) => opening = opening with { Approvals = approvals };

    /// <summary>Has every member give it up.</summary>
    /// <returns>
    /// False where one is bound by it, or where holders that took part don't answer now, and may be, and too few others are left for
    /// another ceremony of the key.
    /// </returns>
    public async Task<bool> CloseAsync(CancellationToken cancellationToken)
    {
        foreach (
            var member in Members.Where(member => !member.IsDone && member.Refusal is null && (member.Stage is null || !member.IsOpen))
        )
            Blames.Add(member.Node, RefusalCode.EnclaveDetached.Name());
        var closed = await Task.WhenAll(
            Members.Select(member => desk.AskAsync(grains, member.Node, new CloseCeremonyCall(plan.Id), cancellationToken))
        );
        if (closed.Any(outcome => outcome.Refusal?.Code == RefusalCode.StateConflict))
            return false;
        if (plan.IsBirth || IsRepair)
            return true;

        // Another site passes on no call about a ceremony that this one has not opened there.
        var free = plan.Dealers.Count(place =>
            closed[place].Refusal?.Code is null or RefusalCode.SessionUnknown || (_isNew && Members[place].Stage is null)
        );
        return free >= DealerChoice.QuorumOf(plan.Dealers.Count, dealersFaulty);
    }

    /// <summary>
    /// Has the exporters of an import that are no holders wipe what they have of the old key: nothing else tells them of the end.
    /// </summary>
    public Task ReleaseExportersAsync() =>
        Task.WhenAll(
            _exporters
                .Except(Receivers.Select(receiver => receiver.Node))
                .Select(node => desk.AskAsync(grains, node, new CloseCeremonyCall(plan.Id), CancellationToken.None))
        );

    private static HashSet<NodeId> ExportersIn(OpenCeremonyCall call) =>
        RequestDocument.Parse(call.Request.Span).Is(out var document, out _) && document.Request is ImportKeyRequest import
            ? [.. import.Exporters.Select(exporter => exporter.Node)]
            : [];

    private async Task<bool> CarryAsync(bool areKeysFresh, CancellationToken cancellationToken)
    {
        _trusted = await desk.Authorities.GetAsync(grains, fresh: false, cancellationToken);
        _isNew = areKeysFresh;

        // Of a plan that isn't new another courier may have opened the parts, before members lost their session keys.
        foreach (var member in Members)
            (member.WasOpened, member.MayHaveVoted) = (!_isNew, !Proposed.Version.IsEmpty);
        Recall(CeremonyMinutes.Of(Proposed.Minutes.Span));
        await LearnKeysAsync(anew: !areKeysFresh, cancellationToken);
        if (IsContended)
            await AwaitTurnAsync(cancellationToken);
        var quiet = false;
        while (!cancellationToken.IsCancellationRequested)
        {
            if (IsDone && (quiet || Members.All(member => member.IsDone || member.IsResting)))
                return true;

            // The version is in force: whoever does not get there by messages learns it from its certificate.
            if (quiet && Certified is not null)
                return true;
            if (WhyNot() is not null)
                return Certified is not null;
            foreach (var member in Members.Where(NeedsCall).ToList())
                Begin(member, cancellationToken);
            quiet = await BecomesQuietAsync(cancellationToken);
            if (!quiet)
                continue;
            if (IsContended && Certified is null && IsOutdone())
            {
                await GiveWayAsync(cancellationToken);
                continue;
            }

            _stallsOfQuorum += HaveQuorum(member => member.IsOpen || IsBoundElsewhere(member)) ? 1 : 0;
            var isStalled = IsContended && Certified is null && ++_stalls % StuckAfter == 0;
            if (isStalled && IsBlocked())
                return false;
            await LearnKeysAsync(anew: true, cancellationToken);
            if (CatchUp is not null && Members.Any(member => member.Refusal?.Code is RefusalCode.StateConflict or RefusalCode.KeyUnknown))
                await CatchUp();
            Propose(cancellationToken);
            if (isStalled)
                OpenAgain();
            if (_proposals is not null && Remember is not null)
                await Remember(_proposals.Now with { Minutes = new CeremonyMinutes([.. _keys.Values], _post.Public).ToBytes() });
            if (IsRepair && ++_quiet > RepairPatience)
                return false;
        }

        return IsDone || Certified is not null;
    }

    private static bool IsPassing(RefusalCode code) => code.Cause() == RefusalCause.NodeUnavailable || code == RefusalCode.SessionUnknown;

    private bool NeedsCall(CeremonyMember member)
    {
        if (member.IsBusy || member.IsResting)
            return false;
        if (!member.IsOpen)
            return MayOpen(member);
        return member.Proposal.Kind != CeremonyProposalKind.None
            || member.Told < _directory.Count
            || _post.For(member.Place, member.Brought, 1).Messages.Count > 0;
    }

    // Old holders deal as soon as they are opened, and in no other resharing from then on: so not before a quorum of new ones has agreed to
    // take part.
    // A site that is left out sees the approvals last, when the sites that stay have given this one the turn.
    private bool MayOpen(CeremonyMember member) =>
        IsLeftOut(member)
            ? Receivers.Count(receiver => receiver.IsOpen) >= Quorum
            : !DealsAtOnce(member) || Receivers.Count(receiver => receiver.IsOpen || DealsAtOnce(receiver)) >= Quorum;

    // The same goes for an old key, which is dealt once for a request.
    private bool DealsAtOnce(CeremonyMember member) =>
        plan.Kind == CeremonyKind.Reshare ? plan.Dealers.Contains(member.Place) : _exporters.Contains(member.Node);

    private void Begin(CeremonyMember member, CancellationToken cancellationToken)
    {
        member.IsBusy = true;
        _underWay.Add(AskAsync(member, cancellationToken), member);
    }

    // The first answer is followed by a moment in which the others may come, as long again as it took where that is more: whoever is asked
    // with half the messages is asked twice.
    // Then whoever is idle is asked again. True once it is quiet: all that was said has been brought to all and answered, at once the first
    // time since anything new was said; where somebody does not answer, nothing came for as long as one waits.
    private async Task<bool> BecomesQuietAsync(CancellationToken cancellationToken)
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var patience = Task.Delay(desk.Options.CeremonyPatience, desk.Time, enough.Token);
        Task? gathering = null;
        var (news, isQuiet, asked) = (false, false, desk.Time.GetTimestamp());
        while (true)
        {
            if (_underWay.Count == 0 && (news || Members.Any(NeedsCall)))
                break;
            isQuiet = _underWay.Count == 0 && _hasNews && !Members.Any(member => member.IsResting);
            if (isQuiet)
                break;
            var waits = _underWay.Keys.Append(patience);
            if (gathering is not null)
                waits = waits.Append(gathering);
            var first = await Task.WhenAny(waits);
            if (first == gathering)
                break;
            isQuiet = first == patience && !news;
            if (first == patience)
                break;
            _underWay.Remove(first, out var member);
            news |= await (Task<bool>)first;
            _hasNews |= news;
            member!.IsBusy = false;
            gathering ??= Task.Delay(
                TimeSpan.FromTicks(Math.Clamp(desk.Time.GetElapsedTime(asked).Ticks, _gathering.Ticks, LongestGathering.Ticks)),
                desk.Time,
                enough.Token
            );
        }

        await enough.CancelAsync();
        _hasNews &= !isQuiet;
        return isQuiet;
    }

    private async Task<bool> AskAsync(CeremonyMember member, CancellationToken cancellationToken)
    {
        if (!member.IsOpen && !await ReadyAsync(member, cancellationToken))
            return false;
        Outcome<CeremonyAnswer> outcome;
        if (!member.IsOpen)
        {
            // Where it was opened before, and the answer got lost, it passes over what comes with this one: the next step brings it all
            // session keys again.
            member.Told = member.WasOpened ? 0 : _directory.Count;
            member.WasOpened = true;
            outcome = await desk.AskAsync(grains, member.Node, opening with { Directory = [.. _keys.Values] }, cancellationToken);
        }
        else
        {
            var (messages, brought) = _post.For(member.Place, member.Brought, Batch);
            var (proposal, told) = (member.Proposal, member.Told);
            member.MayHaveVoted |= proposal.Kind == CeremonyProposalKind.Version;
            (member.Brought, member.Told, member.Proposal) = (brought, _directory.Count, CeremonyProposal.None);
            outcome = await desk.AskAsync(
                grains,
                member.Node,
                new StepCeremonyCall(plan.Id, messages, told == 0 ? [.. _keys.Values] : [.. _directory.Skip(told)], proposal),
                cancellationToken
            );
        }

        if (outcome.Is(out var answer, out var refusal) || (answer = await FinishedAsync(member, refusal, cancellationToken)) is not null)
            return Take(member, answer);
        if (refusal.Code == RefusalCode.EnclaveFault)
            Blames.Add(member.Node, Malformed);
        (member.IsOpen, member.Brought, member.Answered, member.IsResting) = (false, 0, 0, true);
        member.Refusal = refusal;
        return false;
    }

    private bool Take(CeremonyMember member, CeremonyAnswer answer)
    {
        var news = !member.IsOpen || member.Stage != answer.Stage;
        (member.IsOpen, member.Stage, member.Refusal, member.Awaited) = (true, answer.Stage, null, answer.Awaited);
        (member.Answered, member.MayHaveVoted) = (member.Brought, false);
        var (isNew, isWrong) = _post.Take(member.Place, answer.Messages);
        news |= isNew;
        if (isWrong)
            Blames.Add(member.Node, Malformed);
        Disbelieved(member, isQuiet: false);
        foreach (var fault in answer.Faults.Where(fault => fault.Place < Members.Length))
            Accuse(member.Node, fault);

        // A repair makes no version: what its receiver tells of is the one in force.
        if (plan.Kind == CeremonyKind.Repair || answer.Certified is not { } certified || Certified is not null)
            return news;

        // Whoever tells of a version or of the key's evidence is believed as little as in everything else. The same holders have voted for
        // other versions, also of other keys.
        var voted = VotedVersion.Of(
            certified,
            [.. plan.Receivers.Select(place => plan.Members[place])],
            Quorum,
            _trusted,
            desk.Authorities.Certificates,
            desk.Time.GetUtcNow()
        );
        var isTrue =
            voted is not null
            && answer.Evidence is { } evidence
            && Hash256.Of("birth-record", evidence.Birth.Document.Span) == certified.Version.Key
            && (plan.IsBirth ? IsWitness(member, evidence) : certified.Version.Ceremony == plan.Hash());
        if (isTrue)
            (Certified, Evidence) = (voted, answer.Evidence);
        else
            Blames.Add(member.Node, "version");
        return true;
    }

    // Another site's words would become labels of metrics, and nobody here has checked its evidence.
    private void Accuse(NodeId accuser, CeremonyFault fault)
    {
        var isOwn = desk.Sites.IsLocal(accuser);
        var why = isOwn ? fault.Check : RefusalCode.SessionAborted.Name();
        Blames.Add(Members[fault.Place].Node, why, accuser, isProven: isOwn && fault.Evidence.Count > 0);
    }

    // Whoever lost its session key in a restart has another one, and others seal to that what they said before.
    private async Task<bool> ReadyAsync(CeremonyMember member, CancellationToken cancellationToken)
    {
        if (member.Stage is null && member.Refusal is null && _keys.ContainsKey(member.Node))
            return true;
        var said = await desk.FreshSessionKeyAsync(grains, member.Node, cancellationToken);
        if (!said.Is(out var statement, out var refusal))
        {
            (member.Refusal, member.IsResting) = (refusal, true);
            return false;
        }

        Know(member, statement);
        return true;
    }

    // Asked anew: shares that are sealed to a key that was lost in a restart reach nobody.
    private async Task LearnKeysAsync(bool anew, CancellationToken cancellationToken)
    {
        if (anew)
        {
            foreach (var member in Members)
                desk.Keys.Forget(member.Node);
        }

        var told = await Task.WhenAll(Members.Select(member => desk.SessionKeyAsync(grains, member.Node, cancellationToken)));
        foreach (var (member, said) in Members.Zip(told))
        {
            if (said.Is(out var statement, out var refusal))
                Know(member, statement);
            else if (!member.IsOpen)
                (member.Refusal, member.IsResting) = (refusal, true);
        }
    }

    private void Know(CeremonyMember member, SignedStatement statement)
    {
        var isNew = !_keys.TryGetValue(member.Node, out var known);
        if (!isNew && PublicBytes.Equal(known!.Statement.Span, statement.Statement.Span))
            return;
        _keys[member.Node] = statement;
        _directory.Add(statement);

        // It was restarted, perhaps between two calls of which none failed, and has forgotten what it had not written down.
        if (!isNew && !member.IsDone)
            (member.Brought, member.Answered, member.Told) = (0, 0, 0);
    }
}
