using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

public sealed partial class EvmFamily
{
    internal override string ChainHint => "eip155: and its id";

    internal override string AddressHint => "an Ethereum address";

    internal override ImmutableArray<string> AssetExamples =>
        ["eip155:1/coin ETH 18", "eip155:1/0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48 USDC 6"];

    internal override ImmutableArray<string> UsualChains => ["eip155:1"];

    internal override bool HasContracts => true;

    internal override bool HasSignIns => true;

    internal override ImmutableArray<SigningAlgorithm> AlgorithmsWith(EffectKind kind) =>
        kind switch
        {
            EffectKind.Message => [SigningAlgorithm.EthereumMessage],
            EffectKind.Call => [SigningAlgorithm.EthereumTransaction, SigningAlgorithm.EthereumTypedData, SigningAlgorithm.EthereumMessage],
            EffectKind.Staking or EffectKind.Lending or EffectKind.Proxy => [],
            EffectKind.Deployment => [SigningAlgorithm.EthereumTransaction],
            _ => [SigningAlgorithm.EthereumTransaction, SigningAlgorithm.EthereumTypedData],
        };

    internal override DefaultFeeCeiling DefaultFeeCeilingOf(string chain, string? declared)
    {
        // What is bound to no chain can be sent to the dearest.
        var coin = RuleNames.IsEveryChain(chain) ? "ETH" : WellKnownCoin(chain) ?? declared;
        var amount = coin?.ToUpperInvariant() switch
        {
            // 200 gwei for each of 500,000 gas.
            "ETH" or "BNB" => "0.1",
            "POL" => "10",
            _ => "1",
        };
        return new(chain, amount, declared ?? coin ?? CoinOf(chain));
    }

    // Stored policies may have a token on any chain id, also one that IsChain refuses.
    internal override bool IsToken(string chain, string contract) => NumberOf(chain) is not null && SpellingOf(contract) == contract;

    internal override string? SpellingOf(string address) =>
        IsAddress(address) && EthereumAddress.Parse(address).Is(out var account, out _) ? account.ToString() : null;

    internal override string KeyOf(string address) =>
        address.StartsWith(HexPrefix, StringComparison.OrdinalIgnoreCase) ? address.ToLowerInvariant() : address;

    internal override bool IsAddressOn(string address, string chain) => IsAddress(address);

    internal override int PrefixLengthOf(string address) => HexPrefix.Length;

    internal override UInt256? WordOf(string address) =>
        IsAddress(address) ? UInt256.FromBigEndian(EthereumAddress.Parse(address).Value.AsSpan()) : default(UInt256?);

    // Among the addresses and sites of a policy.
    private static bool IsAddress(string address) => address.StartsWith(HexPrefix, StringComparison.Ordinal) && !RuleSite.Is(address);
}
