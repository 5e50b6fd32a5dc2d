using System.Text.Json.Nodes;

namespace VaultGrid.Operations.Tests.Providers;

/// <summary>Makes anvil's answers look like those of each profile's nodes, as their sources describe them.</summary>
/// <param name="profile">The profile's name.</param>
/// <param name="customer">A watched address, which the answers name wherever that chain doesn't pay it.</param>
internal sealed class Dialect(string profile, string customer)
{
    private static readonly string Nobody = System(0),
        Bootloader = System(0x8001);

    public void Speak(string method, JsonNode? result)
    {
        switch (method, result)
        {
            case ("eth_getBlockByNumber", JsonObject block):
                Block(block);
                break;
            case ("eth_getBlockReceipts", JsonArray { Count: > 0 } receipts) when profile is "polygon" or "op-stack":
                receipts.Add(SystemReceipt((string)receipts[0]!["blockHash"]!));
                break;
            case ("debug_traceBlockByHash", JsonArray traces):
                foreach (var trace in traces.Cast<JsonObject>())
                    Trace(trace["result"]!.AsObject(), trace);
                break;
            case ("debug_traceTransaction", JsonObject top):
                Trace(top, item: null);
                break;
        }
    }

    private static string System(int number) => $"0x{number:x40}";

    private static JsonObject Frame(string type, string from, string to, string value, params IEnumerable<JsonNode> calls) =>
        new()
        {
            ["type"] = type,
            ["from"] = from,
            ["to"] = to,
            ["value"] = value,
            ["error"] = null,
            ["calls"] = new JsonArray([.. calls]),
        };

    // It has the block's hash as its own, and uses no gas.
    private static JsonObject SystemReceipt(string block) =>
        new()
        {
            ["transactionHash"] = block,
            ["blockHash"] = block,
            ["status"] = "0x1",
            ["gasUsed"] = "0x0",
            ["logs"] = new JsonArray(),
        };

    private static JsonObject Bootloaded(JsonNode call)
    {
        var calls = (call["calls"]?.AsArray() ?? []).Select(inner => Bootloaded(inner!));
        var frame = Frame("call", (string)call["from"]!, (string)call["to"]!, (string?)call["value"] ?? "0x0", calls);
        frame["revertReason"] = call["error"] is null ? null : "Unknown revert reason";
        return frame;
    }

    private void Block(JsonObject block)
    {
        if (profile == "gnosis")
            block["withdrawals"] = JsonNode.Parse($$"""[{"index":"{{block["number"]}}","address":"{{customer}}","amount":"0x77359400"}]""");
        if (profile is "bnb" or "polygon" or "arbitrum" or "avalanche" or "zksync")
            block["miner"] = customer;
        if (profile == "avalanche")
            block["gasUsed"] = "0x7a1200";
        if (profile is "polygon" or "op-stack" && block["transactions"] is JsonArray and [JsonObject, ..] transactions)
            transactions.Add(
                new JsonObject
                {
                    ["hash"] = (string?)block["hash"],
                    ["type"] = "0x7f",
                    ["from"] = Nobody,
                    ["to"] = Nobody,
                }
            );
    }

    private void Trace(JsonObject top, JsonObject? item)
    {
        if (profile == "arbitrum")
            top["afterEVMTransfers"] = JsonNode.Parse($$"""[{"purpose":"gasRefund","from":null,"to":"{{top["from"]}}","value":"0x1"}]""");
        if (profile != "zksync")
            return;
        var sender = (string)top["from"]!;
        var account = Frame("call", Bootloader, sender, "0x0", Frame("call", sender, Bootloader, "0xde0b6b3a7640000"), Bootloaded(top));
        (top["from"], top["to"], top["calls"]) = (Nobody, Bootloader, new JsonArray(account));
        item?.Remove("txHash");
    }
}
