using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Agent.Ethereum;

/// <summary>Signs messages (EIP-191) and typed data (EIP-712). Enclaves get the whole text, never its hash.</summary>
internal sealed class MessageSigner(AgentCore core, EthereumAccounts accounts)
{
    private const int FirstV = 27;

    /// <summary>Signs with the prefix of EIP-191, which <c>eth_sign</c> has too.</summary>
    public async Task<RpcResult<JsonNode?>> SignTextAsync(RpcCall call, JsonElement account, JsonElement message)
    {
        if (message.ValueKind != JsonValueKind.String)
            return RpcError.BadParameters($"{call.Method} takes a message in hex, and an account");

        // Wallets take what isn't hex for text.
        var text = message.GetString()!;
        if (!text.StartsWith("0x", StringComparison.Ordinal))
            return await SignAsync(call, account, SigningAlgorithm.EthereumMessage, Encoding.UTF8.GetBytes(text));
        return Hex.TryDecode(text.ToLowerInvariant(), out var bytes)
            ? await SignAsync(call, account, SigningAlgorithm.EthereumMessage, bytes)
            : RpcError.BadParameters("the message begins with 0x, but not an even number of hex digits follows");
    }

    public async Task<RpcResult<JsonNode?>> SignTypedDataAsync(RpcCall call)
    {
        if (call[1].ValueKind is not (JsonValueKind.String or JsonValueKind.Object))
            return RpcError.BadParameters($"{call.Method} takes an account, and typed data as an object or a string of JSON");
        return WrittenTypedData.Read(Encoding.UTF8.GetBytes(call[1].ToString())).Is(out var data, out var refusal)
            ? await SignAsync(call, call[0], SigningAlgorithm.EthereumTypedData, data.Document)
            : refusal;
    }

    private async Task<RpcResult<JsonNode?>> SignAsync(
        RpcCall call,
        JsonElement from,
        SigningAlgorithm algorithm,
        ReadOnlyMemory<byte> data
    )
    {
        if (
            !WrittenAddress
                .ReadEthereum(from.ValueKind == JsonValueKind.String ? from.GetString() : null)
                .Is(out var address, out var refusal)
        )
            return RpcError.BadParameters($"the account of {call.Method}: {refusal.Detail}");
        if (!(await accounts.FindAsync(address, call.Aborted)).Is(out var account, out refusal))
            return refusal;
        call.Delivery.HoldUp();
        var signed = await core.SignAsync(account.Key, account.InputOf(algorithm, data), call.Purpose, call.Aborted);
        if (!signed.Is(out var result, out refusal))
            return refusal;
        if (result is SignResult.AwaitingApproval request)
            return RpcError.Of(request);

        var part = ((SignResult.Signed)result).Parts[0];
        return RpcResult.Bytes([.. part.Signature.Span, (byte)(FirstV + part.RecoveryId!.Value)]);
    }
}
