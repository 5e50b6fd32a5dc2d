using System.Globalization;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Rules;

/// <summary>The highest fee on one chain for a permit with a limit, and with neither <c>fee</c> nor <c>by</c>.</summary>
/// <param name="Chain">The chain, as <see cref="Effects.Effect.Chain"/> has it.</param>
/// <param name="Amount">The ceiling in whole coins, such as <c>0.1</c>.</param>
/// <param name="Coin">The name of the chain's coin.</param>
public sealed record DefaultFeeCeiling(string Chain, string Amount, string Coin)
{
    /// <summary>The ceiling in the coin's smallest unit.</summary>
    internal UInt256 Most => WrittenAmount.Read(Amount, RuleNames.DecimalsOfCoin(Chain), Coin).Value;

    /// <summary>The ceiling of a chain. Every enclave must decide alike, so it depends on no price and no setting.</summary>
    /// <param name="chain">The chain.</param>
    /// <param name="declared">The policy's symbol for its coin; null where the policy has none.</param>
    internal static DefaultFeeCeiling Of(string chain, string? declared)
    {
        // 500 satoshi for each of 1,000 virtual bytes.
        if (!RuleNames.IsEvm(chain))
            return new(chain, "0.005", declared ?? "BTC");

        // What is bound to no chain can be sent to the dearest.
        var coin = RuleNames.IsEveryChain(chain) ? "ETH" : RuleNames.WellKnownCoin(chain) ?? declared;
        var amount = coin?.ToUpperInvariant() switch
        {
            // 200 gwei for each of 500,000 gas.
            "ETH" or "BNB" => "0.1",
            "POL" => "10",
            _ => "1",
        };
        return new(chain, amount, declared ?? coin ?? EthereumChain.CoinOf(null));
    }

    /// <summary>Such as <c>0.1 ETH on eip155:1</c>.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Amount} {Coin} on {Chain}");
}
