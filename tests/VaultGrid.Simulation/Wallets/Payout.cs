using System.Numerics;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Simulation;

/// <summary>What a transaction pays to one address. Its places are the nonce or the coins by which it excludes others.</summary>
internal sealed record Payout(string To, string? Token, BigInteger Units)
{
    public static (IEnumerable<Payout> Payouts, string[] Places) OfEvm(string hex)
    {
        var transaction = EthereumTransaction.DecodeSigned(Convert.FromHexString(hex[2..])).Value.Transaction;
        var data = transaction.Data.Span;
        var payout = data.IsEmpty
            ? new Payout($"{transaction.To}", null, BigInteger.Parse($"{transaction.Value}", provider: null))
            : new Payout($"{new EthereumAddress(data[16..36])}", $"{transaction.To}", new(data[36..], isUnsigned: true, isBigEndian: true));
        return ([payout], [$"nonce {transaction.Nonce}"]);
    }

    public static (IEnumerable<Payout> Payouts, string[] Places) OfBitcoin(string hex)
    {
        var transaction = BitcoinTransaction.Parse(Convert.FromHexString(hex)).Value;
        var payouts =
            from output in transaction.Outputs
            select new Payout($"{BitcoinAddress.Of(LockingScript.Of(output.Script), BitcoinNetwork.Regtest)}", null, output.Amount);
        return (payouts, [.. transaction.Inputs.Select(input => input.Spends.ToString())]);
    }
}
