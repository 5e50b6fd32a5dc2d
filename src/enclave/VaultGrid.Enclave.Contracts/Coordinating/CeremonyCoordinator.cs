namespace VaultGrid.Enclave.Contracts.Coordinating;

/// <summary>
/// Decides whom to call with what until a ceremony's version is in force, and proposes to go on without whoever says nothing. It makes no
/// call, reads no clock and draws no random number: a carrier does, as README.md describes. Not thread-safe.
/// </summary>
/// <remarks>Enclaves don't trust it. A wrong decision costs time, and nothing else.</remarks>
internal sealed class CeremonyCoordinator
{
    // Idle rounds before a share repair is retried with other helpers: one that lies or stalls among exactly f + 1 stops it.
    private const int MaxIdleRounds = 3;

    private const int MaxMessagesPerStep = 8 * CeremonyPlan.MemberLimit;

    private readonly CeremonyBlaming _blaming;
    private int _idleRounds;
    private bool _isResumed;

    /// <param name="plan">The plan.</param>
    /// <param name="opening">What members are opened with; its directory is filled in.</param>
    /// <param name="blame">Is told who is to blame, perhaps more than once.</param>
    /// <param name="oldFaulty">For a resharing, f of the version in force.</param>
    /// <param name="sites">Null if all members are at this site.</param>
    public CeremonyCoordinator(
        CeremonyPlan plan,
        OpenCeremonyCall opening,
        Action<CeremonyBlame> blame,
        int? oldFaulty = null,
        ICeremonySites? sites = null
    )
    {
        var request = RequestDocument.Parse(opening.Request.Span).Is(out var document, out _) ? document.Request : null;
        Plan = plan;
        Opening = opening;
        Roster = new CeremonyRoster(plan, request, oldFaulty, sites);
        Post = new CeremonyPost(plan);
        Proposals = new CeremonyProposals(plan, Roster.DealersFaulty, Post);
        Rounds = new CeremonyRounds(Members, HasCallFor);
        Stalls = new CeremonyStalls(Roster, Rounds);
        Starved = new StarvedReceivers(plan, Roster);
        _blaming = new CeremonyBlaming(plan, Roster, Post, blame);
    }

    public CeremonyPlan Plan { get; }

    public OpenCeremonyCall Opening { get; private set; }

    public CeremonyRoster Roster { get; }

    public MemberKeys Keys { get; } = new();

    public CeremonyPost Post { get; }

    public CeremonyProposals Proposals { get; }

    public CeremonyRounds Rounds { get; }

    public CeremonyStalls Stalls { get; }

    public StarvedReceivers Starved { get; }

    public IReadOnlyList<CeremonyMember> Members => Roster.Members;

    /// <summary>True if a settlement has chosen this plan's version: receivers without a share of it await their repair.</summary>
    public bool IsChosen { get; init; }

    /// <summary>The version that came out; null before, and for a repair.</summary>
    public CertifiedVersion? Certified { get; private set; }

    /// <summary>The key's evidence, with <see cref="Certified"/>.</summary>
    public KeyEvidence? Evidence { get; private set; }

    /// <summary>True once there is a version, or the repaired share.</summary>
    public bool HasResult => IsRepair ? Roster.Receivers.All(member => member.IsDone) : Certified is not null;

    /// <summary>True if a repair has been idle for so long that other helpers should try.</summary>
    public bool NeedsOtherHelpers => _idleRounds > MaxIdleRounds;

    /// <summary>True if a member may refuse only because it missed the version in force, or its share of it.</summary>
    public bool MayHaveLaggards => Members.Any(member => member.Refusal?.Code is RefusalCode.StateConflict or RefusalCode.KeyUnknown);

    /// <summary>What the proposals rest on; null for a repair, which has none.</summary>
    public CeremonyMinutes? Minutes => IsRepair ? null : new CeremonyMinutes(Keys.Current, Post.Public);

    private bool IsRepair => Plan.Kind == CeremonyKind.Repair;

    /// <summary>Notes that another coordinator may have opened the parts, with session keys that members have lost since.</summary>
    public void Resume()
    {
        _isResumed = true;
        foreach (var member in Members)
            member.OnAskedToOpen();
    }

    /// <summary>Takes over what an earlier coordinator proposed, since members may have voted for it.</summary>
    public void Recall(IReadOnlyList<byte> list, IReadOnlyList<byte> version, CeremonyMinutes minutes)
    {
        Proposals.Recall(list, version);
        foreach (var said in minutes.Keys)
        {
            if (
                SessionKeyStatement.Parse(said.Statement.Span, said.Signature).Is(out var key, out _)
                && Members.FirstOrDefault(member => member.Node == key.Node) is { } member
            )
                Keys.Take(member, said);
        }

        foreach (var message in minutes.Messages)
            _ = Post.Take(message.From, [message]);

        // As when the list was proposed: members that saw a later commitment would vote for another list, and neither would win.
        if (list.Count > 0 && Post.From(CeremonyMessageKind.Commit).IsSupersetOf(list))
            Post.Close(CeremonyMessageKind.Commit, true);
    }

    /// <summary>Opens members with these approvals from now on: another site's administrators have approved since.</summary>
    public void Approve(IReadOnlyList<Approval> approvals) => Opening = Opening with { Approvals = approvals };

    /// <summary>Whether another round is of no use.</summary>
    public bool IsOver(out bool hasSucceeded)
    {
        // Whoever does not get to the version by messages learns it from its certificate.
        var areAllThrough = Members.All(member => member.IsDone || member.IsResting) && Roster.HasReceiverQuorum(member => member.IsDone);
        if (HasResult && (Rounds.IsQuiet || areAllThrough))
        {
            hasSucceeded = true;
            return true;
        }

        hasSucceeded = Certified is not null;
        return Roster.WhyNot() is not null;
    }

    /// <summary>
    /// Openings that claim a member ahead of other sites, to be tried until one is answered. With no session key but its own, the member
    /// deals nothing yet. Each counts as sent once it is enumerated.
    /// </summary>
    public IEnumerable<(NodeId Node, OpenCeremonyCall Call)> Claims()
    {
        if (!Roster.IsContended)
            yield break;
        foreach (var member in Members.Where(member => Keys.Has(member) && !Roster.IsLeftOut(member)))
        {
            member.OnAskedToOpen();
            yield return (member.Node, Opening with { Directory = [Keys.Of(member)] });
        }
    }

    /// <summary>A member's next call, which counts as sent.</summary>
    public EnclaveCall<CeremonyAnswer> NextCall(CeremonyMember member) => member.IsOpen ? NextStep(member) : NextOpening(member);

    /// <summary>A step with all that is new to a member, which counts as sent.</summary>
    public StepCeremonyCall NextStep(CeremonyMember member)
    {
        var (messages, brought) = Post.For(member.Place, member.Brought, MaxMessagesPerStep);
        var step = new StepCeremonyCall(Plan.Id, messages, Keys.NewTo(member), member.Proposal);
        Proposals.OnSent(member, step.Proposal);
        member.Brought = brought;
        member.Told = Keys.Changes;
        member.Proposal = CeremonyProposal.None;
        return step;
    }

    /// <summary>Takes a member's answer.</summary>
    /// <returns>True if it has news.</returns>
    public bool Take(CeremonyMember member, CeremonyAnswer answer, VersionCheck check)
    {
        var hasMoved = !member.IsOpen || member.Stage != answer.Stage;
        member.OnAnswered(answer.Stage, answer.Awaited);
        Proposals.OnAnswered(member);
        var (isNew, isWrong) = Post.Take(member.Place, answer.Messages);
        if (isWrong)
            _blaming.Blame(member, CeremonyBlame.Malformed);
        _blaming.BlameAwaited(member, isQuiet: false);
        _blaming.BlameAccused(member, answer.Faults);

        // A repair makes no version: what its receiver tells of is the one in force.
        if (IsRepair || answer.Certified is not { } told || Certified is not null)
            return hasMoved || isNew;
        Certified = check(member, told, answer.Evidence);
        if (Certified is null)
            _blaming.Blame(member, CeremonyBlame.FalseVersion);
        else
            Evidence = answer.Evidence;
        return true;
    }

    /// <summary>True if a member that refuses so may have finished, and forgotten the ceremony since.</summary>
    public bool MayHaveFinished(Refusal refusal) => !IsRepair && refusal.Code is RefusalCode.KeyExists or RefusalCode.StateConflict;

    /// <summary>Takes the version that such a member has, in place of its answer.</summary>
    /// <returns>True if that is news.</returns>
    public bool TakeFinished(CeremonyMember member, CertifiedVersion version, KeyEvidence evidence, VersionCheck check)
    {
        // It has no use for messages or keys any more.
        member.Brought = int.MaxValue;
        member.Told = int.MaxValue;
        return Take(member, new CeremonyAnswer(CeremonyStage.Done, [], [], [], version, evidence), check);
    }

    public void TakeRefusal(CeremonyMember member, Refusal refusal)
    {
        if (refusal.Code == RefusalCode.EnclaveFault)
            _blaming.Blame(member, CeremonyBlame.Malformed);
        member.OnRefused(refusal);
    }

    public QuietMove OnQuiet() => Stalls.OnQuiet(hasVersion: Certified is not null);

    /// <summary>Has the next round try resting members again, and tell waiting ones whom to go on without.</summary>
    /// <returns>The receivers that seem to be starved; null before a version was proposed.</returns>
    public IReadOnlyList<StarvedReceiver>? Propose()
    {
        foreach (var member in Members)
            member.EndRest();
        if (IsRepair)
        {
            _idleRounds++;
            _blaming.BlameAwaitedHelpers();
            return null;
        }

        var hadVersion = Proposals.Version.Count > 0 || IsChosen;
        Proposals.Consider(Members);
        foreach (var member in Members.Where(member => member.IsOpen && !member.IsDone))
        {
            ProposeTo(member);
            _blaming.BlameAwaited(member, isQuiet: true);
        }

        var starved = Certified is null ? Starved.Find() : [];
        Stalls.ReopenIfStalled();
        return hadVersion ? starved : null;
    }

    /// <summary>Has a member's next step bring it the current proposal.</summary>
    public void ProposeTo(CeremonyMember member) => member.Proposal = Proposals.For(member.Stage);

    public void OnGivenUp() => _blaming.BlameAbsent();

    /// <summary>
    /// Whether another ceremony of the key can begin. It can't if a member is bound by this one, or if too many that may be don't answer.
    /// </summary>
    /// <param name="closed">The members' answers to a <see cref="CloseCeremonyCall"/>, by place.</param>
    public bool IsKeyFree(IReadOnlyList<Outcome<Done>> closed)
    {
        if (closed.Any(outcome => outcome.Refusal?.Code == RefusalCode.StateConflict))
            return false;
        return Plan.IsBirth || IsRepair || Roster.HasDealerQuorum(IsFree);

        // Another site passes on no call about a ceremony that this one has not opened there.
        bool IsFree(CeremonyMember dealer) =>
            closed[dealer.Place].Refusal?.Code is null or RefusalCode.SessionUnknown || (!_isResumed && dealer.Stage is null);
    }

    private bool HasCallFor(CeremonyMember member)
    {
        if (!member.IsOpen)
            return Roster.MayOpen(member);
        return member.Proposal.Kind != CeremonyProposalKind.None || member.Told < Keys.Changes || Post.HasAnyFor(member);
    }

    private OpenCeremonyCall NextOpening(CeremonyMember member)
    {
        // A part that is open already passes over the keys in an opening, so its next step brings them all again.
        member.Told = member.WasAskedToOpen ? 0 : Keys.Changes;
        member.OnAskedToOpen();
        return Opening with { Directory = Keys.Current };
    }
}
