namespace VaultGrid.Simulation;

/// <summary>The backend's books. It keeps them by events alone, as docs/build/events.md and docs/operate/recovery.md say.</summary>
internal sealed class Books(Desk desk)
{
    private static readonly Dictionary<string, Mark> Marks = new()
    {
        [EventTypes.DepositFinal] = Mark.DepositCredited,
        [EventTypes.DepositRefused] = Mark.DepositHeld,
        [EventTypes.DepositBlocked] = Mark.DepositBlocked,
        [EventTypes.DepositFrozen] = Mark.DepositFrozen,
        [EventTypes.DepositUnfrozen] = Mark.DepositUnfrozen,
    };

    private readonly HashSet<string> _handled = [];
    private readonly Dictionary<string, GridEvent> _newest = [];
    private readonly Dictionary<string, DepositStatus> _credited = [];

    /// <summary>Tells of each <c>deposit.final</c>.</summary>
    public event Action<GridEvent>? Cleared;

    public HashSet<string> Paid { get; } = [];

    public HashSet<string> Refunded { get; } = [];

    private World World => desk.World;

    public decimal CreditOf(string address, Asset asset) =>
        _credited.Values.Where(one => one.Address == address && one.Asset == asset.Symbol).Sum(one => Asset.Parse(one.Amount));

    public bool IsLocked(string deposit) => _newest.GetValueOrDefault(deposit)?.Data.Deposit!.State == DepositStates.Frozen;

    public void Handle(GridEvent news)
    {
        if (!_handled.Add(news.Id))
            return;
        if (news.Data.Deposit is { Reference: not null } deposit)
            HandleDeposit(news, deposit);
        if (news.Data.Payment is { } payment)
            HandlePayment(news, payment);
    }

    private void HandlePayment(GridEvent news, PaymentStatus payment)
    {
        if (news.Type is EventTypes.PaymentDropped or EventTypes.PaymentCancelled)
            Refunded.Add(payment.Id);
        if (news.Type != EventTypes.PaymentFinal)
            return;
        Paid.Add(payment.Id);
        World.Reach(Mark.GapFilled, payment.FillsGap is true);
        World.Reach(Mark.Swept, payment.Sweep is not null);
    }

    private void HandleDeposit(GridEvent news, DepositStatus deposit)
    {
        if (Marks.TryGetValue(news.Type, out var mark))
            World.Reach(mark);
        KeepNewest(news, deposit);
        if (news.Type != EventTypes.DepositFinal)
            return;
        Cleared?.Invoke(news);
        if (_credited.ContainsKey(deposit.Id))
            return;
        if (!IsCreditedUnderOtherId(deposit))
        {
            _credited.Add(deposit.Id, deposit);
            World.Trace.Tell($"{deposit.Reference} is credited {deposit.Amount} {deposit.Asset} of block {deposit.Block}");
        }
        else if (desk.Estate.HasForgotten)
        {
            World.Allow(Allowance.SecondDepositId);
        }
        else
        {
            World.Break(Promise.DepositCreditedOnce, $"coin of block {deposit.Block} is announced under two ids");
        }
    }

    private void KeepNewest(GridEvent news, DepositStatus deposit)
    {
        if (!_newest.TryGetValue(deposit.Id, out var known) || news.Version > known.Version)
        {
            _newest[deposit.Id] = news;
        }
        else if (news.Timestamp > known.Timestamp && deposit.State != known.Data.Deposit!.State)
        {
            World.Break(Promise.VersionsRise, $"{news.Type} has version {news.Version}, after {known.Type} with {known.Version}");
        }
    }

    // Coin from a contract has one id by a trace and another by the balance. The manual has a node of the backend's own decide.
    private bool IsCreditedUnderOtherId(DepositStatus deposit)
    {
        var same = _credited
            .Values.Append(deposit)
            .Where(one => (one.Address, one.BlockHash, one.Contract) == (deposit.Address, deposit.BlockHash, null))
            .ToList();
        var coin = desk.Chains.Single(chain => chain.Id == deposit.Chain).Coin;
        var paid = coin.Sum(coin.PaidTo(deposit.Address).Where(transfer => (long)transfer.Height == deposit.Block));
        return same.Count > 1 && same.Exists(one => one.Hash is null) && same.Sum(one => Asset.Parse(one.Amount)) > paid;
    }
}
