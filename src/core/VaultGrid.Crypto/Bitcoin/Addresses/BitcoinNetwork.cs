namespace VaultGrid.Crypto.Bitcoin;

/// <summary>A Bitcoin network, as its addresses tell it.</summary>
public enum BitcoinNetwork
{
    /// <summary>Prefix <c>bc</c>.</summary>
    Mainnet,

    /// <summary>Prefix <c>tb</c>: testnet and signet.</summary>
    Testnet,

    /// <summary>Prefix <c>bcrt</c>.</summary>
    Regtest,
}

/// <summary>The names of <see cref="BitcoinNetwork"/>.</summary>
public static class BitcoinNetworks
{
    /// <summary>The name in answers: <c>mainnet</c>, <c>testnet</c>, <c>regtest</c>.</summary>
    public static string Name(this BitcoinNetwork network) =>
        network switch
        {
            BitcoinNetwork.Mainnet => "mainnet",
            BitcoinNetwork.Testnet => "testnet",
            BitcoinNetwork.Regtest => "regtest",
            _ => throw new ArgumentOutOfRangeException(nameof(network), network, "Not a Bitcoin network."),
        };
}
