using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Reads each follower's log to its end and, for a leader, appends the records that it lacks. Each follower has one call in flight, and a
/// slow one delays no other. Not thread-safe: one activation owns it.
/// </summary>
internal sealed class Replicator(ILogHost host, LedgerReplica replica, EntryTree tree)
{
    private static readonly Refusal Inconsistent = new(RefusalCode.GridUnavailable, "the holder's answer contradicts its ledger file");
    private static readonly Refusal Unsealed = new(
        RefusalCode.GridUnavailable,
        "the holder's ledger file has records without a valid seal"
    );

    private readonly Dictionary<NodeId, SharedCall<Outcome<HolderFile>>> _syncs = [];
    private readonly HashSet<NodeId> _reachable = [];
    private readonly LedgerSeals _seals = new(replica);
    private ImmutableArray<NodeId> _trustedByOperator = [];
    private Leadership? _leadership;

    /// <summary>Null unless this replica is a candidate or the leader. Seeing a higher term ends both.</summary>
    public Leadership? Leadership => _leadership?.Term == replica.CurrentTerm ? _leadership : null;

    private SealLookahead Lookahead => field ??= new(host, replica, _seals);

    public void Lead(Leadership leadership) => _leadership = leadership;

    public void StepDown() => _leadership = null;

    /// <summary>Has a leader replicate to these nodes too, so that they can catch up before they become voters.</summary>
    public void AddLearners(ImmutableArray<NodeId> nodes)
    {
        if (Leadership is { LastEntry: not null } leadership)
            _leadership = leadership with { Followers = [.. leadership.Followers.Union(nodes)] };
    }

    /// <summary>Syncs with the nodes in parallel. Each answer comes from a call that starts after this one.</summary>
    public FanOut Sync(IEnumerable<NodeId> nodes) => new([.. nodes.Select(node => (node, JoinNextSyncAsync(node)))]);

    /// <summary>Syncs with the nodes once, and accepts their records without valid MACs.</summary>
    public async Task SyncWithoutVerifyingAsync(ImmutableArray<NodeId> nodes)
    {
        _trustedByOperator = nodes;
        try
        {
            await Sync(nodes).All;
        }
        finally
        {
            _trustedByOperator = [];
        }
    }

    private static bool WasAtEnd(Outcome<bool> exchange) => exchange is { Refusal: null, Value: true };

    private Task<Outcome<HolderFile>> JoinNextSyncAsync(NodeId node)
    {
        if (!_syncs.TryGetValue(node, out var sync))
            _syncs[node] = sync = new();
        return sync.RunAsync(() => SyncAsync(node), Freshness.StartedAfterNow);
    }

    private async Task<Outcome<HolderFile>> SyncAsync(NodeId node)
    {
        var mayAppend = true;
        while (true)
        {
            var leadership = Leadership?.Followers.Contains(node) is true ? Leadership : null;
            Outcome<bool> exchange;
            if (mayAppend && leadership is not null)
                exchange = await ReplicateAsync(node, leadership);
            else
                exchange = await ReadPageAsync(node);
            if (!exchange.Is(out var wasAtEnd, out var refusal))
                return refusal;
            if (wasAtEnd && (mayAppend || leadership is null))
                return replica.State.FileOf(node);

            // A node's log that showed unknown records is read to its end before the next append.
            mayAppend = wasAtEnd;
        }
    }

    private async Task<Outcome<bool>> ReplicateAsync(NodeId node, Leadership leadership)
    {
        var file = replica.State.FileOf(node);

        // An authentic vote for a higher term would have deposed this leader. So this one has no valid MAC, and disqualifies only its node.
        if (file.Term > leadership.Term)
        {
            var read = await ReadPageAsync(node);
            return WasAtEnd(read) ? MarkUnverified(node) : read;
        }

        var pending = MissingPreamble(file, leadership);
        if (leadership.LastEntry is null || leadership.LastEntry == file.Tip)
            return await CompareAndAppendAsync(node, pending);

        // Probe first, so that no entries are loaded from the database for a node that is still down.
        if (!_reachable.Contains(node))
        {
            var probe = await ReadPageAsync(node);
            if (!WasAtEnd(probe))
                return probe;
        }

        var path = await tree.PathAsync(file.Tip, leadership.LastEntry);
        if (path.OrphansBranch)
        {
            // First save the tip of the log branch that a bootstrap cut off: after the append, this node's log no longer ends in it.
            replica.AddOrphanedBranch(file.Tip);
            if (!await host.SaveAsync(replica))
                return LedgerRefusals.Stale;
        }

        await foreach (var page in path.Pages)
        {
            pending.AddRange(page);
            while (AppendLedgerCall.FirstPage(pending.Select(record => record.Bytes)).Count is > 0 and var fitting)
            {
                var appended = await CompareAndAppendAsync(node, pending[..fitting]);
                if (!WasAtEnd(appended))
                    return appended;
                pending.RemoveRange(0, fitting);
            }
        }

        return true;
    }

    // Before a leader's entries, a node's log needs its share of the MAC key, a voter id, and its vote for the leader's term.
    private List<LedgerRecord> MissingPreamble(HolderFile file, Leadership leadership)
    {
        var records = new List<LedgerRecord>();
        var share = _seals.ShareFor(file.Node);
        if (!file.Pieces.Contains(share))
            records.Add(LedgerRecord.Of(share));
        if (file.Label == 0)
            records.Add(LedgerRecord.Label(RandomIds.NextMark()));
        if (file.Term < leadership.Term)
            records.Add(LedgerRecord.Claim(leadership.Term));
        return records;
    }

    private Task<Outcome<bool>> ReadPageAsync(NodeId node) => CompareAndAppendAsync(node, []);

    // True if the node's log ended at the known position, and so stored the records. Otherwise the replica learns that log's next page.
    private async Task<Outcome<bool>> CompareAndAppendAsync(NodeId node, List<LedgerRecord> records)
    {
        var file = replica.State.FileOf(node);
        var sent = _seals.Seal(file, records).ToList();
        _reachable.Remove(node);
        var answer = await host.AppendAsync(node, file.Position(), sent.ConvertAll(one => one.Stored));
        if (!answer.Is(out var page, out var refusal))
            return refusal;

        var received = _seals.Verify(file, page.Notes);
        var next = page.Fit switch
        {
            LedgerFit.AtEnd when received.Count == 0 => sent.Aggregate(file, HolderFiles.After),
            LedgerFit.Behind when received.Count > 0 => received.Aggregate(file, HolderFiles.After),
            LedgerFit.Contradicted when received.Count == 0 && file.Count > 0 => file.RolledBack(),
            _ => null,
        };
        if (next is null || next.Position() != page.Next)
            return Inconsistent;

        // A valid MAC also vouches for the entries before it, which the leader that wrote the MAC had accepted.
        var isTrusted = received.Exists(one => !one.IsSealed) && await IsTrustedAsync(node);
        var endsUnsealed = received.FindLast(one => one.IsSealed || one.IsEntry) is { IsSealed: false };
        if (!isTrusted && endsUnsealed)
        {
            if (!await Lookahead.FindSealAsync(next, page.End))
                return MarkUnverified(node);
        }

        _reachable.Add(node);
        foreach (var filed in received.Where(one => isTrusted || one.IsSealed || one.IsEntry))
            Learn(filed);
        next = next with { IsDoubted = false };
        if (next != file)
            replica.UpdateFile(next);

        // A long log is saved page by page, to bound the replica's memory.
        if (received.Count > 0 && replica.Unsaved.Count >= EntryTree.PageLength)
        {
            if (!await host.SaveAsync(replica))
                return LedgerRefusals.Stale;
        }

        return page.Fit == LedgerFit.AtEnd;
    }

    private async Task<bool> IsTrustedAsync(NodeId node)
    {
        if (_trustedByOperator.Contains(node))
            return true;
        var holders = await host.HoldersAsync();
        return LedgerSeals.IsExempt(node, [.. holders.Union(Quorum.NodesOf(replica.State.Rosters))]);
    }

    private Refusal MarkUnverified(NodeId node)
    {
        if (replica.State.FileOf(node) is { IsDoubted: false } file)
            replica.UpdateFile(file with { IsDoubted = true });
        return Unsealed;
    }

    private void Learn(FiledRecord filed)
    {
        var record = filed.Record;
        if (record.Kind == LedgerRecordKind.Claim)
        {
            // A rival may have drawn the same term, so a candidate gives up on reading a claim of its term that it didn't see stored.
            if (Leadership is { LastEntry: null } candidacy && candidacy.Term == record.Value)
                StepDown();
            replica.ObserveTerm(record.Value);
        }
        else if (filed.IsEntry)
        {
            replica.Receive(record);

            // Every voter has a share of the newest entry's MAC key. Some may lack the key of a bootstrap that lost a race.
            if (record.Place == replica.LastEntry && filed.Key is { } key)
                replica.PreferSealKey(key);
        }
    }
}

/// <summary>What a candidate or leader replicates, and to whom.</summary>
/// <param name="Term">The term that the candidate or leader has claimed.</param>
/// <param name="Followers">The nodes whose logs are written: voters and learners.</param>
/// <param name="LastEntry">The end of the leader's log. Null for a candidate, which only collects votes.</param>
internal sealed record Leadership(long Term, ImmutableArray<NodeId> Followers, NotePlace? LastEntry);
