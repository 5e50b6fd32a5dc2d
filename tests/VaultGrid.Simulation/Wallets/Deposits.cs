using System.Globalization;
using System.Numerics;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Simulation;

/// <summary>Customers who pay in, and a backend that credits them from the feed and sweeps, as docs/operate/recovery.md says.</summary>
internal sealed class Deposits(Desk desk)
{
    private readonly Dictionary<string, string> _customers = [];
    private readonly Dictionary<string, DepositStatus> _credited = [];
    private readonly HashSet<string> _excused = [];
    private string? _cursor;

    public IEnumerable<string> Addresses => _customers.Keys.Except(_excused);

    private MemoryChain Ledger => desk.Chain.Ledger;

    public BigInteger CreditOf(string address) =>
        _credited.Values.Where(one => one.Address == address).Aggregate(BigInteger.Zero, (sum, one) => sum + UnitsOf(one));

    public async Task DepositAsync(Dice dice)
    {
        var address = await AddressAsync(dice);
        for (var left = dice.Between(1, 2); left > 0; left--)
        {
            PayIn(address, dice);
            await desk.World.SleepAsync(4);
        }
    }

    public async Task<string> AddressAsync(Dice dice)
    {
        var customer = $"customer-{dice.Between(1, 4)}";
        var address = (await desk.Grid.Wallet.GetAddressAsync(Desk.Hot, customer, null, default).OrSetback()).Address;
        if (!_customers.TryAdd(address, customer) && _customers[address] != customer && !_excused.Contains(address))
            desk.World.Break(Promise.OneCustomerPerAddress, $"{customer} is given the address of {_customers[address]}");
        return address;
    }

    public void PayIn(string address, Dice dice)
    {
        var coins = dice.Between(1, 3);
        var units = desk.Chain.Units(coins);
        _ = Ledger is MemoryEvm evm && dice.OneIn(3) ? evm.PayThroughContract(address, units) : Ledger.Pay(address, units);
        desk.World.Trace.Tell($"{_customers[address]} pays in {coins}");
    }

    public Task RescanAsync(ulong from) => desk.Grid.Wallet.WatchAsync(Desk.Hot, new() { RescanFrom = (long)from }, default).OrSetback();

    /// <summary>Reads the feed to its end.</summary>
    public async Task CreditAsync()
    {
        var asked = desk.Grid.Events.ListAsync(new EventQuery { After = _cursor, Types = [EventTypes.DepositFinal] }, default);
        if ((await asked).Refusal?.Code == RefusalCode.CursorUnknown)
            _cursor = null;
        var page = await asked.OrSetback();
        foreach (var deposit in page.Items.Select(told => told.Data.Deposit!).Where(deposit => deposit.Reference is not null))
        {
            if (!MayBeCredited(deposit) && _credited.TryAdd(deposit.Id, deposit))
                desk.World.Trace.Tell($"{deposit.Reference} is credited {deposit.Amount} of block {deposit.Block}");
        }

        _cursor = page.Next;
        if (page.More)
            await CreditAsync();
    }

    public async Task<IReadOnlyList<SweepStatus>> SweepAsync()
    {
        var sweeper = await Sweeper.OpenAsync(desk.Grid, desk.Backend, Desk.Hot, desk.Verifier, default).OrSetback();
        return await sweeper.SweepAsync(new SweepOrder { Retry = true }, default).OrSetback();
    }

    /// <summary>Once lacks were accepted, the addresses so far are the operator's to compare.</summary>
    public void Excuse() => _excused.UnionWith(_customers.Keys);

    private static BigInteger UnitsOf(DepositStatus deposit) => BigInteger.Parse(deposit.Units!, CultureInfo.InvariantCulture);

    // Coin from a contract has one id by a trace and another by the balance, so the manual has such sums compared after a restore.
    private bool MayBeCredited(DepositStatus deposit)
    {
        List<DepositStatus> same =
        [
            deposit,
            .. _credited.Values.Where(one => (one.Address, one.BlockHash) == (deposit.Address, deposit.BlockHash)),
        ];
        var paid = desk.Chain.PaidTo(deposit.Address).Where(transfer => (long)transfer.Height == deposit.Block);
        return desk.Estate.HasForgotten
            && same.Count > 1
            && same.Exists(one => one.Hash is null)
            && same.Sum(one => (decimal)UnitsOf(one)) > paid.Sum(one => (decimal)one.Amount);
    }
}
