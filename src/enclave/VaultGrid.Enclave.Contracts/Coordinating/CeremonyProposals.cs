namespace VaultGrid.Enclave.Contracts.Coordinating;

/// <summary>
/// What a coordinator proposes after a quiet round. An enclave votes for one list and one version, ever: what an honest one may have voted
/// for is proposed to everybody until it is certain that none has.
/// </summary>
/// <param name="plan">The ceremony.</param>
/// <param name="dealersFaulty">f of those who deal.</param>
/// <param name="post">What has been said.</param>
internal sealed class CeremonyProposals(CeremonyPlan plan, int dealersFaulty, CeremonyPost post)
{
    // Tries of one proposal while no more members seem to have voted for it than can lie.
    private const int MaxTries = 6;

    // The places of members that were proposed a version and have not answered since.
    private readonly HashSet<byte> _mayHaveVoted = [];
    private int _listTries;
    private int _versionTries;
    private int _choice;
    private int _heard;

    /// <summary>The dealers whose commitments make the list of a new key; empty if none is proposed.</summary>
    public IReadOnlyList<byte> List { get; private set; } = [];

    /// <summary>The dealers whose dealings make the version; empty if none is proposed.</summary>
    public IReadOnlyList<byte> Version { get; private set; } = [];

    /// <summary>Goes on with what an earlier coordinator proposed, and may have sent to anybody.</summary>
    public void Recall(IReadOnlyList<byte> list, IReadOnlyList<byte> version)
    {
        List = list;
        Version = version;
        if (version.Count > 0)
            _mayHaveVoted.UnionWith(plan.Receivers);
    }

    public void OnSent(CeremonyMember member, CeremonyProposal proposal)
    {
        if (proposal.Kind == CeremonyProposalKind.Version)
            _mayHaveVoted.Add(member.Place);
    }

    public void OnAnswered(CeremonyMember member) => _mayHaveVoted.Remove(member.Place);

    /// <summary>Looks at what has come by now.</summary>
    /// <param name="members">The members, as they answered last.</param>
    public void Consider(IReadOnlyList<CeremonyMember> members)
    {
        if (
            plan.Kind == CeremonyKind.Generate
            && members.Any(member => member.IsOpen && member.Stage is CeremonyStage.Committing or CeremonyStage.Listing)
        )
            ConsiderList(members);
        if (members.Any(member => member.IsOpen && member.Stage == CeremonyStage.Acknowledging))
            ConsiderVersion(members);
    }

    /// <summary>What to propose to a member by where it is.</summary>
    public CeremonyProposal For(CeremonyStage? stage) =>
        stage switch
        {
            CeremonyStage.Committing or CeremonyStage.Listing when List.Count > 0 => new CeremonyProposal(CeremonyProposalKind.List, List),
            CeremonyStage.Dealing => new CeremonyProposal(CeremonyProposalKind.Acknowledge, []),
            CeremonyStage.Acknowledging => new CeremonyProposal(CeremonyProposalKind.Version, Version),
            _ => CeremonyProposal.None,
        };

    // A commitment that more members were brought and lack than can lie is none. With the list no more commitments are carried, or members
    // that see all of them would vote for another.
    private void ConsiderList(IReadOnlyList<CeremonyMember> members)
    {
        var voters = post.From(CeremonyMessageKind.ListVote).Count;
        if (List.Count > 0 && (voters > plan.Faulty || ++_listTries < MaxTries))
            return;
        post.Close(CeremonyMessageKind.Commit, false);
        byte[] listed =
        [
            .. post.From(CeremonyMessageKind.Commit).Where(dealer => members.Count(member => Lacks(member, dealer)) <= plan.Faulty).Order(),
        ];
        List = listed.Length >= DealerChoice.QuorumOf(plan.Dealers.Count, dealersFaulty) ? listed : [];
        _listTries = 0;
        post.Close(CeremonyMessageKind.Commit, List.Count > 0);
    }

    private bool Lacks(CeremonyMember member, byte dealer) =>
        member.IsOpen && member.Awaited.Contains(dealer) && post.WasBrought(CeremonyMessageKind.Commit, dealer, member);

    private void ConsiderVersion(IReadOnlyList<CeremonyMember> members)
    {
        var receivers = plan.Receivers.Select(place => members[place]).ToList();
        var voters = receivers.Count(member => member.Stage >= CeremonyStage.Voting);
        var unsure = receivers.Count(member => !(member.Stage >= CeremonyStage.Voting) && _mayHaveVoted.Contains(member.Place));

        // While too few are there to end it nothing shows that what was proposed is no good.
        if (
            Version.Count > 0
            && voters + unsure > 0
            && receivers.Count(member => member.IsOpen) < DealerChoice.QuorumOf(receivers.Count, plan.Faulty)
        )
            return;
        if (Version.Count > 0 && (voters > plan.Faulty || (voters + unsure > 0 && ++_versionTries < MaxTries)))
            return;
        if (Version.Count > 0)
            _choice = post.Count == _heard ? _choice + 1 : 0;
        _heard = post.Count;
        _versionTries = 0;

        // An acknowledgement that more members were brought and still wait for than can lie is not signed by its sender.
        var all = post.Acknowledged();
        var good = all.Where(said => members.Count(member => LacksAcknowledgement(member, said.Key, all)) <= plan.Faulty).ToDictionary();
        if (Version.Count == 0 && voters > 0 && Unasked(good) is { } everybody)
        {
            Version = everybody;
            return;
        }

        var minimum = DealerChoice.MinimumOf(plan.Dealers.Count, dealersFaulty);
        Version = DealerChoice.Of(plan, good, minimum, _choice) is { Count: > 0 } chosen
            ? chosen
            : DealerChoice.Of(plan, all, minimum, _choice);
    }

    // Whoever has sealed a share before anything was proposed has taken all dealings, and every honest receiver has acknowledged them:
    // whatever a liar acknowledges by now.
    private IReadOnlyList<byte>? Unasked(Dictionary<byte, IReadOnlySet<byte>> acknowledged)
    {
        var dealers = List.Count > 0 ? List : plan.Dealers;
        return acknowledged.Count(said => !said.Value.IsSupersetOf(dealers)) <= plan.Faulty ? dealers : null;
    }

    // Whoever holds the other's dealing, or can't, waits for its acknowledgement alone.
    private bool LacksAcknowledgement(CeremonyMember member, byte from, IReadOnlyDictionary<byte, IReadOnlySet<byte>> acknowledged) =>
        member.IsOpen
        && member.Awaited.Contains(from)
        && post.WasBrought(CeremonyMessageKind.Acknowledgement, from, member)
        && (!plan.Dealers.Contains(from) || (acknowledged.TryGetValue(member.Place, out var held) && held.Contains(from)));
}
