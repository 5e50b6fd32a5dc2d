namespace VaultGrid.Chain.Evm;

/// <summary>A transaction as its block lists it, whether it succeeded or not.</summary>
/// <param name="Hash">Its hash.</param>
/// <param name="From">Its sender.</param>
/// <param name="Nonce">Its nonce; null for a rollup's system transaction that has none.</param>
/// <param name="To">Its recipient; null for a deployment.</param>
/// <param name="Value">The wei that it carries.</param>
/// <param name="Data">Its call data: <c>0x</c> and hex digits in lower case.</param>
public sealed record MinedTransaction(Hash256 Hash, EthereumAddress From, UInt256? Nonce, EthereumAddress? To, UInt256 Value, string Data)
{
    internal static MinedTransaction Of(JsonElement json) =>
        new(
            json.Hash("hash"),
            json.Address("from"),
            json.Member("nonce")?.Number(),
            json.Member("to")?.Address(),
            json.Member("value")?.Number() ?? UInt256.Zero,
            $"0x{Convert.ToHexStringLower(json.Member("input")?.Bytes() ?? [])}"
        );
}
