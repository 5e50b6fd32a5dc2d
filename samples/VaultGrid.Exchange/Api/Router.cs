namespace VaultGrid.Exchange;

/// <summary>
/// Decides which account pays a new withdrawal. The wallet checks id, payee, asset and decimals first, before anything is debited: one bad
/// payout would hold up its whole batch.
/// </summary>
internal sealed class Router(IVaultGrid grid, TlsIdentity identity, IOptions<ExchangeOptions> options)
{
    public async Task<Outcome<Withdrawal>> RouteAsync(Withdrawal asked, bool inBatch, CancellationToken cancellationToken)
    {
        var batches = options.Value.Accounts[asked.Account].BatchAccount;
        if (batches is not null && !inBatch)
        {
            // What is too large for an own call needs people, and would make small withdrawals wait if it had a nonce among theirs.
            var refusal = (await OwnCallPayer.OpenAsync(grid, identity, asked.Account, cancellationToken)).Is(out var payer, out var away)
                ? (await payer.PreviewAsync(asked.ToOrder(), cancellationToken)).Refusal
                : away;
            if (refusal?.Code is not (RefusalCode.PolicyRules or RefusalCode.ChainFunds))
                return refusal is null ? asked : refusal;
        }

        var routed = inBatch || batches is not null ? asked with { State = Withdrawal.Queued, Payer = batches ?? asked.Account } : asked;
        return (await grid.Wallet.PreviewAsync(routed.Payer, routed.ToOrder(), cancellationToken)).Then<Withdrawal>(_ => routed);
    }
}
