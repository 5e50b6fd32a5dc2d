namespace VaultGrid.Testing.Chains;

/// <summary>A node's error. The client tells errors apart by their codes and words, so those are geth's and Bitcoin Core's.</summary>
internal sealed class RpcException(int code, string message) : Exception(message)
{
    public int Code => code;

    public static RpcException NoSuchMethod(string method) => new(-32601, $"the method {method} does not exist");

    public static RpcException Internal() => new(-32603, "internal error");
}
