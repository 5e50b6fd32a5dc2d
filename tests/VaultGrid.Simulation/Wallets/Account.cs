namespace VaultGrid.Simulation;

/// <summary>An account of the desk, and what its owner has put in.</summary>
/// <param name="name">Its name in the grid.</param>
/// <param name="chain">Its chain.</param>
/// <param name="number">The account's step in its path. Account 0 of a chain takes the deposits.</param>
internal sealed class Account(string name, SimulatedChain chain, int number)
{
    /// <summary>The size of the owner's Bitcoin outputs.</summary>
    public const int CoinSize = 10;

    private const int Funding = 12 * CoinSize;

    private readonly List<TimeSpan> _fundings = [];

    public string Name => name;

    public SimulatedChain Chain => chain;

    public bool IsHot => number == 0;

    public string Path => chain.IsBitcoin ? $"m/84/1/{number}" : $"m/44/60/{number}/0/0";

    /// <summary>Empty until it is opened.</summary>
    public string Address { get; set; } = "";

    /// <summary>The first funding always counts, since the first day waits for it.</summary>
    public decimal FundedBefore(TimeSpan time) => Funding * (1 + _fundings.Skip(1).Count(funded => funded < time));

    public bool WasFundedSince(TimeSpan time) => _fundings.Skip(1).Any(funded => funded >= time);

    /// <summary>Pays in the same amount of each asset, and makes that final.</summary>
    public void Fund(TimeSpan now)
    {
        var size = chain.IsBitcoin ? CoinSize : Funding;
        foreach (var asset in chain.Assets.SelectMany(asset => Enumerable.Repeat(asset, Funding / size)))
            asset.PayIn(Address, size, Payer.Owner);
        chain.Ledger.Mine(SimulatedChain.Finality + 2);
        _fundings.Add(now);
    }
}
