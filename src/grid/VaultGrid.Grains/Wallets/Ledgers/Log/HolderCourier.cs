using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Reads each holder's file to its end, and appends what it lacks of the writer's log. A holder has one call at a time, and waits for no
/// other. Used on the turns of one activation.
/// </summary>
internal sealed class HolderCourier(ILedgerHome home, LedgerDraft draft, NoteTree tree)
{
    private static readonly Refusal Garbled = new(RefusalCode.GridUnavailable, "its answer doesn't fit its file");

    private readonly Dictionary<NodeId, SingleFlight<Outcome<HolderFile>>> _visits = [];
    private readonly HashSet<NodeId> _answering = [];

    /// <summary>What is to be written; null where files are only read. It ends once a later term is known.</summary>
    public Delivery? Delivery
    {
        get => field?.Term == draft.State.Term ? field : null;
        set;
    }

    public HolderRound Visit(IEnumerable<NodeId> nodes) => new([.. nodes.Select(node => (node, VisitsOf(node).AskAsync()))]);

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
        var due = new List<LedgerRecord>();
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
                return LedgerWords.Overtaken;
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
    private async Task<Outcome<bool>> ExchangeAsync(NodeId node, List<LedgerRecord> offered)
    {
        var file = draft.State.FileOf(node);
        _answering.Remove(node);
        if (!(await home.AppendAsync(node, file.Position(), offered.ConvertAll(one => one.Bytes))).Is(out var page, out var refusal))
            return refusal;

        var shown = page.Notes.Select(LedgerRecord.Parse).OfType<LedgerRecord>().ToList();
        var next = page.Fit switch
        {
            LedgerFit.AtEnd when shown.Count == 0 => offered.Aggregate(file, LedgerRules.After),
            LedgerFit.Behind when shown.Count > 0 => shown.Aggregate(file, LedgerRules.After),
            LedgerFit.Contradicted when shown.Count == 0 && file.Count > 0 => file.Contradicted(),
            _ => null,
        };
        if (next is null || next.Position() != page.Next)
            return Garbled;

        _answering.Add(node);
        shown.ForEach(Learn);
        if (next != file)
            draft.State = draft.State.With(next);
        if (shown.Count > 0 && draft.Unsaved.Count >= NoteTree.PageLength && !await home.SaveAsync(draft))
            return LedgerWords.Overtaken;
        return page.Fit == LedgerFit.AtEnd;
    }

    private void Learn(LedgerRecord record)
    {
        // Another writer may have drawn the very same term. Only claims that are known to be one's own are counted.
        if (record.Kind == LedgerRecordKind.Claim && Delivery is { Through: null } claiming && claiming.Term == record.Value)
            Delivery = null;
        if (record.Kind != LedgerRecordKind.Note)
            return;
        if (record.Place.IsAfter(draft.State.Tip))
            draft.State = draft.State with { IsBehind = true };
        draft.Add(record);
    }
}

/// <param name="Term">The writer's term.</param>
/// <param name="Nodes">Whose files it writes.</param>
/// <param name="Through">The end of its log; null while it only claims the term.</param>
internal sealed record Delivery(long Term, ImmutableArray<NodeId> Nodes, NotePlace? Through);
