using Orleans.Storage;
using static VaultGrid.Grains.Wallets.Quorum;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Makes one log of the holders' files, whoever else writes them (../README.md). Each method answers the last firm note. It lives as long
/// as its draft, and is called one at a time, except for <see cref="VisitAsync"/>.
/// </summary>
internal sealed class ReplicatedLog
{
    // How long a founding waits for further nodes once it has enough.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    private readonly ILogHost _home;
    private readonly Replicator _courier;
    private readonly TimeProvider _time;
    private NotePlace _firm;
    private bool _knowsRoster;

    public ReplicatedLog(ILogHost home, LedgerReplica draft, IGrainStorageSerializer serializer, TimeProvider time)
    {
        Replica = draft;
        Tree = new EntryTree(home, draft, serializer);
        _home = home;
        _courier = new Replicator(home, draft, Tree);
        _time = time;
        _firm = draft.State.Taken;
    }

    public LedgerReplica Replica { get; }

    public EntryTree Tree { get; }

    /// <summary>False until a note of this ledger is known.</summary>
    public bool Exists => Tip != NotePlace.Start;

    /// <summary>Set while a node shows what no known key has sealed. It lies, or is the only one to answer that has the ledger.</summary>
    public Refusal? Doubt => Doubted is [var node, ..] ? LedgerRefusals.Doubted(_home.Origin.Name, node) : null;

    private ImmutableArray<NodeId> Doubted => [.. Replica.State.Files.Where(file => file.IsDoubted).Select(file => file.Node)];

    private NotePlace Tip => Replica.State.Tip;

    private bool Leads => _courier.Delivery?.Through == _firm;

    /// <summary>Finds all that was firm when it was called. It writes only where the last writer has left a note in doubt.</summary>
    public async Task<Outcome<NotePlace>> ReadAsync()
    {
        if (!(await FindTipAsync()).Is(out var tip, out var refusal))
            return refusal;
        return tip == _firm ? tip : await BeginTermAsync(tip, await Tree.RostersAtAsync(tip));
    }

    /// <summary>Becomes the writer. It asks nobody where it believes that it is.</summary>
    public async Task<Outcome<NotePlace>> LeadAsync()
    {
        if (Leads && (await Tree.TermOfAsync(_firm)).Origin.Revision >= _home.Origin.Revision)
            return _firm;
        return (await FindTipAsync()).Is(out var tip, out var refusal)
            ? await BeginTermAsync(tip, await Tree.RostersAtAsync(tip))
            : refusal;
    }

    /// <summary>Makes notes firm behind the one that <see cref="LeadAsync"/> has answered. Refused ones may yet become firm.</summary>
    public async Task<Outcome<NotePlace>> AppendAsync(IEnumerable<WalletNote> notes) =>
        Leads ? await DeliverAsync(_courier.Delivery!, Tree.Add(_firm, notes)) : LedgerRefusals.Stale;

    /// <summary>Asks every node for a ledger that the database doesn't know, until one has it or most of these have none.</summary>
    public async Task<FanOut> SearchAsync(ImmutableArray<NodeId> holders)
    {
        _courier.Delivery = null;
        var keys = Replica.State.SealKeys;
        var round = _courier.Visit(holders.Union(await _home.NodesAsync()));
        await round.UntilAsync(files => Exists || IsMajority(holders.Count(node => HasSpoken(node, files)), holders.Length));
        await round.UntilAsync(_ => Exists).EndsWithinAsync(Patience, _time, CancellationToken.None);
        return Exists || keys == Replica.State.SealKeys ? round : await SearchAsync(holders);

        bool HasSpoken(NodeId node, List<HolderFile> files) =>
            files.Exists(file => file.Node == node) || round.RefusalOf(node)?.Code == RefusalCode.InputUnsupported;
    }

    /// <summary>
    /// Takes doubted files as they are: all where no seated file is left, and else those of holders that a founding did without.
    /// </summary>
    public async Task BelieveAsync()
    {
        if (Doubted.IsEmpty)
            return;
        var seats = (await Tree.RostersAtAsync(Tip)).SelectMany(roster => roster.Seats).Where(seat => seat.Label != 0).ToList();
        var seated = seats.Select(seat => seat.Node).Distinct().ToList();
        var round = _courier.Visit(seated);
        var isAnyLeft = await round.UntilAsync(files => files.Exists(file => seats.Exists(seat => IsIn(seat, file))));
        var holders = await _home.HoldersAsync();
        _courier.Believed = isAnyLeft && !Replica.State.SealKeys.IsEmpty ? [.. Doubted.Intersect(holders).Except(seated)] : Doubted;
        try
        {
            await _courier.Visit(_courier.Believed).All;
        }
        finally
        {
            _courier.Believed = [];
        }
    }

    /// <summary>Starts a roster without the word of an earlier one, behind the newest known note.</summary>
    public async Task<Outcome<NotePlace>> FoundAsync(ImmutableArray<NodeId> holders)
    {
        var tip = Tip;
        var claim = Claim(holders);
        var round = _courier.Visit(holders);
        if (!await round.UntilAsync(files => IsMajority(files.Count, holders.Length)))
            return LedgerRefusals.NoMajority(_home.Origin.Name, holders, round.Answered.Select(file => file.Node));
        await round.All.EndsWithinAsync(Patience, _time, CancellationToken.None);
        return await OpenAsync(claim, tip, [RosterOf(holders, round.Answered, [])], isFounding: true);
    }

    /// <summary>Reads these nodes' files, and as the writer brings them up to date. Answers those that it has reached.</summary>
    public async Task<List<HolderFile>> VisitAsync(ImmutableArray<NodeId> nodes)
    {
        if (_courier.Delivery is { Through: not null } delivery)
            _courier.Delivery = delivery with { Nodes = [.. delivery.Nodes.Union(nodes)] };
        var round = _courier.Visit(nodes);
        await round.All;
        return round.Answered;
    }

    /// <summary>Announces a roster and then puts it in force, each in a term of its own behind a firm note.</summary>
    public async Task<Outcome<NotePlace>> HandOverAsync(Roster wanted)
    {
        while (NextRosters(await Tree.RostersAtAsync(_firm), wanted) is { } next)
        {
            if ((await BeginTermAsync(_firm, next)).Refusal is { } refusal)
                return refusal;
        }

        return _firm;
    }

    // A roster that an old database names may be gone, so the first reading and the one after a failure ask every node.
    // A file that answered before its key was found is asked again.
    private async Task<Outcome<NotePlace>> FindTipAsync()
    {
        var tip = Tip;
        var rosters = await Tree.RostersAtAsync(tip);
        var keys = Replica.State.SealKeys;
        var asksAll = !_knowsRoster;
        var round = _courier.Visit(NodesOf(rosters).Union(asksAll ? await _home.NodesAsync() : []));
        _knowsRoster = await round.UntilAsync(async files =>
        {
            tip = Tip;
            rosters = await Tree.RostersAtAsync(tip);
            return HasMajority(rosters, files, _ => true);
        });
        if (!_knowsRoster)
            return asksAll && keys == Replica.State.SealKeys ? NoMajority(rosters, round) : await FindTipAsync();
        if (IsFirm(tip, rosters, round.Answered))
            _firm = tip;
        return tip;
    }

    private async Task<Outcome<NotePlace>> BeginTermAsync(NotePlace tip, ImmutableArray<Roster> next)
    {
        var inForce = await Tree.RostersAtAsync(tip);
        var claim = Claim(NodesOf([.. inForce, .. next]));
        var round = _courier.Visit(claim.Nodes);
        if (!await round.UntilAsync(files => _courier.Delivery is null || HasMajority(inForce, files, file => file.Term == claim.Term)))
            return NoMajority(inForce, round);
        return await OpenAsync(claim, tip, next, isFounding: false);
    }

    private Delivery Claim(IEnumerable<NodeId> nodes)
    {
        Replica.State = Replica.State with { Term = TermAfter(Replica.State.Term, _time.GetUtcNow(), RandomIds.NextMark()) };
        return _courier.Delivery = new Delivery(Replica.State.Term, [.. nodes], Through: null);
    }

    private async Task<Outcome<NotePlace>> OpenAsync(Delivery claim, NotePlace tip, ImmutableArray<Roster> rosters, bool isFounding)
    {
        var noted = tip == NotePlace.Start ? null : (await Tree.TermOfAsync(tip)).Origin;

        // A claim stands behind all that its file had. If that was news, the term would cut it off.
        if (_courier.Delivery is null || Tip != tip)
            return LedgerRefusals.Stale;
        var opening = new TermNote
        {
            Account = _home.Origin.Name,
            Follows = tip,
            Rosters = rosters,
            Origin = noted?.Revision > _home.Origin.Revision ? noted : _home.Origin,
            IsFounding = isFounding,
        };
        return await DeliverAsync(claim, Tree.Add(tip with { Term = claim.Term }, [opening]));
    }

    private async Task<Outcome<NotePlace>> DeliverAsync(Delivery delivery, NotePlace last)
    {
        _courier.Delivery = delivery with { Through = last };
        var rosters = await Tree.RostersAtAsync(last);
        var round = _courier.Visit(NodesOf(rosters));
        await round.UntilAsync(files => _courier.Delivery is null || IsFirm(last, rosters, files));
        if (IsFirm(last, rosters, round.Answered))
            return _firm = last;
        return _courier.Delivery is null ? LedgerRefusals.Stale : NoMajority(rosters, round);
    }

    private Refusal NoMajority(ImmutableArray<Roster> rosters, FanOut round) =>
        Doubted.Intersect(NodesOf(rosters)).ToList() is [var node, ..]
            ? LedgerRefusals.Doubted(_home.Origin.Name, node)
            : LedgerRefusals.NoMajority(_home.Origin.Name, rosters, round);
}
