using Orleans.Storage;
using static VaultGrid.Grains.Wallets.Quorum;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Raft's candidate and leader, with the nodes' append-only files as followers (Ledgers/SPEC.md). Operations return the last committed
/// entry. Callers run one operation at a time; only <see cref="CatchUpFollowersAsync"/> may overlap with others.
/// </summary>
internal sealed class ReplicatedLog
{
    // How long searching for an existing log, or creating one, waits for the remaining nodes once a majority has answered.
    private static readonly TimeSpan StragglerTimeout = TimeSpan.FromSeconds(2);

    private readonly ILogHost _host;
    private readonly LogReplicator _replicator;
    private readonly TimeProvider _time;
    private bool _knowsVoters;

    public ReplicatedLog(ILogHost host, LedgerReplica replica, IGrainStorageSerializer serializer, TimeProvider time)
    {
        Replica = replica;
        Tree = new LogEntryTree(host, replica, serializer);
        _host = host;
        _replicator = new LogReplicator(host, replica, Tree);
        _time = time;
    }

    public LedgerReplica Replica { get; }

    public LogEntryTree Tree { get; }

    /// <summary>False until an entry of this ledger is known.</summary>
    public bool Exists => Replica.LastEntry != NotePlace.Start;

    /// <summary>The error while a node's log fails its MAC check: it is forged, or too few nodes answer to recover the MAC key.</summary>
    public Refusal? UnverifiedFile => UnverifiedNodes is [var node, ..] ? LedgerRefusals.LogFailsMacCheck(_host.Origin.Name, node) : null;

    private ImmutableArray<NodeId> UnverifiedNodes => [.. Replica.State.Files.Where(file => file.IsDoubted).Select(file => file.Node)];

    // A leader whose last append did not commit must win a new term before it appends again.
    private bool IsLeader => _replicator.Leadership?.LastEntry == Replica.LastCommitted;

    private bool HasSteppedDown => _replicator.Leadership is null;

    /// <summary>A linearizable read. It starts a new term only if the newest entry can't be seen to be committed.</summary>
    public async Task<Outcome<NotePlace>> ReadAsync()
    {
        var read = await ReadMajorityAsync();
        if (!read.Is(out var newest, out var refusal))
            return refusal;
        if (newest == Replica.LastCommitted)
            return newest;
        return await ElectAsync(newest, await Tree.VoterSetsAtAsync(newest));
    }

    /// <summary>Becomes the leader. A replica that believes it leads asks nobody: if it was deposed, its next append fails.</summary>
    public async Task<Outcome<NotePlace>> BecomeLeaderAsync()
    {
        if (IsLeader)
        {
            // Only a term's first entry carries the account's key and settings, so changing them needs a new Raft term.
            var term = await Tree.FirstEntryOfTermAsync(Replica.LastCommitted);
            if (term.Origin.Revision >= _host.Origin.Revision)
                return Replica.LastCommitted;
        }

        var read = await ReadMajorityAsync();
        if (!read.Is(out var newest, out var refusal))
            return refusal;
        return await ElectAsync(newest, await Tree.VoterSetsAtAsync(newest));
    }

    /// <summary>Appends entries as the leader and commits them. After a refusal, a later leader may still commit them.</summary>
    public async Task<Outcome<NotePlace>> AppendAsync(IEnumerable<WalletNote> entries)
    {
        if (!IsLeader)
            return LedgerRefusals.Stale;
        var last = Tree.Append(Replica.LastCommitted, entries);
        return await CommitAsync(_replicator.Leadership!, last);
    }

    /// <summary>Commits the joint configuration and then the target alone, each as the first entry of a new term.</summary>
    public async Task<Outcome<NotePlace>> ReconfigureAsync(Roster target)
    {
        while (JointConsensus.NextStep(await Tree.VoterSetsAtAsync(Replica.LastCommitted), target) is { } next)
        {
            var step = await ElectAsync(Replica.LastCommitted, next);
            if (step.Refusal is { } refusal)
                return refusal;
        }

        return Replica.LastCommitted;
    }

    /// <summary>
    /// Reads these nodes' logs; a leader also catches them up, voters or not. Returns the log state of each node that answered.
    /// </summary>
    public async Task<List<HolderFile>> CatchUpFollowersAsync(ImmutableArray<NodeId> nodes)
    {
        _replicator.AddLearners(nodes);
        var round = _replicator.SyncFollowers(nodes);
        await round.All;
        return round.Answered;
    }

    /// <summary>
    /// Asks all nodes for a ledger that the database doesn't know, until one has it or most of the key's nodes have none.
    /// </summary>
    public async Task<NodeFanOut> FindExistingLogAsync(ImmutableArray<NodeId> holders)
    {
        _replicator.StepDown();
        var keys = Replica.State.SealKeys;
        var round = _replicator.SyncFollowers(holders.Union(await _host.NodesAsync()));
        await round.WaitForAnswersAsync(files => Exists || IsMajority(holders.Count(node => HasAnswered(node, files)), holders.Length));
        await round.WaitForAnswersAsync(_ => Exists).EndsWithinAsync(StragglerTimeout, _time, CancellationToken.None);
        if (Exists || keys == Replica.State.SealKeys)
            return round;

        // A MAC key was recovered in this round, so nodes' logs that were rejected may verify now.
        return await FindExistingLogAsync(holders);

        bool HasAnswered(NodeId node, List<HolderFile> files) => files.Exists(file => file.Node == node) || round.IsLegacyEnclave(node);
    }

    /// <summary>Starts a configuration without the votes of an earlier one: for a new ledger, or forced after a lost majority.</summary>
    public async Task<Outcome<NotePlace>> BootstrapAsync(ImmutableArray<NodeId> holders)
    {
        var predecessor = Replica.LastEntry;
        var candidacy = BeginElection(holders);
        var round = _replicator.SyncFollowers(holders);
        if (!await round.WaitForAnswersAsync(files => IsMajority(files.Count, holders.Length)))
            return LedgerRefusals.NoMajority(_host.Origin.Name, holders, round.Answered.Select(file => file.Node));
        await round.All.EndsWithinAsync(StragglerTimeout, _time, CancellationToken.None);
        return await BeginTermAsync(
            candidacy,
            predecessor,
            [JointConsensus.TargetConfiguration(holders, round.Answered, [])],
            isBootstrap: true
        );
    }

    /// <summary>
    /// Accepts nodes' logs without valid MACs, on the operator's order. While a voter with a verified log answers, this applies only to
    /// non-voting nodes that hold the key, so a voter that forges records stays excluded.
    /// </summary>
    public async Task AcceptLogsWithoutMacsAsync()
    {
        if (UnverifiedNodes.IsEmpty)
            return;
        var configurations = await Tree.VoterSetsAtAsync(Replica.LastEntry);
        var voters = configurations.SelectMany(configuration => configuration.Seats).Where(voter => voter.Label != 0).ToList();
        var votingNodes = voters.Select(voter => voter.Node).Distinct().ToList();
        var round = _replicator.SyncFollowers(votingNodes);
        var isAnyVoterLeft = await round.WaitForAnswersAsync(files =>
            files.Exists(file => voters.Exists(voter => IsLogOfVoter(voter, file)))
        );
        var holders = await _host.HoldersAsync();
        var canVerify = isAnyVoterLeft && !Replica.State.SealKeys.IsEmpty;
        await _replicator.SyncWithoutMacCheckAsync(
            canVerify ? [.. UnverifiedNodes.Intersect(holders).Except(votingNodes)] : UnverifiedNodes
        );
    }

    // Reads a majority's logs to their ends, and returns the newest entry found, committed or not.
    private async Task<Outcome<NotePlace>> ReadMajorityAsync()
    {
        var newest = Replica.LastEntry;
        var configurations = await Tree.VoterSetsAtAsync(newest);
        var keys = Replica.State.SealKeys;

        // A restored database may name voters that are long gone, so the first read, and the one after a failure, ask all nodes.
        var asksAll = !_knowsVoters;
        var nodes = NodesOf(configurations);
        if (asksAll)
            nodes = nodes.Union(await _host.NodesAsync());
        var round = _replicator.SyncFollowers(nodes);
        _knowsVoters = await round.WaitForAnswersAsync(async files =>
        {
            // Each node's answer may bring a newer log entry with another voter configuration, so the quorum is recomputed.
            newest = Replica.LastEntry;
            configurations = await Tree.VoterSetsAtAsync(newest);
            return HasQuorum(configurations, files, _ => true);
        });
        if (_knowsVoters)
        {
            Replica.TryCommit(newest, configurations, round.Answered);
            return newest;
        }

        var hasNewMacKey = keys != Replica.State.SealKeys;
        if (asksAll && !hasNewMacKey)
            return NoMajority(configurations, round);
        return await ReadMajorityAsync();
    }

    // Raft's RequestVote: a node votes by storing the candidate's claim of the term.
    private async Task<Outcome<NotePlace>> ElectAsync(NotePlace predecessor, ImmutableArray<Roster> next)
    {
        var current = await Tree.VoterSetsAtAsync(predecessor);
        var candidacy = BeginElection(NodesOf([.. current, .. next]));
        var round = _replicator.SyncFollowers(candidacy.Followers);
        if (!await round.WaitForAnswersAsync(files => HasSteppedDown || HasQuorum(current, files, file => file.Term == candidacy.Term)))
            return NoMajority(current, round);
        return await BeginTermAsync(candidacy, predecessor, next, isBootstrap: false);
    }

    private Leadership BeginElection(IEnumerable<NodeId> nodes)
    {
        Replica.BeginElection(LogOrder.NextTerm(Replica.CurrentTerm, _time.GetUtcNow(), RandomIds.NextMark()));
        var candidacy = new Leadership(Replica.CurrentTerm, [.. nodes], LastEntry: null);
        _replicator.SetLeadership(candidacy);
        return candidacy;
    }

    // Commits the term's first entry. Like Raft's no-op entry, it also commits the entries that earlier leaders left uncommitted.
    private async Task<Outcome<NotePlace>> BeginTermAsync(
        Leadership candidacy,
        NotePlace predecessor,
        ImmutableArray<Roster> configurations,
        bool isBootstrap
    )
    {
        var previous = predecessor == NotePlace.Start ? null : await Tree.FirstEntryOfTermAsync(predecessor);

        // Raft's election restriction: if a voter had a newer entry, this term would cut that entry off.
        if (HasSteppedDown || Replica.LastEntry != predecessor)
            return LedgerRefusals.Stale;
        var start = new TermNote
        {
            Account = _host.Origin.Name,
            Follows = predecessor,
            Rosters = configurations,
            Origin = previous?.Origin.Revision > _host.Origin.Revision ? previous.Origin : _host.Origin,
            IsFounding = isBootstrap,
        };
        var first = Tree.BeginTerm(candidacy.Term, start, previous?.Rosters ?? []);
        return await CommitAsync(candidacy, first);
    }

    // Raft's AppendEntries: replicates the log up to the last entry, and waits until the commit rule holds.
    private async Task<Outcome<NotePlace>> CommitAsync(Leadership leadership, NotePlace last)
    {
        _replicator.SetLeadership(leadership with { LastEntry = last });
        var configurations = await Tree.VoterSetsAtAsync(last);
        var round = _replicator.SyncFollowers(NodesOf(configurations));
        await round.WaitForAnswersAsync(files => HasSteppedDown || IsCommitted(last, configurations, files));
        if (Replica.TryCommit(last, configurations, round.Answered))
            return last;
        return HasSteppedDown ? LedgerRefusals.Stale : NoMajority(configurations, round);
    }

    private Refusal NoMajority(ImmutableArray<Roster> configurations, NodeFanOut round) =>
        UnverifiedNodes.Intersect(NodesOf(configurations)).ToList() is [var node, ..]
            ? LedgerRefusals.LogFailsMacCheck(_host.Origin.Name, node)
            : LedgerRefusals.NoMajority(_host.Origin.Name, configurations, round);
}
