namespace VaultGrid.Enclave.Contracts.Coordinating;

/// <summary>Counts quiet rounds, and decides whether proposing is still worth it.</summary>
/// <remarks>
/// Other sites may coordinate at the same time. A member's site answers <c>enclave.busy</c> to all but the first of them, so coordinators
/// have to see to it that they don't each keep some of the members.
/// </remarks>
internal sealed class CeremonyStalls(CeremonyRoster roster, CeremonyRounds rounds)
{
    // Quiet rounds after which a ceremony is taken to be stuck.
    private const int StuckAfter = 4;

    private int _contended;
    private int _withQuorums;
    private bool _mustReopen;

    /// <summary>True if enough members answer, and carrying their messages brings no version.</summary>
    public bool IsStuck => roster.WhyNot() is null ? _withQuorums >= StuckAfter : IsAnyBoundElsewhere;

    private bool IsAnyBoundElsewhere => roster.Members.Any(member => member.IsBoundElsewhere);

    /// <summary>The members whose parts can be closed or opened again now.</summary>
    public IReadOnlyList<CeremonyMember> IdleMembers() =>
        [.. roster.Members.Where(member => member.WasAskedToOpen && !member.IsDone && !rounds.IsBeingCalled(member))];

    public QuietMove OnQuiet(bool hasVersion)
    {
        var isContended = roster.IsContended && !hasVersion;
        if (isContended && IsOutdone())
            return QuietMove.GiveWay;
        if (roster.HasQuorums(member => member.IsOpen || member.IsBoundElsewhere))
            _withQuorums++;
        if (isContended)
            _contended++;
        _mustReopen = isContended && _contended % StuckAfter == 0;
        return _mustReopen && IsBlocked() ? QuietMove.GiveUp : QuietMove.Propose;
    }

    // A step tells what is new only to its caller, which may be another site that carries the same plan. An opening tells everything.
    // Each is brought everything again, too: it passes over what it can't verify yet, and forgets all when another site closes its part.
    public void ReopenIfStalled()
    {
        if (!_mustReopen)
            return;
        foreach (var member in IdleMembers())
            member.Reopen();
    }

    private static bool IsTaken(CeremonyMember member) => member.Refusal?.Code == RefusalCode.EnclaveBusy;

    private bool IsOutdone() => roster.Members.Any(IsTaken) && (roster.NeedsEverybody || !roster.HasQuorums(member => !IsTaken(member)));

    // With a site down, one member that another ceremony binds stops this one: that one has to be finished.
    private bool IsBlocked() => IsAnyBoundElsewhere && !roster.HasQuorums(member => member.Refusal is null);
}

/// <summary>What a carrier does after a quiet round.</summary>
internal enum QuietMove
{
    /// <summary>Ask for all session keys anew, then have the coordinator propose.</summary>
    Propose,

    /// <summary>Another site has too many of the members: close the idle ones, pause, and reopen them.</summary>
    GiveWay,

    /// <summary>Another ceremony has to end first.</summary>
    GiveUp,
}
