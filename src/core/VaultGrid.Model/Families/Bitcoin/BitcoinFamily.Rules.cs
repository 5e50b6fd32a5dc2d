using System.Collections.Immutable;
using VaultGrid.Crypto.Bitcoin;
using VaultGrid.Model.Effects;
using VaultGrid.Model.Rules;

namespace VaultGrid.Model;

public sealed partial class BitcoinFamily
{
    private const string RegtestPrefix = "bcrt1";

    internal override string ChainHint => $"{Mainnet}, {Testnet} or {Regtest}";

    internal override ImmutableArray<string> AssetExamples => [$"{Mainnet}/coin BTC 8"];

    internal override ImmutableArray<string> UsualChains => [Mainnet, Testnet];

    internal override ImmutableArray<SigningAlgorithm> AlgorithmsWith(EffectKind kind) =>
        kind switch
        {
            EffectKind.Message => [SigningAlgorithm.BitcoinMessage, SigningAlgorithm.BitcoinMessageLegacy],
            EffectKind.Transfer or EffectKind.Call => [SigningAlgorithm.BitcoinTransaction],
            _ => [],
        };

    // 500 satoshi for each of 1,000 virtual bytes.
    internal override DefaultFeeCeiling DefaultFeeCeilingOf(string chain, string? declared) =>
        new(chain, "0.005", declared ?? CoinOf(chain));

    // Paths and signatures don't tell the test networks apart, so neither do rules.
    internal override string ChainKeyOf(string chain) => chain == Regtest ? Testnet : chain;

    internal override string? SpellingOf(string address) => BitcoinAddress.Parse(address).Is(out var read, out _) ? read.ToString() : null;

    // An address of regtest is the testnet address with the same script.
    internal override string MatchKeyOf(string address) =>
        address.StartsWith(RegtestPrefix, StringComparison.Ordinal) && BitcoinAddress.Parse(address).Is(out var regtest, out _)
            ? BitcoinAddress.Of(regtest.Script, BitcoinNetwork.Testnet)!.ToString()
            : address;

    internal override IEnumerable<string> SpellingsOf(string address) =>
        BitcoinAddress.Parse(address).Is(out var read, out _) && read.Network == BitcoinNetwork.Testnet
            ? [address, BitcoinAddress.Of(read.Script, BitcoinNetwork.Regtest)!.ToString()]
            : [address];

    internal override bool IsAddressOn(string address, string chain) =>
        BitcoinAddress.Parse(address).Is(out var read, out _) && (read.Network == BitcoinNetwork.Mainnet) == (chain == Mainnet);

    // In Bech32 the network, the separator and the witness version.
    internal override int PrefixLengthOf(string address) => address.IndexOf('1', StringComparison.Ordinal) + 2;
}
