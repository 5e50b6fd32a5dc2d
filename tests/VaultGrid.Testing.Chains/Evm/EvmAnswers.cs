using static VaultGrid.Testing.Chains.EvmWords;

namespace VaultGrid.Testing.Chains;

/// <summary>Blocks, transactions, receipts and traces in JSON, with the members that the client reads.</summary>
internal static class EvmAnswers
{
    public static JsonObject Block(EvmBlock block, bool isWhole)
    {
        var json = block.HeaderJson();
        json["transactions"] = isWhole
            ? block.Receipts.ToJsonArray(receipt => Transaction(receipt.Transaction))
            : block.Receipts.ToJsonArray(receipt => receipt.Transaction.Hash.ToString());
        return json;
    }

    public static JsonObject Transaction(EvmTransaction transaction) =>
        new()
        {
            ["hash"] = transaction.Hash.ToString(),
            ["from"] = transaction.From.ToHex(),
            ["nonce"] = Quantity(transaction.Nonce),
            ["to"] = transaction.Message.To.ToHex(),
            ["value"] = Quantity(transaction.Message.Value),
            ["input"] = Hex.Encode(transaction.Message.Data),
        };

    public static JsonObject Receipt(EvmBlock block, EvmReceipt receipt, int factor = 1)
    {
        var firstLog = block.Receipts.TakeWhile(earlier => earlier != receipt).Sum(earlier => earlier.Moves.Count(move => move.IsToken));
        return new(Place())
        {
            ["status"] = Quantity(receipt.Succeeded ? 1 : 0),
            ["gasUsed"] = Quantity(receipt.GasUsed),
            ["effectiveGasPrice"] = Quantity(receipt.GasPrice * factor),
            ["logs"] = receipt.Moves.Where(move => move.IsToken).Index().ToJsonArray(log => Log(log.Item, firstLog + log.Index)),
        };

        JsonObject Log(EvmMove move, int index) =>
            new(Place())
            {
                ["address"] = EvmToken.Address.ToHex(),
                ["topics"] = new JsonArray(EvmToken.TransferTopic, Hex.Encode(Word(move.From)), Hex.Encode(Word(move.To))),
                ["data"] = Hex.Encode(Word(move.Amount * factor)),
                ["logIndex"] = Quantity(index),
            };

        KeyValuePair<string, JsonNode?>[] Place() =>
            [
                new("transactionHash", receipt.Transaction.Hash.ToString()),
                new("blockHash", block.Hash.ToString()),
                new("blockNumber", Quantity(block.Number)),
            ];
    }

    public static JsonObject Trace(EvmReceipt receipt) =>
        new() { ["txHash"] = receipt.Transaction.Hash.ToString(), ["result"] = TopFrame(receipt) };

    public static JsonObject TopFrame(EvmReceipt receipt)
    {
        var message = receipt.Transaction.Message;
        var top = Frame(new(message.From, message.To, message.Value));
        if (receipt.Succeeded)
            top["calls"] = receipt.Moves.Skip(1).ToJsonArray(Frame);
        else
            top["error"] = "execution reverted";
        return top;
    }

    private static JsonObject Frame(EvmMove move) =>
        new()
        {
            ["type"] = "CALL",
            ["from"] = move.From.ToHex(),
            ["to"] = move.To.ToHex(),
            ["value"] = Quantity(move.Amount),
        };
}
