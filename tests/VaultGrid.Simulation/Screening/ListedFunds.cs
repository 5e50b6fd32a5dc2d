using System.Numerics;

namespace VaultGrid.Simulation;

/// <summary>What a listed sender has paid. The screener clears all else, so by the chain alone just this much must stay.</summary>
internal sealed class ListedFunds(Desk desk)
{
    private const int Payer = 3;

    private readonly Dictionary<string, string> _addresses = [];

    public string Sender => desk.Chain.Ledger.PayerAddress(Payer);

    public void Pay(string address, int coins)
    {
        _addresses[desk.Chain.Ledger.Pay(address, desk.Chain.Units(coins), Payer)] = address;
        desk.World.Trace.Tell($"a listed sender pays {coins} to {address}");
    }

    /// <summary>The quorum lets what a transaction has paid go.</summary>
    public void Release(string hash) => _addresses.Remove(hash);

    public void Check()
    {
        foreach (var address in _addresses.Values.Distinct())
        {
            var listed = desk.Chain.PaidTo(address).Where(transfer => _addresses.ContainsKey(transfer.Hash));
            var gone = listed.Aggregate(BigInteger.Zero, (sum, one) => sum + one.Amount) - desk.Chain.Ledger.BalanceOf(address);
            if (gone > 0)
                desk.World.Break(Promise.HeldFundsStay, $"{gone} units more have left {address} than were cleared there");
        }
    }
}
