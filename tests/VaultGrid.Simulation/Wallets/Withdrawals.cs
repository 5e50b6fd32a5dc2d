using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Simulation;

/// <summary>A backend that pays as docs/operate/recovery.md says: it repeats each order until that has an end.</summary>
internal sealed class Withdrawals(Desk desk)
{
    private readonly List<Withdrawal> _all = [];
    private OwnCallPayer? _payer;

    public IReadOnlyList<Withdrawal> All => _all;

    /// <summary>The payees that the screener refuses.</summary>
    public HashSet<string> Listed { get; } = new(StringComparer.OrdinalIgnoreCase);

    private IWallet Wallet => desk.Grid.Wallet;

    private World World => desk.World;

    public Task PayAsync(Dice dice) => FollowAsync(Add(Desk.Hot, approvalSeconds: null, isListed: dice.OneIn(4)));

    public Task PayWithApprovalsAsync(Dice dice) =>
        FollowAsync(Add(dice.Of(desk.Accounts), dice.Of(0, 0, 5, 20), dice.OneIn(4), givesWay: dice.OneIn(2)));

    /// <summary>The second is signed at once, and waits for the nonce of the first.</summary>
    public async Task PayOutOfTurnAsync(Dice dice)
    {
        var first = FollowAsync(Add(Desk.Treasury, dice.Between(5, 25)));
        await World.SleepAsync(1);
        await Task.WhenAll(first, FollowAsync(Add(Desk.Treasury, approvalSeconds: 0)));
    }

    public async Task PayBatchAsync(Dice dice)
    {
        var account = dice.Of(desk.Accounts);
        var lines = Enumerable.Range(0, dice.Between(2, 3)).Select(_ => Add(account, approvalSeconds: 0)).ToList();
        lines.ForEach(line => line.IsBatched = true);
        var payouts = lines.ConvertAll(line => new Payout
        {
            Id = line.Id,
            To = line.Order.To,
            Amount = line.Order.Amount,
        });
        _ = await Wallet.SendBatchAsync(
            account,
            new BatchOrder
            {
                Id = $"batch-{lines[0].Id}",
                Payouts = payouts,
                Unlisted = true,
            },
            default
        );
        await Task.WhenAll(lines.Select(FollowAsync));
    }

    /// <summary>An order that nothing may refuse: without people, where no total can stand in the way.</summary>
    public Withdrawal AddPlain(string account) => Add(account, account == Desk.Hot && desk.Total is null ? null : 0);

    /// <summary>Orders again what has ended, as a backend does that has lost its own last writes.</summary>
    public Task RepeatAsync() =>
        Task.WhenAll(
            _all.FindAll(one => one is { End: not (null or Withdrawal.Refused), Awaits: null, IsExcused: false }).Select(FollowAsync)
        );

    public async Task ReplaceAsync(Dice dice, bool cancels)
    {
        if (_all.FindAll(one => one.End is null) is not [_, ..] open)
            throw new SetbackException("no payment is under way");
        var one = dice.Of(open);
        World.Trace.Tell($"the backend {(cancels ? "cancels" : "speeds up")} {one.Id}");
        var asked = cancels
            ? Wallet.CancelAsync(one.Account, one.Id, new(), default)
            : Wallet.SpeedUpAsync(one.Account, one.Id, new(), default);
        await AuthoriseAsync(one, await asked.OrSetback());
    }

    public async Task FollowAsync(Withdrawal one)
    {
        one.Awaits = "its first answer";
        await desk.InsistAsync(
            () => AdvanceAsync(one),
            why =>
            {
                if (why != one.Awaits)
                    World.Trace.Tell($"{one.Id}: {why}");
                one.Awaits = why;
            }
        );
        one.Awaits = null;
    }

    private Withdrawal Add(string account, int? approvalSeconds, bool isListed = false, bool givesWay = false)
    {
        // Own calls under pins would need a client that reaches every site.
        if (desk.Estate.Sites.Count > 1)
            approvalSeconds ??= 0;
        var number = _all.Count + 1;
        var order = new PaymentOrder
        {
            Id = $"WD-{number}",
            To = desk.Chain.Ledger.StrangerAddress(number),
            Amount = "1",
            Unlisted = true,
            GivesWay = givesWay ? true : null,
            FillGaps = number % 2 == 1 ? true : null,
        };
        if (isListed && desk.IsScreened)
            Listed.Add(order.To);
        _all.Add(new Withdrawal(account, order) { ApprovedAt = World.Clock.Elapsed + (approvalSeconds * TimeSpan.FromSeconds(1)) });
        World.Trace.Tell($"{order.Id} is ordered from '{account}'{(Listed.Contains(order.To) ? ", for a listed payee" : "")}");
        return _all[^1];
    }

    private async Task AdvanceAsync(Withdrawal one)
    {
        var ordered = OrderAsync(one);
        if ((await ordered).Refusal is { Code: RefusalCode.PolicyRules or RefusalCode.ScreeningRefused } refusal)
        {
            Book(one, Withdrawal.Refused, refusal.Detail);
            return;
        }

        var payment = await ordered.OrSetback();
        if (!PaymentStates.IsEnd(payment.State))
        {
            // As the wallet advises, where the keeper's machine may be gone for good.
            if (desk.Estate.Replaced > 0 && payment.Detail?.Contains("waits for its keeper", StringComparison.Ordinal) is true)
                payment = await Wallet.CancelAsync(one.Account, one.Id, new(), default).OrSetback();
            await AuthoriseAsync(one, payment);
            await ApproveFillerAsync(payment);
            throw new SetbackException($"{payment.State} {payment.Detail}".TrimEnd());
        }

        if (!desk.Estate.Judge.Order.HasEndedRequests && payment.Detail?.Contains("new policy", StringComparison.Ordinal) is true)
            World.Break(Promise.RoutineEndsNothing, $"{one.Id}: {payment.Detail}");

        // A new policy or a rejected batch frees an id, and asks for the order again.
        if (payment.IdIsFree is true && ++one.TimesFreed < 3)
        {
            one.IsBatched = false;
            throw new SetbackException($"freed: {payment.Detail}");
        }

        Book(one, payment.IdIsFree is true ? Withdrawal.Refused : payment.State, payment.Detail);
    }

    private async Task<Outcome<PaymentStatus>> OrderAsync(Withdrawal one)
    {
        if (
            one.IsBatched
            && await Wallet.GetPaymentAsync(one.Account, one.Id, default) is not { Refusal.Code: RefusalCode.ResourceUnknown } and var known
        )
            return known;
        return one.ApprovedAt is null && desk.OwnKey is null
            ? await (await PayerAsync()).PayAsync(one.Order, default)
            : await Wallet.SendAsync(one.Account, one.Order, default);
    }

    private async Task AuthoriseAsync(Withdrawal one, PaymentStatus payment)
    {
        if (payment.RequestId is { } request)
        {
            if (!(World.Clock.Elapsed < one.ApprovedAt))
                await desk.Estate.Admins.ApproveAsync(desk.Estate.Home, request);
        }
        else if (payment.Unsigned is { } unsigned && desk.OwnKey is { } key)
        {
            var transaction = EthereumTransaction.DecodeUnsigned(unsigned.Span).Value;
            var signed = transaction.EncodeSigned(key.SignDeterministic(transaction.SigningHash.ToArray()));
            await Wallet.SubmitSignedAsync(one.Account, one.Id, new SignedPayment(signed), default).OrSetback();
        }
        else if (payment.Unsigned is not null && one.ApprovedAt is null)
        {
            await (await PayerAsync()).SignAsync(payment, default).OrSetback();
        }
    }

    // Where no approvals cover a gap, the transfer that fills it has a request of its own.
    private async Task ApproveFillerAsync(PaymentStatus blocked)
    {
        if (blocked.BlockedBy is { Payment: { } id, RequestId: { } request } && !_all.Exists(one => one.Id == id))
            await desk.Estate.Admins.ApproveAsync(desk.Estate.Home, request);
    }

    private async Task<OwnCallPayer> PayerAsync() =>
        _payer ??= await OwnCallPayer.OpenAsync(desk.Grid, desk.Backend, Desk.Hot, desk.Verifier, default).OrSetback();

    private void Book(Withdrawal one, string end, string? detail)
    {
        World.Trace.Tell($"{one.Id}: {end} {detail}".TrimEnd());
        one.End ??= end;
        if (!one.IsExcused && (one.End == PaymentStates.Final) != (end == PaymentStates.Final))
            World.Break(Promise.EndIsTrue, $"{one.Id} was called {one.End}, and now {end}");
    }
}
