namespace VaultGrid.Testing.Chains;

internal static class EvmErrors
{
    public static RpcException Refused(string words) => new(-32000, words);

    public static RpcException NonceTooLow() => Refused("nonce too low");

    public static RpcException InsufficientFunds() => Refused("insufficient funds for gas * price + value");

    public static RpcException NoStandIn() => Refused("the chain in memory has no stand-in for this code");

    public static RpcException Reverted() => new(3, "execution reverted");
}
