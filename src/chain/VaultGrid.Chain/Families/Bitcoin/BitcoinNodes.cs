using VaultGrid.Model;

namespace VaultGrid.Chain.Bitcoin;

/// <summary>Bitcoin Core, and the nodes that answer as it does.</summary>
internal sealed class BitcoinNodes : NodeFamily
{
    public override ChainFamily Family => BitcoinFamily.Instance;

    public override string NamingSetting => nameof(ChainSettings.Network);

    public override string DefaultCoin => "BTC";

    public override string BasicMethod => "getblockchaininfo";

    // Bitcoin Core queues 16 calls by default, and answers more with HTTP 503.
    public override int MaxConnections => 12;

    public override bool IsNamedBy(ChainSettings settings) => settings.Network is not null;

    public override string ChainOf(ChainSettings settings) => $"{Family.Namespace}:{settings.Network!.Value.Name()}";

    public override IEnumerable<string> Faults(ChainSettings settings)
    {
        if (settings.Network is { } network && !Enum.IsDefined(network))
            yield return "Network is Mainnet, Testnet or Regtest";
        if (settings.FallbackFeeRate <= 0 || settings.FallbackFeeRate > settings.MaxFeeRate)
            yield return "FallbackFeeRate is above 0 and at most MaxFeeRate";
        if (settings.MinFeeRate < 0)
            yield return "MinFeeRate is at least 0";
        if (settings.FeeRoom is < 0 or > 10_000)
            yield return "FeeRoom is 0 to 10000";
        if (settings.Addresses is < 1 or > 100_000)
            yield return "Addresses is 1 to 100000";
    }

    public override bool IsBusy(RpcError error) => error.Code == CoreErrors.WarmingUp;
}
