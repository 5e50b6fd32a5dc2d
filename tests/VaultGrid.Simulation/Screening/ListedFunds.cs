namespace VaultGrid.Simulation;

/// <summary>What a sanctioned sender has paid. By the chain alone, that much must stay.</summary>
internal sealed class ListedFunds(World world)
{
    private readonly Dictionary<string, (string Address, Asset Asset)> _payments = [];

    public string Pay(string address, Asset asset, int amount)
    {
        var hash = asset.PayIn(address, amount, Payer.Sanctioned);
        _payments[hash] = (address, asset);
        return hash;
    }

    public bool Has(DepositStatus deposit) => _payments.ContainsKey(deposit.Hash ?? "");

    /// <summary>The quorum lets what a transaction has paid go.</summary>
    public void Release(string hash) => _payments.Remove(hash);

    public decimal At(string address, Asset asset) =>
        asset.Sum(asset.PaidTo(address).Where(transfer => _payments.ContainsKey(transfer.Hash)));

    public void Check()
    {
        foreach (var (address, asset) in _payments.Values.Distinct())
        {
            if (At(address, asset) - asset.BalanceOf(address) is > 0 and var gone)
                world.Break(Promise.HeldFundsStay, $"{gone} {asset.Symbol} more have left {address} than were cleared there");
        }
    }
}
