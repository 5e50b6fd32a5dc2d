using System.Collections.Frozen;
using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>
/// The calls that go on to the node. Each is written anew from its method and parameters, so no header of the caller's does.
/// </summary>
internal static class NodeMethods
{
    // A list of what is allowed: nodes also have methods that unlock accounts, rewind the chain or add peers.
    private static readonly FrozenSet<string> Reading = FrozenSet.Create(
        StringComparer.Ordinal,
        "eth_blobBaseFee",
        "eth_blockNumber",
        "eth_call",
        "eth_coinbase",
        "eth_createAccessList",
        "eth_estimateGas",
        "eth_feeHistory",
        "eth_gasPrice",
        "eth_getBalance",
        "eth_getBlockByHash",
        "eth_getBlockByNumber",
        "eth_getBlockReceipts",
        "eth_getBlockTransactionCountByHash",
        "eth_getBlockTransactionCountByNumber",
        "eth_getCode",
        "eth_getFilterChanges",
        "eth_getFilterLogs",
        "eth_getLogs",
        "eth_getProof",
        "eth_getStorageAt",
        "eth_getTransactionByBlockHashAndIndex",
        "eth_getTransactionByBlockNumberAndIndex",
        "eth_getTransactionByHash",
        "eth_getTransactionCount",
        "eth_getTransactionReceipt",
        "eth_maxPriorityFeePerGas",
        "eth_newBlockFilter",
        "eth_newFilter",
        "eth_newPendingTransactionFilter",
        "eth_simulateV1",
        "eth_syncing",
        "eth_uninstallFilter",
        "hardhat_metadata",
        "net_listening"
    );

    public static bool IsReading(string method) => Reading.Contains(method);

    public static async Task<RpcResult<JsonNode?>> ForwardAsync(AgentChain chain, RpcCall call)
    {
        // A call to the node may outlive the request whose bytes these are.
        var parameters = call.Count == 0 ? [] : JsonArray.Create(call.Parameters.Clone())!;
        if (!(await chain.AskAsync(call.Method, parameters, call.Aborted)).Is(out var result, out var error))
            return error;
        return RpcResult.Json(
            result.ValueKind switch
            {
                JsonValueKind.Object => JsonObject.Create(result),
                JsonValueKind.Array => JsonArray.Create(result),
                _ => JsonValue.Create(result),
            }
        );
    }

    /// <summary>
    /// After a lost answer the node gets the transaction again, and may call its nonce used. A client that believed that would sign the
    /// payment anew.
    /// </summary>
    public static async Task<RpcResult<JsonNode?>> SendRawAsync(AgentChain chain, RpcCall call)
    {
        if (call[0].ValueKind != JsonValueKind.String || !Hex.TryDecode(call[0].GetString()!.ToLowerInvariant(), out var raw))
            return RpcError.BadParameters("eth_sendRawTransaction takes a signed transaction in hex");

        var answer = await ForwardAsync(chain, call);
        return
            !answer.Is(out _, out _)
            && EthereumTransaction.DecodeSigned(raw).Is(out var signed, out _)
            && await chain.ShowsAsync(signed.Hash)
            ? RpcResult.Bytes(signed.Hash.AsSpan())
            : answer;
    }
}
