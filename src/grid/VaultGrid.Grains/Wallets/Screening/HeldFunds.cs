namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Keeps held deposits out of an account's payments. Of its own address only the amount is kept, or a stranger's dust would stop all
/// payouts.
/// </summary>
internal sealed class HeldFunds(ChainLink chain, AccountLedger ledger, IDepositStore store)
{
    /// <summary>As of the last <see cref="RefreshAsync"/>.</summary>
    public HeldDeposits Held { get; private set; } = HeldDeposits.None;

    private WalletAccount Account => ledger.Account;

    /// <summary>A lack of funds, with what is held if that may be its cause.</summary>
    public Refusal Explain(Refusal refusal) =>
        refusal.Code == RefusalCode.ChainFunds && Held.Deposits.Count > 0
            ? refusal with
            {
                Detail = $"{refusal.Detail}; deposits that no screener has cleared don't count",
            }
            : refusal;

    /// <summary>Reads what is held. Only an account whose key's rules have deposits screened asks the store.</summary>
    public async Task RefreshAsync(PaymentTerms? terms, CancellationToken cancellationToken)
    {
        if (terms?.Rules?.DepositScreener is null)
        {
            Held = HeldDeposits.None;
            return;
        }

        // The watcher first: what it records after this is above its block.
        var isWatched = await store.FindAddressAsync(Account.Chain, Account.Address, Account.Name, cancellationToken) is not null;
        var watch = isWatched ? await store.FindWatchAsync(Account.Chain, cancellationToken) : null;
        var held = await store.ListUnclearedAsync(
            Account.Parent ?? Account.Name,
            Account.Parent is null ? null : Account.Address,
            cancellationToken
        );
        Held = new HeldDeposits(held, watch?.Tip.Number);
    }

    /// <summary>An order's transfer, with the deposit that it returns; or why a held deposit forbids it.</summary>
    public async Task<Outcome<Transfer>> AdmitAsync(
        OrderPayment order,
        Transfer transfer,
        PaymentTerms terms,
        CancellationToken cancellationToken
    )
    {
        await RefreshAsync(terms, cancellationToken);
        if (DepositReturns.DepositOf(order.Id) is { } id && await store.FindMovementsAsync([id], cancellationToken) is [var deposit])
            return await ReturnAsync(order, transfer, deposit, cancellationToken);
        return
            Account.Parent is not null
            && order.CallerSigns
            && Held.Deposits.FirstOrDefault(one => one.State == MovementState.Final) is { } held
            ? new Refusal(
                RefusalCode.WalletConflict,
                $"deposit {held.Id} at {Account.Address} is held, so nothing leaves that address without approvals"
            )
            : transfer;
    }

    /// <summary>Where the watcher has seen a return spend its coin; null where it hasn't.</summary>
    public async Task<Sighting?> FindReturnAsync(Payment payment, string deposit, CancellationToken cancellationToken)
    {
        if (await store.FindMovementsAsync([deposit], cancellationToken) is not [var coin])
            return null;
        var signed = payment.Versions.Where(version => version.Hash is not null).ToDictionary(version => version.Hash!);
        var spends = await store.FindMovementsAsync(signed.Keys.Select(hash => MovementFinder.IdOfSpend(coin, hash, 0)), cancellationToken);
        if (spends.FirstOrDefault(one => one.State != MovementState.Lost) is not { Transaction: { } mined } spend)
            return null;
        var receipt = new PaymentReceipt(mined, spend.Block.Number, spend.Block.Hash, signed[mined].MaxFee);
        return new Sighting.InBlock(signed[mined], receipt, spend.State == MovementState.Final);
    }

    private async Task<Outcome<Transfer>> ReturnAsync(
        OrderPayment order,
        Transfer transfer,
        Movement deposit,
        CancellationToken cancellationToken
    )
    {
        var fault =
            deposit.Payer() != Account.Name ? "this account doesn't pay from its address"
            : deposit is not { State: MovementState.Final, Screening.State: ScreeningState.Refused } ? "only a refused deposit is returned"
            : order.CallerSigns ? "a return takes approvals"
            : transfer.Amount is not null || transfer.Asset.ContractAddress != deposit.Asset.Contract
                ? $"a return pays 'all' of {deposit.Asset.Symbol}"
            : null;
        foreach (var id in DepositReturns.IdsOf(deposit.Id).Where(id => id != order.Id))
        {
            var other = await ledger.FindAsync(id);
            if (other is null && string.CompareOrdinal(id, order.Id) < 0)
                fault ??= $"take the id {id} first";
            if (other is not null && (!other.HasEnded() || other.State == PaymentState.Final))
                fault ??= $"payment {id} returns it already";
        }

        if (fault is not null)
            return new Refusal(RefusalCode.WalletConflict, $"deposit {deposit.Id} can't be returned: {fault}");
        if (deposit is not { Reference: not null, Output: { } output })
            return transfer with { Returns = deposit };
        return await store.FindTransactionAsync(chain.Id, deposit.Transaction!, cancellationToken) is { } source
            ? transfer with
            {
                Returns = deposit,
                Coins = [new DepositCoin(source, output, DerivationPath.Parse(deposit.Path).Value.Steps[^1])],
            }
            : new Refusal(RefusalCode.WalletConflict, $"the transaction of deposit {deposit.Id} is not stored: rescan its block");
    }
}
