using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>Numbers as Ethereum's JSON-RPC writes them: hex without leading zeros.</summary>
internal static class HexQuantity
{
    public static string Of(UInt256 number) => "0x" + Hex.Encode(number.ToMinimalBigEndian())[2..].TrimStart('0').PadLeft(1, '0');
}
