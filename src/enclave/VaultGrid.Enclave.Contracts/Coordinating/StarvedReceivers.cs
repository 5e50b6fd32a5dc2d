namespace VaultGrid.Enclave.Contracts.Coordinating;

/// <summary>
/// Once more receivers have sealed a version than can lie, it is the one that comes out. Whoever can't seal it was starved by one of its
/// dealers, and the others repair its share.
/// </summary>
internal sealed class StarvedReceivers(CeremonyPlan plan, CeremonyRoster roster)
{
    private readonly HashSet<CeremonyMember> _suspected = [];
    private int _repairs;

    public IReadOnlyList<StarvedReceiver> Find()
    {
        var voters = OpenAt(CeremonyStage.Voting);
        if (voters.Count <= plan.Faulty)
            return [];
        return [.. OpenAt(CeremonyStage.Acknowledging).Select(member => new StarvedReceiver(member, voters))];
    }

    /// <summary>False the first time for each receiver, which may only be slow.</summary>
    public bool Confirm(StarvedReceiver starved) => !_suspected.Add(starved.Member);

    /// <summary>Plans a repair. The helpers rotate from call to call.</summary>
    public CeremonyPlan PlanRepair(StarvedReceiver starved, Hash256 id, IReadOnlySet<NodeId> blamed)
    {
        // Whoever was blamed helps last, every other time: an honest member is blamed for having been away, and a liar may never be.
        var voters = starved.Voters;
        var first = _repairs / 2 % voters.Count;
        var avoidsBlamed = _repairs % 2 == 0;
        _repairs++;
        var helpers = voters
            .Skip(first)
            .Concat(voters.Take(first))
            .OrderBy(voter => avoidsBlamed && blamed.Contains(voter.Node))
            .Take(plan.Faulty + 1)
            .ToList();
        return RepairOf(
            plan,
            id,
            plan.Members[starved.Member.Place],
            [.. voters.Where(helpers.Contains).Select(one => plan.Members[one.Place])]
        );
    }

    /// <summary>The repair of a share of the version that a ceremony is about to put in force.</summary>
    public static CeremonyPlan RepairOf(CeremonyPlan ceremony, Hash256 id, KeyHolder starved, IReadOnlyList<KeyHolder> helpers) =>
        ceremony with
        {
            Id = id,
            Kind = CeremonyKind.Repair,
            Key = default,
            Version = ceremony.Hash(),
            Request = default,
            Members = [starved, .. helpers],
            Dealers = [.. Enumerable.Range(1, helpers.Count).Select(place => (byte)place)],
            Receivers = [0],
        };

    private List<CeremonyMember> OpenAt(CeremonyStage stage) =>
        [.. roster.Receivers.Where(member => member.IsOpen && member.Stage == stage)];
}

/// <summary>A receiver that lacks its share, and those that have theirs, in the order of their shares.</summary>
internal sealed record StarvedReceiver(CeremonyMember Member, IReadOnlyList<CeremonyMember> Voters);
