using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>A transaction of a Safe. A call hands it in and typed data approves it; both begin with the same nine fields.</summary>
/// <remarks>The call's signatures run nothing: a Safe asks owners that are contracts by a static call.</remarks>
internal static class SafeTransaction
{
    private const int ByCall = 0,
        ByDelegate = 1;

    /// <summary>Reads it; the contract is the Safe.</summary>
    public static bool Read(Call call, AbiValue fields)
    {
        if (!ReadOperation(call, fields))
            return false;
        if (!fields[6].Number.IsZero)
            Refund(call, fields[6].Number, fields[7].Address, fields[8].Address);
        return true;
    }

    /// <summary>Reads the first four fields: recipient, value, data and operation.</summary>
    public static bool ReadOperation(Call call, AbiValue fields)
    {
        var operation = fields[3].Number;
        if (operation > ByDelegate)
            return false;

        var inner = call.Inner(fields[0].Address, fields[2].Bytes, call.Callee);
        if (operation == ByCall)
            KnownFunctions.Read(inner with { Value = fields[1].Number });
        else
            Delegate(inner);
        return true;
    }

    /// <summary>The call's account runs the contract's code as its own. What follows is known of Safe's batches alone.</summary>
    public static void Delegate(Call call)
    {
        if (SafeBatch.ReadDelegated(call))
            return;

        var text = $"runs the code of {call.Contract} with all the power of {call.Account}";
        var function = call.Function is { } selector ? $", function {selector}" : "";
        call.Tell(EffectKind.Delegation, text + function + CallText.Content(call.Data.Span), call.Contract);
        call.List.Warn($"DELEGATECALL: the code of {call.Contract} can do anything with {call.Account}");
        if (!call.List.IsGuess)
            AllowanceSigns.WarnOf(call);
    }

    // The Safe pays whoever hands the transaction in, or whom it names, for the gas: how much only the chain knows.
    private static void Refund(Call call, UInt256 price, EthereumAddress token, EthereumAddress receiver)
    {
        EthereumAddress? payee = receiver.IsZero ? null : receiver;
        var rate = token.IsZero ? $"up to {price} smallest units of {call.List.Coin}" : $"{price} smallest units of {token}";
        var text = $"pays {payee?.ToString() ?? "whoever hands it in"} for gas out of the Safe {call.Contract}, {rate} for each unit";
        call.Refunds(token.IsZero ? Effect.Coin : token.ToString(), payee, text);
        call.List.Warn($"the Safe {call.Contract} pays for gas, without a limit that is signed");
    }
}
