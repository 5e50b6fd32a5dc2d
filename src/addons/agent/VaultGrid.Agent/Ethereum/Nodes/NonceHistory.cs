using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>A transaction in a block, and its <see cref="TransactionCall.Intent"/>.</summary>
internal sealed record MinedTransaction(Hash256 Hash, Hash256 Intent);

/// <summary>Asks the node which transaction has used a nonce. No standard method tells that.</summary>
internal sealed class NonceHistory(AgentChain chain, EthereumAddress address, ulong nonce)
{
    private static readonly string[] OfIntent = ["from", "to", "value", "input", "maxFeePerBlobGas", "blobVersionedHashes"];
    private static readonly string[] OfAuthorization = ["chainId", "address", "nonce", "yParity", "r", "s"];

    /// <summary>The transaction with this hash, if it is the one.</summary>
    public async Task<MinedTransaction?> ConfirmAsync(Hash256? guess) =>
        guess is { } hash ? IfItIsTheOne(await AskAsync("eth_getTransactionByHash", hash.ToString())) : null;

    /// <summary>Searches the blocks whose state the node still has. Null if it is in none of them.</summary>
    public async Task<MinedTransaction?> SearchAsync()
    {
        if (HexQuantity.ValueOf(await AskAsync("eth_blockNumber")) is not { } used)
            return null;

        // Back in growing steps, since most nodes keep only recent states. Then the last step is halved.
        ulong step = 1;
        while (step < used && await IsUsedAtAsync(used - step))
            (used, step) = (used - step, step * 2);
        var unused = step < used ? used - step : 0;
        while (used - unused > 1)
        {
            var middle = unused + ((used - unused) / 2);
            (unused, used) = await IsUsedAtAsync(middle) ? (unused, middle) : (middle, used);
        }

        var transactions = Member(await AskAsync("eth_getBlockByNumber", HexQuantity.Of(used), true), "transactions");
        return transactions.ValueKind == JsonValueKind.Array
            ? transactions.EnumerateArray().Select(IfItIsTheOne).FirstOrDefault(found => found is not null)
            : null;
    }

    private async Task<bool> IsUsedAtAsync(ulong block) =>
        HexQuantity.ValueOf(await AskAsync("eth_getTransactionCount", address.ToString(), HexQuantity.Of(block))) > nonce;

    private MinedTransaction? IfItIsTheOne(JsonElement transaction)
    {
        var isTheOne =
            Member(transaction, "from").ToString().Equals(address.ToString(), StringComparison.OrdinalIgnoreCase)
            && HexQuantity.ValueOf(Member(transaction, "nonce")) == nonce
            && HexQuantity.ValueOf(Member(transaction, "blockNumber")) is not null;
        if (!isTheOne || !Hash256.TryParse(Member(transaction, "hash").ToString(), out var hash))
            return null;

        var members = Pick(transaction, OfIntent);
        if (Member(transaction, "authorizationList") is { ValueKind: JsonValueKind.Array } authorizations)
            members["authorizationList"] = new JsonArray([.. authorizations.EnumerateArray().Select(one => Pick(one, OfAuthorization))]);
        return TransactionCall.Of(JsonElement.Parse(members.ToJsonString()), chain.Id).Is(out var call, out _)
            ? new MinedTransaction(hash, call.Intent)
            : null;
    }

    // Undefined where the node gives no result.
    private async Task<JsonElement> AskAsync(string method, params JsonNode[] parameters) =>
        (await chain.AskAsync(method, new JsonArray(parameters), CancellationToken.None)).Is(out var result, out _) ? result : default;

    private static JsonObject Pick(JsonElement json, string[] names) =>
        new(
            names
                .Where(name => Member(json, name).ValueKind is JsonValueKind.String or JsonValueKind.Array or JsonValueKind.Null)
                .Select(name => KeyValuePair.Create(name, JsonNode.Parse(Member(json, name).GetRawText())))
        );

    private static JsonElement Member(JsonElement json, string name) =>
        json.ValueKind == JsonValueKind.Object && json.TryGetProperty(name, out var member) ? member : default;
}
