using System.Globalization;
using System.Numerics;
using VaultGrid.Testing.Chains;

namespace VaultGrid.Simulation;

/// <summary>A chain's coin, or with a contract its token. Amounts are in whole units.</summary>
internal sealed record Asset(SimulatedChain Chain, string Symbol, int Decimals, string? Contract = null)
{
    private readonly decimal _unit = (decimal)BigInteger.Pow(10, Decimals);

    public static decimal Parse(string amount) => decimal.Parse(amount, CultureInfo.InvariantCulture);

    public BigInteger Units(decimal amount) => new(amount * _unit);

    public decimal BalanceOf(string address) =>
        (decimal)(Contract is null ? Chain.Ledger.BalanceOf(address) : ((MemoryEvm)Chain.Ledger).TokenBalanceOf(address)) / _unit;

    public IEnumerable<Transfer> PaidTo(string address) => Chain.PaidTo(address).Where(transfer => transfer.Token == Contract);

    public decimal Sum(IEnumerable<Transfer> transfers) => transfers.Sum(transfer => (decimal)transfer.Amount) / _unit;

    /// <summary>Has a stranger pay, and answers the transaction's hash.</summary>
    public string PayIn(string address, decimal amount, Payer payer) =>
        Contract is null
            ? Chain.Ledger.Pay(address, Units(amount), (int)payer)
            : ((MemoryEvm)Chain.Ledger).PayToken(address, Units(amount), (int)payer);
}

/// <summary>The strangers who have money.</summary>
internal enum Payer
{
    Customer,
    Owner,

    /// <summary>The screener takes its time with this sender, so a reviewer can decide first.</summary>
    Doubtful,
    Sanctioned,
}
