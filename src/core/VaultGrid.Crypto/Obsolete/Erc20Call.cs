namespace VaultGrid.Crypto.Ethereum;

/// <summary>A call of one of the three functions of ERC-20 (EIP-20) that move tokens or let others move them.</summary>
internal abstract record Erc20Call(UInt256 Amount)
{
    private static readonly AbiFunction TransferFunction = new("transfer(address,uint256)");
    private static readonly AbiFunction ApproveFunction = new("approve(address,uint256)");
    private static readonly AbiFunction TransferFromFunction = new("transferFrom(address,address,uint256)");

    /// <summary>The sender's own tokens move.</summary>
    internal sealed record Transfer(EthereumAddress To, UInt256 Amount) : Erc20Call(Amount);

    /// <summary>The spender may move the sender's tokens from now on.</summary>
    internal sealed record Approve(EthereumAddress Spender, UInt256 Amount) : Erc20Call(Amount);

    /// <summary>Somebody's tokens move, by an allowance given before.</summary>
    internal sealed record TransferFrom(EthereumAddress From, EthereumAddress To, UInt256 Amount) : Erc20Call(Amount);

    /// <summary>True where the data begins with the selector of one of the three, whatever follows.</summary>
    internal static bool HasSelector(ReadOnlySpan<byte> data) =>
        AbiFunction.SelectorOf(data) is { } selector
        && (selector == TransferFunction.Selector || selector == ApproveFunction.Selector || selector == TransferFromFunction.Selector);

    /// <summary>The call, or null where the data is not exactly one.</summary>
    internal static Erc20Call? Read(ReadOnlyMemory<byte> data) => Read(function => function.Arguments(data));

    /// <summary>The call that the data looks like, however it is encoded; null where it looks like none.</summary>
    internal static Erc20Call? Guess(ReadOnlyMemory<byte> data) => Read(function => function.LikelyArguments(data));

    private static Erc20Call? Read(Func<AbiFunction, AbiValue.List?> argumentsOf)
    {
        if (argumentsOf(TransferFunction) is { } transfer)
            return new Transfer(transfer[0].Address, transfer[1].Number);
        if (argumentsOf(ApproveFunction) is { } approve)
            return new Approve(approve[0].Address, approve[1].Number);
        return argumentsOf(TransferFromFunction) is { } from ? new TransferFrom(from[0].Address, from[1].Address, from[2].Number) : null;
    }
}
