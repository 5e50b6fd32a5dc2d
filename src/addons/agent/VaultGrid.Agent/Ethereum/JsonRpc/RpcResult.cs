using System.Diagnostics.CodeAnalysis;
using System.Text.Json.Nodes;

namespace VaultGrid.Agent.Ethereum;

/// <summary>
/// A value or an error. Unlike a refusal, an error carries data for the client: a request's id, or why a contract reverted.
/// </summary>
internal readonly struct RpcResult<T>(T value, RpcError? error)
{
    public bool Is([MaybeNullWhen(false)] out T result, [NotNullWhen(false)] out RpcError? failure)
    {
        (result, failure) = (value, error);
        return error is null;
    }

    public static implicit operator RpcResult<T>(T value) => new(value, null);

    public static implicit operator RpcResult<T>(RpcError error) => new(default!, error);

    public static implicit operator RpcResult<T>(Refusal refusal) => RpcError.Of(refusal);
}

/// <summary>The results of methods.</summary>
internal static class RpcResult
{
    public static RpcResult<JsonNode?> Json(JsonNode? value) => new(value, null);

    public static RpcResult<JsonNode?> Text(string text) => Json(JsonValue.Create(text));

    public static RpcResult<JsonNode?> Bytes(ReadOnlySpan<byte> bytes) => Text(Hex.Encode(bytes));
}
