namespace VaultGrid.Testing.Chains;

/// <summary>The JSON-RPC methods of one node.</summary>
internal interface IRpcMethods
{
    /// <exception cref="RpcException">The node answers with an error.</exception>
    JsonNode? Call(string path, string method, JsonArray parameters);
}
