using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Chain.Evm;
using VaultGrid.Client.Json;
using VaultGrid.Model.Json;

namespace VaultGrid.Agent.Ethereum;

/// <summary>An error of JSON-RPC 2.0, with the codes of EIP-1474 and EIP-1193.</summary>
internal sealed record RpcError(long Code, string Message, JsonNode? Data = null)
{
    public const int ParseError = -32700,
        InvalidRequest = -32600,
        MethodNotFound = -32601,
        InvalidParams = -32602,
        InternalError = -32603,
        InvalidInput = -32000,
        ResourceUnavailable = -32002,
        TransactionRejected = -32003,
        LimitExceeded = -32005,
        Unauthorized = 4100,
        ChainDisconnected = 4901;

    /// <summary>The request that the call waits for, if that is why it failed.</summary>
    public SignResult.AwaitingApproval? Request { get; private init; }

    /// <summary>True if the same call may succeed later.</summary>
    public bool IsPassing => Code is ResourceUnavailable or LimitExceeded;

    public static RpcError BadParameters(string message) => new(InvalidParams, message);

    // ethers knows geth's words, and then does without the method.
    public static RpcError NoMethod(string method) =>
        new(
            MethodNotFound,
            $"the method {(method.All(char.IsAscii) ? method[..Math.Min(method.Length, 64)] : "?")} does not exist/is not available"
        );

    public static RpcError Of(NodeError error) => new(error.Code == 0 ? InvalidInput : error.Code, error.Message, error.Data);

    public static RpcError Of(Refusal refusal)
    {
        // Libraries tell a lack of funds by these words.
        var message = refusal.Code == RefusalCode.ChainFunds ? $"insufficient funds: {refusal.Detail}" : refusal.Detail;
        var data = new JsonObject { ["code"] = refusal.Code.Name() };
        if (refusal.Reason is { } reason)
            data["reason"] = JsonSerializer.SerializeToNode(reason, VaultGridJson.Answers.RefusalReason);
        return new(CodeOf(refusal.Code), message, data);
    }

    public static RpcError Of(SignResult.AwaitingApproval request)
    {
        var state = request.Reason is { Code: RefusalCode.PolicyWaiting } delay
            ? $"is approved and waits ({delay.Detail}): repeat this call then"
            : "waits for approval: repeat this call once it is approved";
        var data = new JsonObject
        {
            ["request"] = request.Id,
            ["approvals"] = request.Approvals,
            ["expires"] = UtcTime.Format(request.Expires),
        };
        return new(Unauthorized, $"request {request.Id} {state}", data) { Request = request };
    }

    private static int CodeOf(RefusalCode code) =>
        code switch
        {
            RefusalCode.InputMalformed or RefusalCode.InputTooLarge or RefusalCode.InputUnsupported or RefusalCode.TransactionMalformed =>
                InvalidParams,
            RefusalCode.KeyUnknown or RefusalCode.CallerRefused or RefusalCode.CallerUnauthenticated => Unauthorized,
            RefusalCode.ChainMismatch => ChainDisconnected,
            RefusalCode.ChainFunds => InvalidInput,
            RefusalCode.CallerRate or RefusalCode.GridOverloaded or RefusalCode.WalletLimit => LimitExceeded,
            RefusalCode.EnclaveFault or RefusalCode.FileMalformed => InternalError,
            _ => code.IsRetriable() ? ResourceUnavailable : TransactionRejected,
        };
}
