using System.Text.Json;

namespace VaultGrid.Agent.Ethereum;

/// <summary>One call of a request. Its parameters are an array or undefined, and live until it is answered.</summary>
internal sealed record RpcCall(string Method, JsonElement Parameters, Delivery Delivery)
{
    public int Count => Parameters.ValueKind == JsonValueKind.Array ? Parameters.GetArrayLength() : 0;

    public CancellationToken Aborted => Delivery.Aborted;

    /// <summary>What approvers read as the purpose of a request that the call files.</summary>
    public string Purpose => $"{Method} through an agent";

    /// <summary>A parameter; undefined where there are fewer.</summary>
    public JsonElement this[int index] => index < Count ? Parameters[index] : default;
}
