namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Keeps deposits that screening holds out of an account's payments. At the account's own address only their amount is reserved, or anybody
/// could stop all payouts by sending dust.
/// </summary>
internal sealed class ScreeningHolds(ChainLink chain, AccountState state, IDepositStore store)
{
    private Hash256? _holdsNothing;
    private (HeldDeposits Of, HashSet<string> Outpoints) _coins = (HeldDeposits.None, []);

    /// <summary>As of the last <see cref="RefreshAsync"/>.</summary>
    public HeldDeposits Held { get; private set; } = HeldDeposits.None;

    private WalletAccount Account => state.Account;

    /// <summary>Adds to a refusal for insufficient funds that held deposits don't count, if there are any.</summary>
    public Refusal Explain(Refusal refusal) =>
        refusal.Code == RefusalCode.ChainFunds && !Held.IsEmpty
            ? refusal with
            {
                Detail = $"{refusal.Detail}; what is frozen or no screener has cleared at {Account.Address} doesn't count",
            }
            : refusal;

    /// <summary>Reads the held deposits. Holds outlast their rule, so the query is skipped only with no holds and no screener.</summary>
    public async Task RefreshAsync(PaymentTerms? terms, CancellationToken cancellationToken)
    {
        if (terms?.Key is not { } key || key.PolicyHash == _holdsNothing)
            return;

        // The watcher's height is read before the holds, so a deposit that is missed lies above that height. For a deposit address's
        // account, the sweeper checks instead.
        var isScreened = terms.Rules?.DepositScreener is not null;
        var watch = isScreened && Account.Parent is null ? await store.FindWatchAsync(Account.Chain, cancellationToken) : null;
        var held = await store.HeldAtAddressAsync(Account.Chain, Account.Address, cancellationToken);
        Held = held with { ReadThrough = held.IsWatched ? watch?.ReadThrough() : null, Rescan = watch?.RescanOf(Account.Name) };
        _holdsNothing = !isScreened && held.IsEmpty ? key.PolicyHash : null;
    }

    /// <summary>The outpoints of the held coins. They are read again only when their sums have changed.</summary>
    public async Task<IReadOnlySet<string>> CoinsAsync(CancellationToken cancellationToken)
    {
        var held = Held;
        if (held.Version == _coins.Of.Version && held.Sums.SequenceEqual(_coins.Of.Sums))
            return _coins.Outpoints;
        var outpoints = new HashSet<string>();
        foreach (var account in held.Sums.Select(sum => sum.Account).Distinct())
            outpoints.UnionWith(await store.Held.ListCoinsAsync(account, cancellationToken));
        _coins = (held, outpoints);
        return outpoints;
    }

    /// <summary>Refuses an ordinary payment whose id is reserved for the return of a deposit.</summary>
    public async Task<Refusal?> CheckOrdinaryAsync(string id, PaymentTerms terms, CancellationToken cancellationToken) =>
        DepositReturns.DepositOf(id) is not null
        && (terms.Rules?.DepositScreener is not null || await ReturnedByAsync(id, cancellationToken) is not null)
            ? new Refusal(
                RefusalCode.WalletConflict,
                $"the id {id} is kept for the return of a refused deposit, which is a payment of its own"
            )
            : null;

    /// <summary>The screened deposit that a payment's id names, if there is one.</summary>
    public async Task<Movement?> ReturnedByAsync(string id, CancellationToken cancellationToken) =>
        DepositReturns.DepositOf(id) is { } deposit
        && await store.FindMovementsAsync([deposit], cancellationToken) is [{ Screening: not null } found]
            ? found
            : null;

    /// <summary>An order's transfer, with the deposit that it returns; or why a held deposit forbids it.</summary>
    public async Task<Outcome<Transfer>> AdmitAsync(
        OrderPayment order,
        Transfer transfer,
        PaymentTerms terms,
        CancellationToken cancellationToken
    )
    {
        await RefreshAsync(terms, cancellationToken);
        if (await ReturnedByAsync(order.Id, cancellationToken) is { } deposit)
            return await ReturnAsync(order, transfer, deposit, cancellationToken);
        if (await CheckOrdinaryAsync(order.Id, terms, cancellationToken) is { } kept)
            return kept;

        // A call of a token's contract could move any amount, so a token with held deposits allows only plain transfers.
        return (!transfer.Data.IsEmpty || transfer.Built is not null) && Held.HoldsAsset(transfer.To)
            ? new Refusal(
                RefusalCode.WalletConflict,
                $"a deposit of the token {transfer.To} is held, so it is paid only as an asset, without call data"
            )
            : transfer;
    }

    /// <summary>Where the watcher has seen a return spend its coin; null where it hasn't.</summary>
    public async Task<Sighting?> FindReturnAsync(Payment payment, Movement coin, CancellationToken cancellationToken)
    {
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
            : deposit is not { State: MovementState.Final, Screening.State: ScreeningState.Refused or ScreeningState.Blocked }
                ? "only a refused or blocked deposit is returned"
            : order.CallerSigns ? "a return takes approvals"
            : transfer.Amount is not null || transfer.Asset.ContractAddress != deposit.Asset.Contract
                ? $"a return pays 'all' of {deposit.Asset.Symbol}"
            : null;
        foreach (var id in DepositReturns.IdsOf(deposit.Id).Where(id => id != order.Id))
        {
            var other = await state.FindAsync(id);
            if (other is null && string.CompareOrdinal(id, order.Id) < 0)
                fault ??= $"take the id {id} first";
            if (other is not null && (!other.HasEnded() || other.State == PaymentState.Final))
                fault ??= $"payment {id} returns it already";
        }

        if (fault is not null)
            return new Refusal(RefusalCode.WalletConflict, $"deposit {deposit.Id} can't be returned: {fault}");

        // The account's other funds pay for a frozen deposit that a sweep has taken elsewhere, or whose coin is spent.
        if (FrozenFunds.IsSweptOutOfAccount(Account, deposit))
            return transfer with { Amount = deposit.Amount };
        if (deposit is { Coin: not null, SpentIn: not null })
            return transfer with { Amount = deposit.Amount, Owed = deposit.Amount };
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
