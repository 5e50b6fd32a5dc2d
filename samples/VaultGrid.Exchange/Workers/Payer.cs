using VaultGrid.Client.Hosting;

namespace VaultGrid.Exchange;

/// <summary>
/// Orders the withdrawals that are due, until the grid has them. A refusal never refunds one, since an earlier try may have got through.
/// Only the <see cref="Bookkeeper"/> ends a withdrawal.
/// </summary>
internal sealed class Payer(IWallet wallet, IOwnCallWallet ownCalls, Withdrawals withdrawals) : BackgroundService
{
    private const int AtOnce = 8;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(500));
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = stoppingToken };
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            var due = withdrawals.Due().ToLookup(withdrawal => withdrawal.Batch);
            await Parallel.ForEachAsync(due[null], parallel, PayAsync);
            foreach (var batch in due.Where(batch => batch.Key is not null))
                await OrderAsync(batch.Key!, [.. batch], stoppingToken);
        }
    }

    // Without people, as far as the key's rules allow. What they refuse waits for a batch, which administrators approve.
    private async ValueTask PayAsync(Withdrawal withdrawal, CancellationToken cancellationToken)
    {
        var order = new PaymentOrder
        {
            Id = withdrawal.Id,
            To = withdrawal.To,
            Amount = withdrawal.Amount,
            Asset = withdrawal.Asset,
        };
        var refusal = (await ownCalls.PayAsync(withdrawal.Account, order, cancellationToken)).Refusal;
        var state = refusal?.Code switch
        {
            null => Withdrawal.Ordered,
            RefusalCode.PolicyRules => Withdrawal.Queued,
            _ => Withdrawal.Due,
        };
        withdrawals.Answered([withdrawal], state, request: null, refusal?.ToString());
    }

    private async Task OrderAsync(string id, List<Withdrawal> batch, CancellationToken cancellationToken)
    {
        var payouts = batch.ConvertAll(one => new Payout
        {
            Id = one.Id,
            To = one.To,
            Amount = one.Amount,
            Asset = one.Asset,
        });
        var order = new BatchOrder
        {
            Id = id,
            Payouts = payouts,
            Purpose = "withdrawals of customers",
        };
        if ((await wallet.SendBatchAsync(batch[0].Account, order, cancellationToken)).Is(out var ordered, out var refusal))
            withdrawals.Answered(batch, Withdrawal.Ordered, ordered.RequestId.ToString(), detail: null);
        else
            withdrawals.Answered(batch, Withdrawal.Due, request: null, refusal.ToString());
    }
}
