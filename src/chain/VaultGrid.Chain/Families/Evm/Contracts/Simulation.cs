namespace VaultGrid.Chain.Evm;

/// <summary>Has a node run a call, and tells a call that fails from a node that fails.</summary>
internal static class Simulation
{
    private const int ExecutionReverted = 3;

    private static readonly AbiFunction Error = new("Error(string)"),
        Panic = new("Panic(uint256)");

    // ERC-6093.
    private static readonly AbiFunction[] TokenErrors =
    [
        new("ERC20InsufficientBalance(address,uint256,uint256)"),
        new("ERC20InsufficientAllowance(address,uint256,uint256)"),
        new("ERC20InvalidReceiver(address)"),
    ];

    public static async Task<JsonElement> RunAsync(RpcNode node, string method, EvmCall call, BlockTag at)
    {
        try
        {
            var result = await node.CallAsync(method, call.ToJson(), at.ToString());

            // Some nodes give a revert's reason as the result, where it would be read as a number.
            return Hex.TryDecode(result.Text(), out var data) && Error.Arguments(data) is { } reason
                ? throw Reverted(node, $"{reason[0]}")
                : result;
        }
        catch (NodeException failure) when (failure.Error is { } error && IsRevert(error))
        {
            throw Reverted(node, Reason(error, call.Errors));
        }
        catch (NodeException failure) when (failure.Error is { } error && PoolWordings.Classify(error) == SendVerdict.InsufficientFunds)
        {
            throw new NodeException(RefusalCode.ChainFunds, $"{call.From} can't pay for the call: {error.Message}");
        }
    }

    private static bool IsRevert(RpcError error) =>
        error.Code == ExecutionReverted
        || error.Says(
            "revert",
            "VM execution error",
            "invalid opcode",
            "invalid FE opcode",
            "opcode not found",
            "invalid jump",
            "out of gas",
            "stack underflow",
            "stack overflow",
            "stack limit reached"
        );

    private static NodeException Reverted(RpcNode node, string reason) =>
        new(RefusalCode.ChainReverted, $"the call would fail: {node.Redact(reason)}");

    private static string Reason(RpcError error, IEnumerable<AbiFunction> known)
    {
        // Nethermind writes "Reverted 0x…".
        if (!Hex.TryDecode(error.Data?.Split(' ')[^1].ToLowerInvariant(), out var data) || data.Length == 0)
            return error.Message;
        if (Error.Arguments(data) is { } text)
            return $"{text[0]}";
        if (Panic.Arguments(data) is { } panic && panic[0].Number.TryToUInt64(out var code))
            return PanicOf(code);
        foreach (var custom in known.Concat(TokenErrors))
            if (custom.Arguments(data) is { } arguments)
                return $"{custom.Signature.Split('(')[0]}({string.Join(", ", arguments.Values)})";
        return $"the contract's error {Hex.Encode(data)}";
    }

    private static string PanicOf(ulong code) =>
        code switch
        {
            0x01 => "an assertion doesn't hold",
            0x11 => "a number overflows",
            0x12 => "a division by zero",
            0x32 => "an index is out of bounds",
            _ => $"panic 0x{code:x2}",
        };
}
