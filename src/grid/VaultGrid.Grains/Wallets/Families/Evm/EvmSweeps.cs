using VaultGrid.Chain;
using VaultGrid.Chain.Evm;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Grains.Wallets;

/// <summary>
/// Sweeps one asset of one address at a time: gas, wait, transfer. The address gets a hidden account, which keeps its nonces and follows
/// its transfers as any account does.
/// </summary>
internal sealed class EvmSweeps(
    EvmChain chain,
    EvmLink link,
    SweepTerms terms,
    SweepPayments payments,
    SweepStores stores,
    TimeProvider time
) : ISweepChain
{
    private EthereumAddress Payee => AddressOf(terms.To);

    public async Task<Outcome<Dictionary<Asset, UInt256>>> BarsAsync(CancellationToken cancellationToken)
    {
        if (!(await chain.FeesAsync(cancellationToken: cancellationToken)).Is(out var fees, out var refusal))
            return refusal;
        var worth = terms.WorthOf(fees.MaxFee.Times(Gas.PlainTransfer));
        return terms.Thresholds.ToDictionary(
            least => least.Key,
            least => least.Key.Contract is null && worth > least.Value ? worth : least.Value
        );
    }

    public string PileOf(Movement deposit) => $"{deposit.Address} {deposit.Asset.Contract}";

    // Tokens come first, since the coin at their address can pay their fee.
    public Task<IReadOnlyList<SweepCandidate>> GroupAsync(IReadOnlyList<Movement> queued, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<SweepCandidate>>([
            .. from atAddress in queued.GroupBy(deposit => deposit.Address)
            from pile in atAddress.GroupBy(PileOf).OrderBy(pile => pile.First().Asset.Contract is null)
            select new SweepCandidate(pile.Key, [.. pile]),
        ]);

    public async Task<Sweep?> OpenAsync(Sweep sweep, Movement first, CancellationToken cancellationToken)
    {
        var (from, asset) = (AddressOf(first.Address), terms.AssetOf(sweep.Asset)!);
        if (!(await chain.BalanceAsync(from, asset, cancellationToken: cancellationToken)).Is(out var held, out _))
            return null;
        var kept = (await KeptAtAsync(first.Address, cancellationToken)).HeldAmountOf(asset.ContractAddress);
        var amount = Least(sweep.Amount, held.Minus(kept));
        if (amount.IsZero || amount < terms.Thresholds[asset] || from == Payee)
            return null;
        if (asset.Contract is null)
        {
            // A payee that takes no coins is found out by the sweep, which says so.
            var fee = await FeeAsync(from, asset, amount, cancellationToken);
            if (fee.Refusal is null && !terms.IsWorth(amount, fee.Value))
                return null;
        }

        var payer = new DepositPayer(terms.Account, first.Address, MovedAddresses.PathOf(first.Path, terms.Account, link)).Account;
        return sweep with { Payer = payer.Name, From = payer.Address, Path = payer.Path, LeftOut = kept.IsZero ? null : asset.Words(kept) };
    }

    public async Task<Sweep> OrderAsync(Sweep sweep, Payment? topUp, CancellationToken cancellationToken)
    {
        var from = AddressOf(sweep.From!);
        var asset = sweep.Asset.Contract is { } token ? new Asset(sweep.Asset.Symbol, sweep.Asset.Decimals, AddressOf(token)) : link.Coin;
        if (!(await chain.BalanceAsync(from, cancellationToken: cancellationToken)).Is(out var coins, out var refusal))
            return sweep.Refused(refusal, topUp);
        if (!(await chain.BalanceAsync(from, asset, cancellationToken: cancellationToken)).Is(out var held, out refusal))
            return sweep.Refused(refusal, topUp);

        // What screening holds pays no fee either.
        var kept = await KeptAtAsync(sweep.From!, cancellationToken);
        coins = coins.Minus(kept.HeldAmountOf(contract: null));
        held = held.Minus(kept.HeldAmountOf(asset.ContractAddress));

        // Never more than its deposits: what else the address has may not be final.
        var amount = Least(sweep.Amount, held);
        if (!(await FeeAsync(from, asset, amount, cancellationToken)).Is(out var fee, out refusal))
            return sweep.Refused(refusal, topUp);
        if (asset.Contract is null && !terms.IsWorth(amount, fee))
            return sweep.Failed(SweepTerms.NotWorth, topUp);

        var ceiling = SweepTerms.CeilingOf(fee);
        if (asset.Contract is null)
            amount = Least(amount, coins.Minus(ceiling));
        if (amount.IsZero)
            return sweep.Failed($"{from} has too little {asset.Symbol} left for a transfer", topUp);
        if (coins < fee)
            return await TopUpAsync(sweep with { State = SweepState.Gas }, topUp, ceiling.Minus(coins), cancellationToken);

        var account = terms.Account;
        var transfer = new OrderPayment(sweep.Id, terms.To, asset.Format(amount), terms.Order.Caller, sweep.Asset.Contract)
        {
            Purpose = $"sweeps deposits of {account.Name}",
            FeeCeiling = link.Coin.Format(ceiling),
        }.Within(new SweepStep(sweep.Id, terms.To == account.Address ? account.Path : null, []), time.GetUtcNow());
        sweep = sweep with { State = SweepState.Moving, Detail = null };
        if (await payments.OrderAsync(sweep.Payer, transfer, cancellationToken) is not { } refused)
            return sweep;

        // 0.4.0 stored the payer in a commit of its own, which a failover may have taken. The next pass orders again.
        if (refused.Code == RefusalCode.ResourceUnknown)
            await new DepositPayer(account, sweep.From!, sweep.Path!).StoreAsync(stores.Wallet);
        return sweep.Refused(refused, topUp);
    }

    private static EthereumAddress AddressOf(string address) => EthereumAddress.Parse(address).Value;

    private static UInt256 Least(UInt256 one, UInt256 other) => one < other ? one : other;

    private Task<HeldDeposits> KeptAtAsync(string address, CancellationToken cancellationToken) =>
        stores.Deposits.HeldAtAddressAsync(link.Id, address, cancellationToken);

    private Task<Outcome<UInt256>> FeeAsync(EthereumAddress from, Asset asset, UInt256 amount, CancellationToken cancellationToken) =>
        chain.MostFeeOfTransferAsync(from, Payee, asset, amount, cancellationToken);

    private async Task<Sweep> TopUpAsync(Sweep sweep, Payment? topUp, UInt256 lacking, CancellationToken cancellationToken)
    {
        var (order, lack) = (terms.Order, $"{sweep.From} lacks the {link.Coin.Symbol} for the fee");
        if (topUp is not null || sweep.IsOutOfTopUps)
        {
            return order.Retry
                ? sweep with
                {
                    State = SweepState.Failed,
                    Detail = $"{lack}; {order.Caller} asked for a retry",
                    IsOutOfTopUps = false,
                }
                : sweep with
                {
                    Detail = $"{lack}, and has had its top-up: wait for lower fees, or order a retry",
                };
        }

        // The account is stored before it is asked, so that its top-up is found after a crash, whatever later orders name.
        // Until there is a top-up, an order may name another: the first may be one that can never pay.
        if (order.GasAccount is { } named && named != sweep.GasAccount)
            await stores.Sweeps.ChangeAsync(sweep = sweep with { GasAccount = named });
        if (sweep.GasAccount is null)
            return sweep with { Detail = $"{lack}: name a gas account" };

        var gas = new OrderPayment(sweep.TopUpId(), sweep.From!, link.Coin.Format(lacking), order.Caller)
        {
            Purpose = $"gas for {sweep.Id} of {sweep.Account}",
        }.Within(new SweepStep(sweep.Id, sweep.Path, []), time.GetUtcNow());
        var refusal = await payments.OrderAsync(sweep.GasAccount, gas, cancellationToken);
        return sweep with { Detail = refusal is null ? null : $"its top-up can't be ordered ({refusal.Detail})" };
    }
}
