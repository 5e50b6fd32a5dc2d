using System.Globalization;
using System.Text.Json;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>Numbers as Ethereum's JSON-RPC writes them: hex without leading zeros.</summary>
internal static class HexQuantity
{
    public static string Of(UInt256 number) => "0x" + Hex.Encode(number.ToMinimalBigEndian())[2..].TrimStart('0').PadLeft(1, '0');

    /// <summary>A count in a node's answer; null if it is none, or has over 63 bits.</summary>
    public static ulong? ValueOf(JsonElement json) =>
        json.ValueKind == JsonValueKind.String
        && json.GetString() is ['0', 'x', .. var digits]
        && long.TryParse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var value)
        && value >= 0
            ? (ulong)value
            : null;
}
