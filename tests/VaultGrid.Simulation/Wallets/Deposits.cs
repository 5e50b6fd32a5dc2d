using VaultGrid.Testing.Chains;

namespace VaultGrid.Simulation;

internal sealed record DepositAddress(Account Account, string Customer, string Address);

/// <summary>Customers who pay in, and the sweeper.</summary>
internal sealed class Deposits(Desk desk, ListedFunds listed)
{
    /// <summary>The smallest deposit, which is still worth a sweep.</summary>
    public const int Least = 1;

    private readonly Dictionary<string, DepositAddress> _issued = [];
    private readonly HashSet<string> _excused = [];

    public IEnumerable<DepositAddress> Addresses => _issued.Values.Where(at => !_excused.Contains(at.Address));

    public async Task DepositAsync(Dice dice)
    {
        var at = await AddressAsync(dice.Of(desk.HotAccounts), dice);
        for (var left = dice.Between(1, 2); left > 0; left--)
        {
            PayIn(at, dice);
            await desk.World.SleepAsync(SimulatedChain.BlockSeconds);
        }
    }

    public async Task<DepositAddress> AddressAsync(Account account, Dice dice)
    {
        var customer = $"customer-{dice.Between(1, 4)}";
        var address = (await desk.Grid.Wallet.GetAddressAsync(account.Name, customer, null, default).OrSetback()).Address;
        _issued.TryAdd(address, new(account, customer, address));
        if (_issued[address].Customer != customer && !_excused.Contains(address))
            desk.World.Break(Promise.OneCustomerPerAddress, $"{customer} is given the address of {_issued[address].Customer}");
        return _issued[address];
    }

    public void PayIn(DepositAddress at, Dice dice)
    {
        var (amount, asset) = (dice.Between(Least, 3), dice.Of(at.Account.Chain.Assets));
        var payer = desk.IsScreened
            ? dice.Of(Payer.Customer, Payer.Customer, Payer.Doubtful, Payer.Doubtful, Payer.Sanctioned)
            : Payer.Customer;
        desk.World.Trace.Tell($"{at.Customer} gets {amount} {asset.Symbol} from {payer}");
        if (payer == Payer.Sanctioned)
            listed.Pay(at.Address, asset, amount);
        else if (asset is { Contract: null, Chain.Ledger: MemoryEvm evm } && payer == Payer.Customer && dice.OneIn(3))
            evm.PayThroughContract(at.Address, asset.Units(amount));
        else
            asset.PayIn(at.Address, amount, payer);
    }

    public async Task<IReadOnlyList<SweepStatus>> SweepAsync(Account account)
    {
        var order = new SweepOrder { Retry = true };
        if (desk.Gas?.Chain == account.Chain)
            order = order with { GasAccount = desk.Gas.Name, Thresholds = [new(MemoryEvm.TokenSymbol, $"{Least}")] };
        var sweeper = await Sweeper.OpenAsync(desk.Grid, desk.Backend, account.Name, desk.Verifier, default).OrSetback();
        return await sweeper.SweepAsync(order, default).OrSetback();
    }

    /// <summary>Once lacks were accepted, the addresses so far are the operator's to compare.</summary>
    public void Excuse() => _excused.UnionWith(_issued.Keys);
}
