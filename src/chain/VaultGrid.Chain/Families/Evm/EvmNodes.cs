using VaultGrid.Model;

namespace VaultGrid.Chain.Evm;

/// <summary>The nodes of EVM chains.</summary>
internal sealed class EvmNodes : NodeFamily
{
    public override ChainFamily Family => EvmFamily.Instance;

    public override string NamingSetting => nameof(ChainSettings.ChainId);

    public override string DefaultCoin => "ETH";

    public override string BasicMethod => "eth_chainId";

    // The words of EIP-1474. Nodes also say them of an answer or a call that is too large, and BNB Smart Chain's of a range of logs.
    public override bool LimitsCalls(string method, RpcError error) =>
        method != "eth_getLogs"
        && error.Says("limit exceeded")
        && !error.Says("size", "response", "range", "gas", "revert", "depth", "stack", "memory", "fee", "pool");

    public override bool IsNamedBy(ChainSettings settings) => settings.ChainId is not null;

    public override string ChainOf(ChainSettings settings) => $"{Family.Namespace}:{settings.ChainId}";

    public override IEnumerable<string> Faults(ChainSettings settings)
    {
        if (settings.ChainId is 0 or > EthereumChain.MaxNumber)
            yield return $"ChainId is 1 to {EthereumChain.MaxNumber}";
        if (settings.Profile is not null && EvmProfile.Of(settings) is null)
            yield return $"Profile is one of {EvmProfile.Names}";
        if (settings.BalanceAddresses is < 0 or > 100_000)
            yield return "BalanceAddresses is 0 to 100000";
        if (settings.LogRange < 1)
            yield return "LogRange is at least 1";
        if (settings.DataFeeOracle is not null && WrittenAddress.ReadEthereum(settings.DataFeeOracle).Refusal is { } oracle)
            yield return $"DataFeeOracle: {oracle.Detail}";
    }
}
