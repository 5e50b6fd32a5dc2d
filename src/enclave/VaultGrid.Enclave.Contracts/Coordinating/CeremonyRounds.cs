namespace VaultGrid.Enclave.Contracts.Coordinating;

/// <summary>Which calls are under way, when a round of them ends, and whether the ceremony is quiet then.</summary>
/// <remarks>
/// A round ends when <see cref="TryEnd"/> says so, <see cref="GatheringTime"/> after its first answer, or when the carrier's patience runs
/// out. A call may outlast its round.
/// </remarks>
/// <param name="members">The members.</param>
/// <param name="hasCallFor">Whether there is something to ask a member.</param>
internal sealed class CeremonyRounds(IReadOnlyList<CeremonyMember> members, Func<CeremonyMember, bool> hasCallFor)
{
    private const int MinGatheringMilliseconds = 4;
    private const int MaxGatheringMilliseconds = 60;
    private static readonly TimeSpan MaxGathering = TimeSpan.FromMilliseconds(MaxGatheringMilliseconds);

    // Members that share a machine answer one after the other, so more of them take longer.
    private readonly TimeSpan _minGathering = TimeSpan.FromMilliseconds(
        Math.Clamp(members.Count, MinGatheringMilliseconds, MaxGatheringMilliseconds)
    );
    private readonly HashSet<CeremonyMember> _called = [];
    private bool _hasNewsInRound;
    private bool _hasNewsSinceQuiet;

    /// <summary>True if the last round showed that carrying messages alone brings the ceremony no further.</summary>
    public bool IsQuiet { get; private set; }

    public bool IsBeingCalled(CeremonyMember member) => _called.Contains(member);

    /// <summary>Begins a round.</summary>
    /// <returns>The members to call now.</returns>
    public IReadOnlyList<CeremonyMember> Begin()
    {
        IsQuiet = false;
        _hasNewsInRound = false;
        var due = members.Where(IsDue).ToList();
        _called.UnionWith(due);
        return due;
    }

    public void OnCallEnded(CeremonyMember member, bool hasNews)
    {
        _called.Remove(member);
        _hasNewsInRound |= hasNews;
        _hasNewsSinceQuiet |= hasNews;
    }

    /// <summary>How long to wait for other answers, by what the first took: who is brought half the messages is called twice.</summary>
    public TimeSpan GatheringTime(TimeSpan elapsed) =>
        TimeSpan.FromTicks(Math.Clamp(elapsed.Ticks, _minGathering.Ticks, MaxGathering.Ticks));

    /// <summary>Ends the round if there is nothing to wait for.</summary>
    public bool TryEnd()
    {
        if (_called.Count > 0)
            return false;
        if (_hasNewsInRound || members.Any(IsDue))
            return true;

        // A member that failed gets time to come back, and a proposal that changed nothing is not repeated at once.
        if (!_hasNewsSinceQuiet || members.Any(member => member.IsResting))
            return false;
        BecomeQuiet();
        return true;
    }

    public void OnPatienceOver()
    {
        if (!_hasNewsInRound)
            BecomeQuiet();
    }

    private bool IsDue(CeremonyMember member) => !IsBeingCalled(member) && !member.IsResting && hasCallFor(member);

    private void BecomeQuiet()
    {
        IsQuiet = true;
        _hasNewsSinceQuiet = false;
    }
}
