namespace VaultGrid.Grains.Wallets;

/// <summary>Membership changes by Raft's joint consensus: from [old] to [old, new] to [new]. Pure.</summary>
internal static class JointConsensus
{
    /// <summary>The next configurations on the way to the target, or null at the target. A joint configuration is finished first.</summary>
    public static ImmutableArray<Roster>? NextStep(ImmutableArray<Roster> current, Roster target) =>
        current switch
        {
            [_, var incoming] => [incoming],
            [var only] when !only.Seats.SequenceEqual(target.Seats) => [only, target],
            _ => null,
        };

    /// <summary>
    /// True if the only new members of the target configuration can't vote yet. Reconfiguring before they answer would only cost fault
    /// tolerance, since each majority of that target is already a majority of the current configuration.
    /// </summary>
    public static bool AddsOnlyNonVoters(ImmutableArray<Roster> current, Roster target) =>
        current is [var only]
        && target.Seats.Length >= only.Seats.Length
        && target.Seats.Except(only.Seats).ToList() is [_, ..] added
        && added.TrueForAll(voter => voter.Label == 0);

    /// <summary>True if the change enters or leaves a joint configuration.</summary>
    public static bool IsValidTransition(ImmutableArray<Roster> current, ImmutableArray<Roster> next) =>
        (current, next) switch
        {
            ([_], [var outgoing, _]) => AreSameConfigurations(current, [outgoing]),
            ([_, var incoming], [_]) => AreSameConfigurations([incoming], next),
            _ => false,
        };

    public static bool AreSameConfigurations(ImmutableArray<Roster> one, ImmutableArray<Roster> other) =>
        one.Length == other.Length && one.Zip(other).All(pair => pair.First.Seats.SequenceEqual(pair.Second.Seats));

    /// <summary>
    /// The Raft configuration for these nodes. An unreachable node keeps its newest voter id, or can't vote if it has none.
    /// </summary>
    public static Roster TargetConfiguration(IEnumerable<NodeId> nodes, IReadOnlyList<HolderFile> answered, ImmutableArray<Roster> current)
    {
        var voters = current.Reverse().SelectMany(configuration => configuration.Seats);
        var known = answered.Select(file => new RosterSeat(file.Node, file.Label)).Concat(voters);
        return new([.. nodes.Select(node => known.FirstOrDefault(voter => voter.Node == node) ?? new(node, Label: 0))]);
    }
}
