using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Reads each holder's file to its end, and appends what it lacks of the writer's log. A holder has one call at a time, and waits for no
/// other. Used on the turns of one activation.
/// </summary>
internal sealed class Replicator(ILogHost home, LedgerReplica draft, EntryTree tree)
{
    private static readonly Refusal Garbled = new(RefusalCode.GridUnavailable, "its answer doesn't fit its file");
    private static readonly Refusal Unsealed = new(RefusalCode.GridUnavailable, "its file has records without a known seal");

    private readonly Dictionary<NodeId, SingleFlight<Outcome<HolderFile>>> _visits = [];
    private readonly HashSet<NodeId> _answering = [];
    private readonly LedgerSeals _seals = new(draft);

    /// <summary>What is to be written; null where files are only read. It ends once a later term is known.</summary>
    public Delivery? Delivery
    {
        get => field?.Term == draft.State.Term ? field : null;
        set;
    }

    /// <summary>The nodes whose records need no seal, by a person's word.</summary>
    public ImmutableArray<NodeId> Believed { get; set; } = [];

    private SealLookahead Later => field ??= new(home, draft, _seals);

    public FanOut Visit(IEnumerable<NodeId> nodes) => new([.. nodes.Select(node => (node, VisitsOf(node).AskAsync()))]);

    private SingleFlight<Outcome<HolderFile>> VisitsOf(NodeId node) =>
        _visits.TryGetValue(node, out var visits) ? visits : _visits[node] = new(() => VisitAsync(node));

    private async Task<Outcome<HolderFile>> VisitAsync(NodeId node)
    {
        // After a surprise the file is read to its end before anything more is offered.
        for (var offers = true; ; )
        {
            var delivery = Delivery?.Nodes.Contains(node) is true ? Delivery : null;
            var visit = await (offers && delivery is not null ? DeliverAsync(node, delivery) : ExchangeAsync(node, []));
            if (!visit.Is(out var wasAtEnd, out var refusal))
                return refusal;
            if (wasAtEnd && (offers || delivery is null))
                return draft.State.FileOf(node);
            offers = wasAtEnd;
        }
    }

    private async Task<Outcome<bool>> DeliverAsync(NodeId node, Delivery delivery)
    {
        var file = draft.State.FileOf(node);

        // A sealed claim would have ended the delivery. This one closes only its own file.
        if (file.Term > delivery.Term)
            return (await ExchangeAsync(node, [])).Then<bool>(wasAtEnd => wasAtEnd ? Doubt(node) : false);

        var due = new List<LedgerRecord>();
        if (_seals.PieceFor(node) is var piece && !file.Pieces.Contains(piece))
            due.Add(LedgerRecord.Of(piece));
        if (file.Label == 0)
            due.Add(LedgerRecord.Label(RandomIds.NextMark()));
        if (file.Term < delivery.Term)
            due.Add(LedgerRecord.Claim(delivery.Term));
        if (delivery.Through is null || delivery.Through == file.Tip)
            return await ExchangeAsync(node, due);

        // No backlog is loaded for a node that is still down.
        if (!_answering.Contains(node) && await ExchangeAsync(node, []) is not { Refusal: null, Value: true } and var probed)
            return probed;
        var way = await tree.WayAsync(file.Tip, delivery.Through);
        if (way.LeavesStrays)
        {
            // Stored first, since the file won't end in that branch afterwards.
            tree.KeepStray(file.Tip);
            if (!await home.SaveAsync(draft))
                return LedgerRefusals.Stale;
        }

        await foreach (var page in way.Pages)
        {
            due.AddRange(page);
            while (AppendLedgerCall.FirstPage(due.Select(record => record.Bytes)).Count is > 0 and var fitting)
            {
                if (await ExchangeAsync(node, due[..fitting]) is not { Refusal: null, Value: true } and var stopped)
                    return stopped;
                due.RemoveRange(0, fitting);
            }
        }

        return true;
    }

    // True where the known position was the file's end, so that the records are stored.
    private async Task<Outcome<bool>> ExchangeAsync(NodeId node, List<LedgerRecord> due)
    {
        var file = draft.State.FileOf(node);
        var offered = _seals.Seal(file, due).ToList();
        _answering.Remove(node);
        if (!(await home.AppendAsync(node, file.Position(), offered.ConvertAll(one => one.Stored))).Is(out var page, out var refusal))
            return refusal;

        var shown = _seals.Check(file, page.Notes);
        var next = page.Fit switch
        {
            LedgerFit.AtEnd when shown.Count == 0 => offered.Aggregate(file, Quorum.After),
            LedgerFit.Behind when shown.Count > 0 => shown.Aggregate(file, Quorum.After),
            LedgerFit.Contradicted when shown.Count == 0 && file.Count > 0 => file.Contradicted(),
            _ => null,
        };
        if (next is null || next.Position() != page.Next)
            return Garbled;

        // A seal vouches for the notes before it too, since its writer had taken them.
        var isBelieved = shown.Exists(one => !one.IsSealed) && await IsBelievedAsync(node);
        var endsUnsealed = shown.FindLast(one => one.IsSealed || IsNote(one)) is { IsSealed: false };
        if (!isBelieved && endsUnsealed && !await Later.VouchForAsync(next, page.End))
            return Doubt(node);

        _answering.Add(node);
        foreach (var filed in shown.Where(one => isBelieved || one.IsSealed || IsNote(one)))
            Learn(filed);
        next = next with { IsDoubted = false };
        if (next != file)
            draft.State = draft.State.With(next);
        if (shown.Count > 0 && draft.Unsaved.Count >= EntryTree.PageLength && !await home.SaveAsync(draft))
            return LedgerRefusals.Stale;
        return page.Fit == LedgerFit.AtEnd;

        static bool IsNote(FiledRecord filed) => filed.Record.Kind == LedgerRecordKind.Note;
    }

    private async Task<bool> IsBelievedAsync(NodeId node) =>
        Believed.Contains(node)
        || Quorum.IsBelieved(node, [.. (await home.HoldersAsync()).Union(Quorum.NodesOf(draft.State.Rosters))]);

    private Refusal Doubt(NodeId node)
    {
        if (draft.State.FileOf(node) is { IsDoubted: false } file)
            draft.State = draft.State.With(file with { IsDoubted = true });
        return Unsealed;
    }

    private void Learn(FiledRecord filed)
    {
        var record = filed.Record;

        // Another writer may have drawn the very same term. Only claims that are known to be one's own are counted.
        if (record.Kind == LedgerRecordKind.Claim && Delivery is { Through: null } claiming && claiming.Term == record.Value)
            Delivery = null;
        if (record.Kind is LedgerRecordKind.Claim or LedgerRecordKind.Note && record.Value > draft.State.Term)
            draft.State = draft.State with { Term = record.Value };
        if (record.Kind != LedgerRecordKind.Note)
            return;
        if (record.Place.IsAfter(draft.State.Tip))
            draft.State = draft.State with { IsBehind = true };
        draft.Add(record);

        // Every seated file has a piece of this key. Some may lack that of a founder who lost a race.
        if (record.Place == draft.State.Tip && filed.Key is { } key)
            _seals.Prefer(key);
    }
}

/// <param name="Term">The writer's term.</param>
/// <param name="Nodes">Whose files it writes.</param>
/// <param name="Through">The end of its log; null while it only claims the term.</param>
internal sealed record Delivery(long Term, ImmutableArray<NodeId> Nodes, NotePlace? Through);
