namespace VaultGrid.Simulation;

/// <summary>Compares the backend's credits with the chain, and with what screener and reviewer have decided.</summary>
internal sealed class DepositJudge(Business business)
{
    private World World => business.Desk.World;

    private IEnumerable<(DepositAddress At, Asset Asset)> Holdings =>
        business.Deposits.Addresses.SelectMany(at => at.Account.Chain.Assets, (at, asset) => (at, asset));

    public void Check()
    {
        business.Listed.Check();
        foreach (var (at, asset) in Holdings.Where(one => Uncredited(one.At, one.Asset) < 0))
            World.Break(Promise.DepositCreditedOnce, $"{at.Customer} is credited {-Uncredited(at, asset)} {asset.Symbol} too much");
    }

    public void DemandCredited()
    {
        foreach (var (at, asset) in Holdings)
        {
            var owed = Uncredited(at, asset) - business.Reviews.MayKeep(at.Address, asset, ReviewDecision.Refuse, ReviewDecision.Block);
            var frozen = business.Desk.Estate.HasForgotten ? business.Reviews.MayKeep(at.Address, asset, ReviewDecision.Freeze) : 0;
            Setbacks.Unless(owed <= frozen, $"{owed} {asset.Symbol} of {at.Customer} are not credited");
        }
    }

    // An EVM address keeps the part of the fee that its sweep didn't use.
    public async Task DemandSweptAsync()
    {
        foreach (var (at, asset) in Holdings)
        {
            var decided = business.Reviews.MayKeep(at.Address, asset, ReviewDecision.Refuse, ReviewDecision.Block, ReviewDecision.Freeze);
            if (asset.BalanceOf(at.Address) < decided + business.Listed.At(at.Address, asset) + Deposits.Least)
                continue;
            await business.Reviews.BlockRefusedAsync();
            var sweeps = await business.Deposits.SweepAsync(at.Account);
            var told = sweeps.Select(sweep => $"; {sweep.State} {sweep.Detail ?? sweep.Transfer?.Detail}");
            throw new SetbackException($"{asset.Symbol} of {at.Customer} are not swept{string.Concat(told)}");
        }
    }

    /// <summary>A frozen deposit's credit is locked. What has left its address is held in the account.</summary>
    public async Task DemandFrozenKeptAsync()
    {
        foreach (var (at, asset) in Holdings)
        {
            var frozen = business.Reviews.SurelyFrozen(at.Address, asset).ToList();
            if (frozen is [])
                continue;
            Setbacks.Unless(
                frozen.TrueForAll(deposit => business.Books.IsLocked(deposit.Id)),
                $"the credit of {at.Customer} is not locked"
            );
            var balances = await business.Desk.Grid.Wallet.GetBalancesAsync(at.Account.Name, default).OrSetback();
            var available = Asset.Parse(balances.Items.First(balance => balance.Asset == asset.Symbol).Available);
            var held = Asset.Parse(balances.Items.First(balance => balance.Asset == asset.Symbol).Amount) - available;
            var moved = frozen.Sum(deposit => Asset.Parse(deposit.Amount)) - asset.BalanceOf(at.Address);
            Setbacks.Unless(held >= moved || available == 0, $"{moved} frozen {asset.Symbol} were swept, and the account holds {held}");
        }
    }

    private decimal Uncredited(DepositAddress at, Asset asset) =>
        asset.Sum(asset.PaidTo(at.Address).Where(transfer => transfer.From != business.Desk.Gas?.Address))
        - business.Listed.At(at.Address, asset)
        - business.Books.CreditOf(at.Address, asset);
}
