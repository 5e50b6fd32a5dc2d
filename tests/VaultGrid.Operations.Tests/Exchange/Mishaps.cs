using System.Globalization;

namespace VaultGrid.Operations.Tests.Exchange;

/// <summary>What goes wrong beside the day's business, drawn from its seed. Each mishap brings about what it needs.</summary>
internal sealed class Mishaps(ExchangeSite site, Customers customers, Random random, Action<string> tell)
{
    /// <summary>In so many hours, every kind comes.</summary>
    public const int HoursPerRound = 4;

    private static readonly ReplacementOrder Plain = new();

    private readonly List<Func<Task>[]> _hours = [];
    private bool _wasRestored;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async Task StrikeAsync(int hour)
    {
        if (hour % HoursPerRound == 0)
        {
            Func<Task>[] kinds =
            [
                RestoreAsync,
                RestoreAsync,
                RepeatOrdersAsync,
                LoseAnswersAsync,
                InventEventsAsync,
                RejectAsync,
                CancelUnsignedAsync,
                CancelSignedAsync,
                ChangePolicyAsync,
                RevokeAsync,
            ];
            random.Shuffle(kinds);
            _hours.AddRange(kinds.Index().GroupBy(kind => kind.Index % HoursPerRound, (_, some) => some.Select(one => one.Item).ToArray()));
        }

        site.Relay.LosesAnswers = false;
        foreach (var mishap in _hours[hour])
            await mishap();
    }

    /// <summary>Every other time, and at no fixed moment of what is under way.</summary>
    public async Task MaybeBackUpAsync(string when)
    {
        if (random.Next(2) == 0)
            return;
        await Task.Delay(random.Next(700), Token);
        tell($"backup {site.Database.Backups} is made {when}");
        await site.Database.BackUpAsync();
    }

    // The sample goes on all the while, and nobody touches it or its ledger, but for its upgrade.
    private async Task RestoreAsync()
    {
        var (backup, upgradesLate) = (random.Next(site.Database.Backups), !_wasRestored && random.Next(2) == 0);

        // Each restore starts all silos again.
        if (_wasRestored && !Soak.IsOn)
            return;
        if (!_wasRestored)
            await PutBackEarlierLedgerAsync(upgradesLate);
        _wasRestored = true;
        tell($"backup {backup} is restored");
        await site.Staff.RestoreAsync(backup);
        if (upgradesLate)
            await site.Sample.RestartAsync();

        // The world doesn't wait for the operator.
        foreach (var chain in site.Chains)
        {
            await customers.DepositAsync(chain, kind: 0);
            site.RestoredAt[chain] = await chain.MineAsync();
        }

        await RepeatAtWalletAsync(isPatient: false);
        await site.Staff.RepairAsync();
        tell("the wallet is repaired");
        await RepeatAtWalletAsync(isPatient: true);
    }

    private async Task PutBackEarlierLedgerAsync(bool upgradesLate)
    {
        await site.UntilAsync(async () => (await EndsAsync()).Count < 4 ? "few payments have ended" : null);
        await site.Sample.KillAsync();
        var fees = EarlierLedger.NameFeesByEvents(site.Sample.LedgerFile, await EndsAsync());
        tell($"a ledger of 0.3.0 with {fees} fees is upgraded {(upgradesLate ? "after" : "just before")} the restore");
        if (upgradesLate)
            return;
        await site.Sample.RestartAsync();
        await site.Sample.GetAsync("books");
    }

    private Task<List<GridEvent>> EndsAsync() => site.EventsAsync(EventTypes.PaymentFinal, EventTypes.PaymentCancelled);

    private async Task RepeatOrdersAsync()
    {
        tell("orders are repeated");
        foreach (var withdrawal in customers.Withdrawals)
            Assert.True(await customers.AskAsync(withdrawal), $"{withdrawal.Id} is refused the second time");
        await RepeatAtWalletAsync(isPatient: true);
    }

    // As a backend must after a time-out. What it hears doesn't matter here: the chain tells whether it has paid again.
    private async Task RepeatAtWalletAsync(bool isPatient)
    {
        foreach (var withdrawal in customers.Withdrawals.Where(one => !one.InBatch && customers.HasEnded(one)).TakeLast(6))
        {
            var order = new PaymentOrder
            {
                Id = withdrawal.Id,
                To = withdrawal.To,
                Amount = withdrawal.Amount.ToString(CultureInfo.InvariantCulture),
                Asset = withdrawal.Asset,
                FillGaps = true,
            };
            _ = await (isPatient ? ExchangeSite.TryAsync(PayAsync) : PayAsync());

            Task<Outcome<PaymentStatus>> PayAsync() =>
                site.Grid.Client.PayByOwnCallAsync(site.Grid.Identity, withdrawal.Chain.Name, order, Token);
        }
    }

    // Until the next hour's mishaps.
    private async Task LoseAnswersAsync()
    {
        tell("answers get lost");
        var before = site.Relay.Lost;
        site.Relay.LosesAnswers = true;
        await WaitingPayoutAsync();
        await Wait.UntilAsync("answers are lost", () => site.Relay.Lost > before + 3, ExchangeSite.Patience);
    }

    // A deposit under a second id, and the cancellation of a payout that is going to be paid.
    private async Task InventEventsAsync()
    {
        var payout = await WaitingPayoutAsync();
        GridEvent? real = null;
        await site.UntilAsync(async () =>
            (
                real = (await site.EventsAsync(EventTypes.DepositFinal)).Find(news =>
                    news.Account == payout.Account && news.Data.Deposit!.Reference is not null
                )
            )
                is null
                ? "no deposit is final"
                : null
        );
        var again = real!.Data.Deposit! with { Id = $"{random.NextInt64():x32}" };
        var cancelled = payout with { State = PaymentStates.Cancelled, Hash = again.Hash, Block = new(again.Block, again.BlockHash) };
        tell($"the relay tells a deposit twice, and that {payout.Id} is cancelled");
        await site.UntilAsync(async () =>
        {
            var doubted = (await site.Sample.GetAsync("doubts")).AsArray().Select(doubt => (string)doubt!["id"]!).ToList();
            if (doubted.Contains(again.Id) && doubted.Contains(payout.Id))
                return null;
            Assert.NotEqual("refunded", await customers.StateOfAsync(payout.Id));
            site.Relay.Invent(real with { Data = new() { Deposit = again } });
            site.Relay.Invent(
                real with
                {
                    Type = EventTypes.PaymentCancelled,
                    Data = new() { Payment = cancelled },
                }
            );
            return "the sample doubts both events";
        });
        await FreezeAsync(real);
    }

    // The relay makes these events up, since the day has no reviewer. The second freeze is older than its end, and comes late.
    private async Task FreezeAsync(GridEvent final)
    {
        var deposit = final.Data.Deposit!;
        tell($"deposit {deposit.Id} is frozen, and cleared again");
        await TellAsync(EventTypes.DepositFrozen, later: 1, moves: 1);
        await TellAsync(EventTypes.DepositUnfrozen, later: 2, moves: 2);
        site.Relay.Invent(final with { Type = EventTypes.DepositFrozen, Version = final.Version + 1 });

        Task TellAsync(string type, int later, int moves) =>
            site.UntilAsync(() =>
            {
                site.Relay.Invent(final with { Type = type, Version = final.Version + later });
                return Task.FromResult(site.Sample.CountEntries($"freeze {deposit.Id} ?") >= moves ? null : $"the sample heeds {type}");
            });
    }

    private async Task RejectAsync()
    {
        var payout = await WaitingPayoutAsync();
        tell($"the batch of {payout.Id} is rejected");
        await site.Staff.RejectAsync(payout.RequestId!.Value);
    }

    private async Task CancelUnsignedAsync()
    {
        var payout = await WaitingPayoutAsync();
        tell($"{payout.Id} is cancelled before it is approved");
        await CancelAsync(payout);
        await site.UntilAsync(async () => await customers.StateOfAsync(payout.Id) == "refunded" ? null : $"{payout.Id} is not refunded");
    }

    // No block comes between its approval and its cancellation.
    private async Task CancelSignedAsync()
    {
        var payout = await WaitingPayoutAsync();
        await Wait.WhileFaultyAsync(
            $"{payout.Id} is signed",
            async () =>
            {
                await customers.ApproveAsync();
                var now = await ExchangeSite.AskAsync(() => site.Wallet.GetPaymentAsync(payout.Account, payout.Id, Token));
                return now.Hash is null ? $"{now.State}, {now.Detail}" : null;
            },
            ExchangeSite.Patience,
            TimeSpan.FromMilliseconds(300)
        );
        tell($"{payout.Id} is cancelled after it is signed");
        await CancelAsync(payout);
    }

    private async Task ChangePolicyAsync()
    {
        var payout = await WaitingPayoutAsync();
        tell($"the policy changes while {payout.Id} waits");
        await site.Staff.ChangePolicyAsync();
    }

    private async Task RevokeAsync()
    {
        var payout = await WaitingPayoutAsync();
        tell($"an approver of {payout.Id} is revoked");
        await site.Staff.RevokeAnApproverOfAsync(payout.RequestId!.Value);
    }

    // A Bitcoin batch is one transaction.
    private Task CancelAsync(PaymentStatus payout) =>
        payout.Nonce is null
            ? ExchangeSite.AskAsync(() => site.Wallet.CancelBatchAsync(payout.Account, payout.Batch!, Plain, Token))
            : ExchangeSite.AskAsync(() => site.Wallet.CancelAsync(payout.Account, payout.Id, Plain, Token));

    /// <summary>A payout whose batch waits for people, with a small withdrawal behind it.</summary>
    private async Task<PaymentStatus> WaitingPayoutAsync()
    {
        var regular = customers.Regulars[random.Next(customers.Regulars.Count)];
        var (id, account) = ((await customers.WithdrawSomeAsync(regular, inBatch: true)).Id, regular.Chain.Name);
        await Wait.WhileFaultyAsync(
            $"{id} is ordered",
            async () =>
            {
                await site.Sample.PostAsync($"batches/{account}");
                var withdrawal = await site.Sample.GetAsync($"withdrawals/{id}");
                return withdrawal["request"] is null ? withdrawal : null;
            },
            ExchangeSite.Patience,
            TimeSpan.FromMilliseconds(200)
        );
        await customers.WithdrawSomeAsync(regular, inBatch: false);
        await MaybeBackUpAsync($"while {id} waits");
        return await ExchangeSite.AskAsync(() => site.Wallet.GetPaymentAsync(account, id, Token));
    }
}
