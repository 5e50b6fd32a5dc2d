namespace VaultGrid.Chain.Evm;

/// <summary>A node's own answer to a call: a result or an error.</summary>
/// <param name="Result">The result; undefined where there is an error.</param>
/// <param name="Error">The error; null where there is a result.</param>
public sealed record NodeAnswer(JsonElement Result, NodeError? Error)
{
    internal static async Task<NodeAnswer> AskAsync(RpcNode node, string method, JsonArray parameters)
    {
        try
        {
            return new(await node.CallAsync(method, [.. parameters.Select(parameter => parameter?.DeepClone())]), null);
        }
        catch (NodeException failure) when (failure is { Code: RefusalCode.ChainRefused, Error: { } error })
        {
            // Only bytes are passed on: any other data might repeat the node's API key. Nethermind writes "Reverted 0x…".
            var data = Hex.TryDecode(error.Data?.Split(' ')[^1].ToLowerInvariant(), out var bytes) ? Hex.Encode(bytes) : null;
            return new(default, new NodeError(error.Code, error.Message, data));
        }
    }
}

/// <summary>A node's JSON-RPC error.</summary>
/// <param name="Code">Its code; 0 where it has none.</param>
/// <param name="Message">Its words, without anything of the node's address or credentials.</param>
/// <param name="Data">What a contract reverted with, in hex; null where there is nothing.</param>
public sealed record NodeError(long Code, string Message, string? Data);
