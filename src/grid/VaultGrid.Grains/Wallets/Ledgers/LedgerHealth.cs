namespace VaultGrid.Grains.Wallets;

/// <summary>Compares an account's ledger state in the database with where each node, asked afterwards, says its log ends. Pure.</summary>
internal sealed class LedgerHealth
{
    private readonly LedgerState _state;
    private readonly ImmutableArray<NodeId> _intendedHolders;
    private readonly ImmutableArray<NodeId> _holders;
    private readonly List<HolderFile> _answered = [];
    private readonly HashSet<NodeId> _changedFiles = [];

    public LedgerHealth(WalletAccount account, ImmutableArray<NodeId> intendedHolders, LedgerListing listing)
    {
        Account = account;
        _state = account.Ledger ?? new();
        _intendedHolders = intendedHolders;
        _holders = [.. intendedHolders.Union(Quorum.NodesOf(_state.Rosters))];
        var ledger = account.LedgerName();
        foreach (var file in _holders.Select(_state.LogStateOfNode))
        {
            if (listing.EndOf(file.Node, ledger) is not { } end)
                continue;
            var hasGrown = end.Count > file.Count;
            _answered.Add(hasGrown || end == file.EndPosition() ? file : file.ResetAfterRollback());
            if (end != file.EndPosition())
                _changedFiles.Add(file.Node);
        }

        UsesJournal = _state.Rosters.IsEmpty && listing.HasLegacyEnclaves && !Quorum.IsMajority(_answered.Count, intendedHolders.Length);
        CanImportLateLines = _state.AwaitsLines && listing.HasAllNodes;
    }

    public WalletAccount Account { get; }

    /// <summary>True while the account writes to the legacy journal, because too few of its nodes support ledgers.</summary>
    public bool UsesJournal { get; }

    /// <summary>True if the legacy journals of nodes that were unreachable when the ledger was created can be read now.</summary>
    public bool CanImportLateLines { get; }

    /// <summary>True if the account has entries to replay, append or replicate, or must reconfigure.</summary>
    public bool NeedsMaintenance =>
        !UsesJournal
        && (
            _changedFiles.Count > 0
            || !HasTargetConfiguration
            || !HasQuorum
            || CanImportLateLines
            || _state.HasFinalPaymentsToAppend(LedgerBacklog.FinalStatesPerCall)
            || _answered.Exists(IsFollowerLagging)
            || _state is not { IsBehind: false, IsMoving: false, Strays: [] }
        );

    private bool HasQuorum => Quorum.HasQuorum(_state.Rosters, _answered, _ => true);

    private bool HasTargetConfiguration =>
        _state is { IsSeeded: true, Rosters.IsEmpty: false }
        && _answered.TrueForAll(file => file.Label != 0)
        && JointConsensus.NextStep(_state.Rosters, JointConsensus.TargetConfiguration(_intendedHolders, _answered, _state.Rosters)) is null;

    /// <param name="failure">Why the ledger's last maintenance failed, if it did.</param>
    public LedgerReport Report(Refusal? failure)
    {
        if (UsesJournal)
            return new LedgerReport(Account.Name) { Waits = failure?.Detail, IsHandedOver = true };

        var isReplaying = failure is null && (_state.IsBehind || !_state.IsSeeded);
        var waits = isReplaying ? LedgerRefusals.CatchingUp(Account.Name, _state) : failure;
        if (waits is null && !HasQuorum)
            waits = LedgerRefusals.NoMajority(Account.Name, _state.Rosters, _answered);
        return new LedgerReport(Account.Name)
        {
            Waits = waits?.Detail,
            Holders = _holders,
            Lagging = [.. _holders.Except(_answered.Where(file => !IsFollowerLagging(file)).Select(file => file.Node))],
            IsHandedOver = HasTargetConfiguration,
            Refill = isReplaying ? new RefillProgress(_state.Taken.Number, _state.Tip.Number) : null,
        };
    }

    // A follower whose log is longer than the database recorded isn't lagging: its match index is only saved with the next commit.
    private bool IsFollowerLagging(HolderFile file) =>
        file.Label == 0 || file.IsDoubted || (_state.Taken.IsAfter(file.Tip) && !_changedFiles.Contains(file.Node));
}
