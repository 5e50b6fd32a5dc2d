using VaultGrid.Client.Hosting;

namespace VaultGrid.Exchange;

/// <summary>
/// Orders the withdrawals that are due until the grid has them, and again if it has forgotten them. A refusal never refunds one, since an
/// earlier try may have got through. Only the <see cref="Bookkeeper"/> ends a withdrawal.
/// </summary>
internal sealed class Payer(IVaultGrid grid, GridVerifier verifier, IOwnCallWallet ownCalls, OwnNodes nodes, Withdrawals withdrawals)
    : BackgroundService
{
    private const int AtOnce = 8;
    private const int RoundsPerComparison = 4;

    // The host's IWallet compares too, but doesn't give the transaction that it has compared.
    private readonly OrderVerifier _orders = new(grid, verifier);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(500));
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = stoppingToken };
        for (var round = 0L; await timer.WaitForNextTickAsync(stoppingToken); round++)
        {
            if (round % RoundsPerComparison == 0)
                await CompareAsync(withdrawals.NotInFeed(), stoppingToken);
            var due = withdrawals.Due();
            await Parallel.ForEachAsync(due.Where(one => one.Batch is null), parallel, PayAsync);
            foreach (var batch in due.Where(one => one.Batch is not null).GroupBy(one => (one.Payer, one.Batch)))
                await OrderAsync([.. batch], stoppingToken);
        }
    }

    // Without people, as far as the key's rules allow. What they refuse waits for a batch, which administrators approve.
    private async ValueTask PayAsync(Withdrawal withdrawal, CancellationToken cancellationToken)
    {
        if ((await ownCalls.PayAsync(withdrawal.Payer, withdrawal.ToOrder(), cancellationToken)).Is(out var payment, out var refusal))
            withdrawals.Answered([Placed(withdrawal, payment)]);
        else if (refusal.Code == RefusalCode.PolicyRules)
            withdrawals.Answered([withdrawal with { State = Withdrawal.Queued, Detail = refusal.ToString() }]);
        else
            await RefusedAsync([withdrawal], refusal, cancellationToken);
    }

    // One that waits for screening stays due: only a repeated order signs it.
    private static Withdrawal Placed(Withdrawal withdrawal, PaymentStatus payment) =>
        payment is { State: PaymentStates.Unsigned, RequestId: null }
            ? withdrawal with
            {
                Detail = payment.Detail,
            }
            : withdrawal with
            {
                State = Withdrawal.Ordered,
                Nonce = payment.Nonce,
                Detail = null,
            };

    private async Task OrderAsync(List<Withdrawal> batch, CancellationToken cancellationToken)
    {
        var order = new BatchOrder
        {
            Id = batch[0].Batch!,
            Payouts = batch.ConvertAll(one => one.ToPayout()),
            Purpose = "withdrawals of customers",
            FillGaps = true,
        };
        if (!(await _orders.SendBatchAsync(batch[0].Payer, order, cancellationToken)).Is(out var ordered, out var refusal))
        {
            await RefusedAsync(batch, refusal, cancellationToken);
            return;
        }

        var nonces = ordered.Status.Payouts.ToDictionary(payout => payout.Id, payout => payout.Nonce);
        var coins = nodes.CoinsOf(batch[0].Account, ordered.Document);
        withdrawals.Answered(
            batch.Select(one =>
                one with
                {
                    State = Withdrawal.Ordered,
                    Request = ordered.Status.RequestId.ToString(),
                    Nonce = nonces.GetValueOrDefault(one.Id),
                    Coins = coins ?? one.Coins,
                    Detail = null,
                }
            )
        );
    }

    // One id that is taken refuses a whole batch, which the comparison splits up.
    private async Task RefusedAsync(List<Withdrawal> refused, Refusal refusal, CancellationToken cancellationToken)
    {
        refused = refused.ConvertAll(one => one with { Request = null, Detail = refusal.ToString() });
        withdrawals.Answered(refused);
        if (refusal.Code == RefusalCode.WalletConflict)
            await CompareAsync(refused, cancellationToken);
    }

    // The wallet says where an id stands now. An event can't: it may be of an earlier try, or be read again after a restore.
    private async Task CompareAsync(List<Withdrawal> doubted, CancellationToken cancellationToken)
    {
        var (rest, changed) = (Withdrawals.NewBatchId(), new List<Withdrawal>());
        foreach (var one in doubted)
        {
            if (!(await grid.Wallet.GetPaymentAsync(one.Payer, one.Id, cancellationToken)).Is(out var payment, out var refusal))
            {
                if (refusal.Code.IsRetriable())
                    break;
                if (refusal.Code != RefusalCode.ResourceUnknown)
                    continue;
            }

            changed.Add(
                payment switch
                {
                    // Its batch was rejected, or the key has a new policy. The id may be paid later, so this is no ground for a refund.
                    { IdIsFree: true, Batch: { } batch } when batch == one.Batch => one with
                    {
                        State = Withdrawal.Queued,
                        Request = null,
                        Detail = payment.Detail,
                    },
                    null or { IdIsFree: true } => one with
                    {
                        State = Withdrawal.Due,
                        Batch = one.Batch is null ? null : rest,
                        Request = null,
                    },
                    { State: PaymentStates.Unsigned, RequestId: null } => one with { State = Withdrawal.Due, Batch = null, Request = null },

                    // A restore has brought back an earlier try. We have not compared its request, so we don't name it to approvers.
                    { State: PaymentStates.Unsigned } when payment.Batch != one.Batch => one with
                    {
                        State = Withdrawal.Ordered,
                        Batch = payment.Batch,
                        Request = null,
                        Nonce = payment.Nonce,
                    },
                    _ => one with { State = Withdrawal.Ordered, Nonce = one.Nonce ?? payment.Nonce },
                }
            );
        }

        withdrawals.Answered(changed.Except(doubted));
    }
}
