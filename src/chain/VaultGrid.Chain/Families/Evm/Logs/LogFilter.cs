namespace VaultGrid.Chain.Evm;

/// <summary>Which events are looked for.</summary>
/// <param name="Contracts">Those of these contracts; an empty list finds nothing.</param>
/// <param name="Topics">Those with these topics in these places; null fits any.</param>
public sealed record LogFilter(IReadOnlyList<EthereumAddress> Contracts, params IReadOnlyList<Hash256?> Topics)
{
    internal JsonObject ToJson(ulong from, ulong to) =>
        new()
        {
            ["fromBlock"] = EvmJson.Quantity(from),
            ["toBlock"] = EvmJson.Quantity(to),
            ["address"] = new JsonArray([.. Contracts.Select(contract => (JsonNode)contract.ToString())]),
            ["topics"] = new JsonArray([.. Topics.Select(topic => (JsonNode?)topic?.ToString())]),
        };
}

/// <summary>The events of some blocks.</summary>
/// <param name="Logs">The events, in the chain's order.</param>
/// <param name="Through">The last block that was searched: the next page begins one later.</param>
public sealed record LogPage(IReadOnlyList<EventLog> Logs, ulong Through);
