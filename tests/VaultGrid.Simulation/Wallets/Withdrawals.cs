namespace VaultGrid.Simulation;

/// <summary>A backend that pays as docs/build/payments.md says: it repeats each order until its end, and speeds it up.</summary>
internal sealed class Withdrawals
{
    // A backend that has lost its last writes doesn't order its whole past again.
    private const int Repeated = 12;

    private readonly Desk _desk;
    private readonly DeskModel _model;
    private readonly AnswerJudge _judge;
    private readonly Signatures _signatures;

    public Withdrawals(Desk desk, DeskModel model)
    {
        (_desk, _model, _judge, _signatures) = (desk, model, new AnswerJudge(desk, model), new Signatures(desk));
        Replacements = new Replacements(desk, model, _signatures);
    }

    public List<Withdrawal> All { get; } = [];

    public Replacements Replacements { get; }

    private IWallet Wallet => _desk.Grid.Wallet;

    private World World => _desk.World;

    public void Follow(Withdrawal one) => _ = World.WatchAsync(() => FollowAsync(one));

    public async Task FollowAsync(Withdrawal one)
    {
        one.Awaits = "its first answer";
        for (var pause = 6.0; await AdvanceAsync(one).WhyNot() is { } why; pause = Math.Min(1.5 * pause, 20))
        {
            if (why != one.Awaits)
                World.Trace.Tell($"{one.Id}: {why}");
            one.Awaits = why;
            await World.SleepAsync(one.Told == Cause.Freeze ? 40 : pause);
        }

        one.Awaits = null;
    }

    /// <summary>The payouts of a batch that the wallet doesn't know are ordered one by one.</summary>
    public async Task FollowBatchAsync(List<Withdrawal> lines)
    {
        lines.ForEach(line => line.IsBatched = true);
        var payouts =
            from line in lines
            let order = line.OrderAt(World.Clock.GetUtcNow())
            select new Client.Payout
            {
                Id = order.Id,
                To = order.To,
                Amount = order.Amount,
                Asset = order.Asset,
            };
        var batch = new BatchOrder
        {
            Id = $"batch-{lines[0].Id}",
            Payouts = [.. payouts],
            Unlisted = true,
        };
        _ = await Wallet.SendBatchAsync(lines[0].Account.Name, batch, default);
        await Task.WhenAll(lines.Select(FollowAsync));
    }

    /// <summary>Orders again what has ended last.</summary>
    public Task RepeatAsync() =>
        Task.WhenAll(
            All.FindAll(one => one is { End: not (null or Withdrawal.Refused), Awaits: null, IsExcused: false })
                .TakeLast(Repeated)
                .Select(FollowAsync)
        );

    public Withdrawal SomeOpen(Dice dice) =>
        All.FindAll(one => one.End is null && one.Status?.Block is null) is [_, ..] open
            ? dice.Of(open)
            : throw new SetbackException("no payment waits");

    private async Task AdvanceAsync(Withdrawal one)
    {
        var asked = World.Now;
        var answer = await OrderAsync(one);
        if (!answer.Is(out var payment, out var refusal))
        {
            OnRefused(one, refusal, asked);
            return;
        }

        one.WasListed ??= !_desk.Payees.MayLackInBook(one.Payee, one.Ordered);
        one.GaveWay |= one.GivesWay && payment.Nonce is null;
        if (!PaymentStates.IsEnd(payment.State))
            _ = await _signatures.AuthoriseAsync(one, payment);

        one.Status = payment;

        // The backend may see a nonce only after a node has gone, so the payment's own time counts.
        one.HadNonceWithAllNodes |= payment.Nonce is not null && _desk.Estate.Enclaves.All(node => node.WasUpAfter(payment.Changed));

        // A Bitcoin batch is cancelled as a whole.
        one.MayBeCancelled |=
            payment is { Batch: not null, Nonce: null }
            && All.Exists(other => other.MayBeCancelled && other.Status?.Batch == payment.Batch);
        _judge.Judge(one, payment, asked);
        if (!PaymentStates.IsEnd(payment.State))
        {
            await HelpAsync(one, payment);
            throw new SetbackException($"{payment.State} {payment.Detail}".TrimEnd());
        }

        // A new policy or a rejected batch frees an id, and asks for the order again.
        if (payment.IdIsFree is true && ++one.TimesFreed < 3)
        {
            one.IsBatched = false;
            throw new SetbackException($"freed: {payment.Detail}");
        }

        Book(one, payment.IdIsFree is true ? Withdrawal.Refused : payment.State, payment.Detail);
    }

    private void OnRefused(Withdrawal one, Refusal refusal, TimeSpan asked)
    {
        one.Status = null;
        _judge.Judge(one, refusal, asked);
        var isForGood = refusal.Code is RefusalCode.PolicyRules or RefusalCode.ScreeningRefused or RefusalCode.ChainFunds;
        Setbacks.Unless(isForGood, refusal.ToString());
        Book(one, Withdrawal.Refused, refusal.Detail);
    }

    private async Task<Outcome<PaymentStatus>> OrderAsync(Withdrawal one)
    {
        if (one.IsBatched)
        {
            var known = await Wallet.GetPaymentAsync(one.Account.Name, one.Id, default);
            if (known.Refusal?.Code != RefusalCode.ResourceUnknown)
                return known;
        }

        var order = one.OrderAt(World.Clock.GetUtcNow());
        if (!one.IsOwnCall || _desk.OwnKey is not null)
            return await Wallet.SendAsync(one.Account.Name, order, default);
        var payer = await _signatures.PayerAsync(one.Account);
        return await payer.PayAsync(order, default);
    }

    private async Task HelpAsync(Withdrawal one, PaymentStatus payment)
    {
        if (payment.State == PaymentStates.Sent && one.MayBeUnderpriced && !DeskModel.IsBeyondCeiling(one))
            await Replacements.SpeedUpAsync(one);

        // Where no approvals cover a gap, the transfer that fills it has a request of its own.
        if (payment.BlockedBy is not { Payment: { } id } || All.Exists(other => other.Id == id))
            return;
        var filler = await Wallet.GetPaymentAsync(one.Account.Name, id, default).OrSetback();
        _ = await _signatures.AuthoriseAsync(one, filler);
    }

    private void Book(Withdrawal one, string end, string? detail)
    {
        if (one.End is null)
        {
            World.Trace.Tell($"{one.Id}: {end} {detail}".TrimEnd());
            (one.End, one.Ended) = (end, World.Now);
            one.Total?.OnEnded(one.Claim!);
            if (end == PaymentStates.Final)
                MarkPaid(one);
        }

        if (!one.IsExcused && (one.End == PaymentStates.Final) != (end == PaymentStates.Final))
            World.Break(Promise.EndIsTrue, $"{one.Id} was called {one.End}, and now {end} {detail}");
    }

    private void MarkPaid(Withdrawal one)
    {
        World.Reach(Mark.Paid);
        World.Reach(Mark.PaidToken, one.Asset.Contract is not null);
        World.Reach(Mark.PaidBatch, one.Status!.Batch is not null);
        World.Reach(Mark.PaidAtLimit, one is { IsOwnCall: true, Amount: DeskRules.Each } && _desk.Setup.Has(Feature.Each));
        World.Reach(Mark.PaidAfterSpeedUp, one.SentPlaces.Count > 1);
        World.Reach(
            Mark.PaidAfterFreeze,
            _model.MayBeTrue(Cause.Freeze, one, one.Ordered) && !_model.MayBeTrue(Cause.Freeze, one, World.Now)
        );
    }
}
