using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Keys;

/// <summary>
/// A derived account. Its addresses are computed here from the public key; null stands for those from which the key can't spend.
/// </summary>
/// <param name="Path">Its path.</param>
/// <param name="Key">Its public key.</param>
/// <param name="Ethereum">Its address on Ethereum.</param>
/// <param name="BitcoinSegwit">Its P2WPKH address.</param>
/// <param name="BitcoinTaproot">Its P2TR address.</param>
internal sealed record Account(DerivationPath Path, PublicKey Key, string? Ethereum, string? BitcoinSegwit, string? BitcoinTaproot)
{
    /// <summary>What a grid sends along with every public key, to be compared.</summary>
    public static string EthereumOf(PublicKey key) => EthereumAddress.Of(key).ToString();

    public JsonObject Json() =>
        new()
        {
            ["path"] = Path.ToString(),
            ["publicKey"] = Hex.Encode(Key.Compressed),
            ["ethereum"] = Ethereum,
            ["bitcoinSegwit"] = BitcoinSegwit,
            ["bitcoinTaproot"] = BitcoinTaproot,
        };
}
