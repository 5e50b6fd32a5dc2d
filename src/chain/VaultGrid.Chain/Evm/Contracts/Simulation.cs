namespace VaultGrid.Chain.Evm;

/// <summary>Has a node run a call, and tells a call that fails from a node that fails.</summary>
internal static class Simulation
{
    private const int ExecutionReverted = 3;

    private static readonly AbiFunction Error = new("Error(string)"), Panic = new("Panic(uint256)");

    // ERC-6093.
    private static readonly AbiFunction[] TokenErrors =
        [new("ERC20InsufficientBalance(address,uint256,uint256)"), new("ERC20InsufficientAllowance(address,uint256,uint256)"), new("ERC20InvalidReceiver(address)")];

    public static async Task<JsonElement> RunAsync(RpcNode node, string method, EvmCall call, BlockTag at)
    {
        try
        {
            return await node.CallAsync(method, call.ToJson(), at.ToString());
        }
        catch (NodeException failure) when (failure.Error is { } error && (error.Code == ExecutionReverted || error.Says("revert", "VM execution error", "invalid opcode", "invalid FE opcode", "invalid jump", "out of gas")))
        {
            throw new NodeException(RefusalCode.ChainReverted, $"the call would fail: {NodeText.Printable(Reason(error, call.Errors))}");
        }
        catch (NodeException failure) when (failure.Error is { } error && PoolWordings.Classify(error) == SendVerdict.InsufficientFunds)
        {
            throw new NodeException(RefusalCode.ChainFunds, $"{call.From} can't pay for the call: {error.Message}");
        }
    }

    private static string Reason(RpcError error, IEnumerable<AbiFunction> known)
    {
        // Nethermind writes "Reverted 0x…".
        if (!Hex.TryDecode(error.Data?.Split(' ')[^1].ToLowerInvariant(), out var data) || data.Length == 0) return error.Message;
        if (Error.Arguments(data) is { } text) return $"{text[0]}";
        if (Panic.Arguments(data) is { } panic && panic[0].Number.TryToUInt64(out var code)) return PanicOf(code);
        foreach (var custom in known.Concat(TokenErrors))
            if (custom.Arguments(data) is { } arguments)
                return $"{custom.Signature.Split('(')[0]}({string.Join(", ", arguments.Values)})";
        return $"the contract's error {Hex.Encode(data)}";
    }

    private static string PanicOf(ulong code) => code switch
    {
        0x01 => "an assertion doesn't hold",
        0x11 => "a number overflows",
        0x12 => "a division by zero",
        0x32 => "an index is out of bounds",
        _ => $"panic 0x{code:x2}",
    };
}
