using VaultGrid.Enclave.Contracts;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Reads each follower's log to its end and, for a leader, appends the records that it lacks. Each follower has one call in flight, and a
/// slow one delays no other. Not thread-safe: one activation owns it.
/// </summary>
internal sealed class LogReplicator(ILogHost host, LedgerReplica replica, LogEntryTree tree)
{
    private static readonly Refusal Inconsistent = new(RefusalCode.GridUnavailable, "the holder's answer contradicts its ledger file");
    private static readonly Refusal InvalidMac = new(
        RefusalCode.GridUnavailable,
        "the holder's ledger file has records without a valid seal"
    );

    private readonly Dictionary<NodeId, SharedCall<Outcome<HolderFile>>> _syncs = [];
    private readonly HashSet<NodeId> _reachable = [];
    private readonly LedgerMacs _macs = new(replica);
    private ImmutableArray<NodeId> _trustedByOperator = [];
    private Leadership? _leadership;

    /// <summary>Null unless this replica is a candidate or the leader. Seeing a higher term ends both.</summary>
    public Leadership? Leadership => _leadership?.Term == replica.CurrentTerm ? _leadership : null;

    private LogMacLookahead Lookahead => field ??= new(host, replica, _macs);

    public void SetLeadership(Leadership leadership) => _leadership = leadership;

    public void StepDown() => _leadership = null;

    /// <summary>Has a leader replicate to these nodes too, so that they can catch up before they become voters.</summary>
    public void AddLearners(ImmutableArray<NodeId> nodes)
    {
        if (Leadership is { LastEntry: not null } leadership)
            _leadership = leadership with { Followers = [.. leadership.Followers.Union(nodes)] };
    }

    /// <summary>
    /// Reads the nodes' logs in parallel, and as the leader appends what they lack. Never reuses a call that is already in flight.
    /// </summary>
    public NodeFanOut SyncFollowers(IEnumerable<NodeId> nodes) => new([.. nodes.Select(node => (node, JoinNextSyncAsync(node)))]);

    /// <summary>Syncs with the nodes once, and accepts their records without valid MACs.</summary>
    public async Task SyncWithoutMacCheckAsync(ImmutableArray<NodeId> nodes)
    {
        _trustedByOperator = nodes;
        try
        {
            await SyncFollowers(nodes).All;
        }
        finally
        {
            _trustedByOperator = [];
        }
    }

    private static bool ReachedEndOfFollowerLog(Outcome<bool> exchange) => exchange is { Refusal: null, Value: true };

    private Task<Outcome<HolderFile>> JoinNextSyncAsync(NodeId node)
    {
        if (!_syncs.TryGetValue(node, out var sync))
            _syncs[node] = sync = new();
        return sync.RunAsync(() => SyncFollowerAsync(node), Freshness.StartedAfterNow);
    }

    private async Task<Outcome<HolderFile>> SyncFollowerAsync(NodeId node)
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
                return replica.State.LogStateOfNode(node);

            // A node's log that showed unknown records is read to its end before the next append.
            mayAppend = wasAtEnd;
        }
    }

    private async Task<Outcome<bool>> ReplicateAsync(NodeId node, Leadership leadership)
    {
        var file = replica.State.LogStateOfNode(node);

        // This follower's higher term has no valid MAC, or the leader would have stepped down. So only the follower is excluded.
        if (file.Term > leadership.Term)
        {
            var read = await ReadPageAsync(node);
            return ReachedEndOfFollowerLog(read) ? MarkMacCheckFailed(node) : read;
        }

        var pending = MissingKeyShareAndVoteRecords(file, leadership);
        if (leadership.LastEntry is null || leadership.LastEntry == file.Tip)
            return await CompareAndAppendAsync(node, pending);

        // Probe first, so that no entries are loaded from the database for a node that is still down.
        if (!_reachable.Contains(node))
        {
            var probe = await ReadPageAsync(node);
            if (!ReachedEndOfFollowerLog(probe))
                return probe;
        }

        var path = await tree.PathFromCommonAncestorAsync(file.Tip, leadership.LastEntry);
        if (path.OrphansBranch)
        {
            // This follower has entries that a forced recovery cut off. Save where they end before appending, so that they can be salvaged.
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
                if (!ReachedEndOfFollowerLog(appended))
                    return appended;
                pending.RemoveRange(0, fitting);
            }
        }

        return true;
    }

    // Before a leader's entries, a node's log needs its share of the MAC key, a voter id, and its vote for the leader's term.
    private List<LedgerRecord> MissingKeyShareAndVoteRecords(HolderFile file, Leadership leadership)
    {
        var records = new List<LedgerRecord>();
        var share = _macs.MacKeyShareFor(file.Node);
        if (!file.Pieces.Contains(share))
            records.Add(LedgerRecord.Create(share));
        if (file.Label == 0)
            records.Add(LedgerRecord.ForVoterId(RandomIds.NextMark()));
        if (file.Term < leadership.Term)
            records.Add(LedgerRecord.ForVote(leadership.Term));
        return records;
    }

    private Task<Outcome<bool>> ReadPageAsync(NodeId node) => CompareAndAppendAsync(node, []);

    // True if the node's log ended at the known position, and so stored the records. Otherwise the replica learns that log's next page.
    private async Task<Outcome<bool>> CompareAndAppendAsync(NodeId node, List<LedgerRecord> records)
    {
        var file = replica.State.LogStateOfNode(node);
        var sent = _macs.AddMacs(file, records).ToList();
        _reachable.Remove(node);
        var answer = await host.AppendAsync(node, file.EndPosition(), sent.ConvertAll(one => one.Stored));
        if (!answer.Is(out var page, out var refusal))
            return refusal;

        var received = _macs.Verify(file, page.Notes);
        var next = page.Fit switch
        {
            LedgerFit.AtEnd when received.Count == 0 => sent.Aggregate(file, FollowerLogs.ApplyRecord),
            LedgerFit.Behind when received.Count > 0 => received.Aggregate(file, FollowerLogs.ApplyRecord),
            LedgerFit.Contradicted when received.Count == 0 && file.Count > 0 => file.ResetAfterRollback(),
            _ => null,
        };
        if (next is null || next.EndPosition() != page.Next)
            return Inconsistent;

        // A valid MAC also vouches for the entries before it, which the leader that wrote the MAC had accepted.
        var isTrusted = received.Exists(one => !one.HasValidMac) && await MaySkipMacCheckAsync(node);
        var endsWithoutMac = received.FindLast(one => one.HasValidMac || one.IsEntry) is { HasValidMac: false };
        if (!isTrusted && endsWithoutMac)
        {
            if (!await Lookahead.HasLaterValidMacAsync(next, page.End))
                return MarkMacCheckFailed(node);
        }

        _reachable.Add(node);
        foreach (var filed in received.Where(one => isTrusted || one.HasValidMac || one.IsEntry))
            ProcessFollowerRecord(filed);
        next = next with { IsDoubted = false };
        if (next != file)
            replica.UpdateFile(next);

        // A long log is saved page by page, to bound the replica's memory.
        if (received.Count > 0 && replica.Unsaved.Count >= LogEntryTree.PageLength)
        {
            if (!await host.SaveAsync(replica))
                return LedgerRefusals.Stale;
        }

        return page.Fit == LedgerFit.AtEnd;
    }

    private async Task<bool> MaySkipMacCheckAsync(NodeId node)
    {
        if (_trustedByOperator.Contains(node))
            return true;
        var holders = await host.HoldersAsync();
        return LedgerMacs.IsMacOptionalForNode(node, [.. holders.Union(Quorum.NodesOf(replica.State.Rosters))]);
    }

    private Refusal MarkMacCheckFailed(NodeId node)
    {
        if (replica.State.LogStateOfNode(node) is { IsDoubted: false } file)
            replica.UpdateFile(file with { IsDoubted = true });
        return InvalidMac;
    }

    private void ProcessFollowerRecord(FiledRecord filed)
    {
        var record = filed.Record;
        if (record.Kind == LedgerRecordKind.Claim)
        {
            // Two candidates may pick the same term. So one steps down on finding a vote for its term that it doesn't know to be its own.
            if (Leadership is { LastEntry: null } candidacy && candidacy.Term == record.Value)
                StepDown();
            replica.ObserveTerm(record.Value);
        }
        else if (filed.IsEntry)
        {
            replica.Receive(record);

            // Use the newest log entry's MAC key, of which every voter has a share. A rival attempt to create the log may have left another
            // key.
            if (record.Place == replica.LastEntry && filed.Key is { } key)
                replica.SetCurrentMacKey(key);
        }
    }
}

/// <summary>What a candidate or leader replicates, and to whom.</summary>
/// <param name="Term">The term that the candidate or leader has claimed.</param>
/// <param name="Followers">The nodes whose logs are written: voters and learners.</param>
/// <param name="LastEntry">The end of the leader's log. Null for a candidate, which only collects votes.</param>
internal sealed record Leadership(long Term, ImmutableArray<NodeId> Followers, NotePlace? LastEntry);
