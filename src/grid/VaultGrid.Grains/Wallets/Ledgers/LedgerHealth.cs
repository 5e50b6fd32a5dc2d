namespace VaultGrid.Grains.Wallets;

/// <summary>Compares an account's row with what the nodes have said after it was read. Pure.</summary>
internal sealed class LedgerHealth
{
    private readonly LedgerState _state;
    private readonly ImmutableArray<NodeId> _wanted;
    private readonly ImmutableArray<NodeId> _holders;
    private readonly List<HolderFile> _answered = [];
    private readonly HashSet<NodeId> _moved = [];

    public LedgerHealth(WalletAccount account, ImmutableArray<NodeId> wanted, LedgerListing listing)
    {
        Account = account;
        _state = account.Ledger ?? new();
        _wanted = wanted;
        _holders = [.. wanted.Union(Quorum.NodesOf(_state.Rosters))];
        var ledger = account.LedgerName();
        foreach (var file in _holders.Select(_state.FileOf))
        {
            if (listing.EndOf(file.Node, ledger) is not { } end)
                continue;
            var hasGrown = end.Count > file.Count;
            _answered.Add(hasGrown || end == file.Position() ? file : file.Contradicted());
            if (end != file.Position())
                _moved.Add(file.Node);
        }

        UsesJournal = _state.Rosters.IsEmpty && listing.HasOlderEnclaves && !Quorum.IsMajority(_answered.Count, wanted.Length);
        HasLinesDue = _state.AwaitsLines && listing.HasAllNodes;
    }

    public WalletAccount Account { get; }

    /// <summary>True while enclaves of 0.4.0 keep its notes.</summary>
    public bool UsesJournal { get; }

    /// <summary>True where the journals that its seeding lacked can be read now.</summary>
    public bool HasLinesDue { get; }

    /// <summary>True where the account has something to read, to copy or to hand over.</summary>
    public bool IsDue =>
        !UsesJournal
        && (
            _moved.Count > 0
            || !IsHandedOver
            || !HasMajority
            || HasLinesDue
            || _state.HasSettlementsDue(LedgerBacklog.SettlementsPerCall)
            || _answered.Exists(Lags)
            || _state is not { IsBehind: false, IsMoving: false, Strays: [] }
        );

    private bool HasMajority => Quorum.HasMajority(_state.Rosters, _answered, _ => true);

    private bool IsHandedOver =>
        _state is { IsSeeded: true, Rosters.IsEmpty: false }
        && _answered.TrueForAll(file => file.Label != 0)
        && Quorum.NextRosters(_state.Rosters, Quorum.RosterOf(_wanted, _answered, _state.Rosters)) is null;

    /// <param name="trouble">What stopped the account when it last tried to catch up.</param>
    public LedgerReport Report(Refusal? trouble)
    {
        if (UsesJournal)
            return new LedgerReport(Account.Name) { Waits = trouble?.Detail, IsHandedOver = true };

        var isRefilling = trouble is null && (_state.IsBehind || !_state.IsSeeded);
        var waits = isRefilling ? LedgerRefusals.Busy(Account.Name, _state with { IsBehind = true }) : trouble;
        if (waits is null && !HasMajority)
            waits = LedgerRefusals.NoMajority(Account.Name, _state.Rosters, _answered);
        return new LedgerReport(Account.Name)
        {
            Waits = waits?.Detail,
            Holders = _holders,
            Lagging = [.. _holders.Except(_answered.Where(file => !Lags(file)).Select(file => file.Node))],
            IsHandedOver = IsHandedOver,
            Refill = isRefilling ? new RefillProgress(_state.Taken.Number, _state.Tip.Number) : null,
        };
    }

    // A payment doesn't wait for its last holder, whose position is stored with the next commit.
    private bool Lags(HolderFile file) =>
        file.Label == 0 || file.IsDoubted || (_state.Taken.IsAfter(file.Tip) && !_moved.Contains(file.Node));
}
