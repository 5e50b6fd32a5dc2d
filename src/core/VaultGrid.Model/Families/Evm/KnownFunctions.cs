using System.Collections.Frozen;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>Tells at least one effect of a call whose arguments are read. False, with none told, where the effect isn't known.</summary>
internal delegate bool FunctionReading(Call call, AbiValue arguments);

/// <summary>The functions whose effects can be told, and how calls are read that may hold others.</summary>
internal static class KnownFunctions
{
    /// <summary>How many calls may be inside each other.</summary>
    public const int MostDepth = 8;

    private static readonly FrozenDictionary<uint, (AbiFunction Function, FunctionReading Read)> All = TokenFunctions
        .All.Concat(CollectibleFunctions.All)
        .Concat(VaultFunctions.All)
        .Concat(Permit2Functions.All)
        .Concat(ControlFunctions.All)
        .Concat(SafeFunctions.All)
        .Select(function => (Function: new AbiFunction(function.Item1), Read: function.Item2))
        .ToFrozenDictionary(function => function.Function.Selector);

    // The functions that make or approve other calls, by name.
    private static readonly string[] Carriers =
    [
        "execTransaction",
        "execTransactionFromModule",
        "execTransactionFromModuleReturnData",
        "setup",
        "approveHash",
        "multiSend",
        "multicall",
        "upgradeToAndCall",
    ];

    /// <summary>Reads a payment, a call, or both at once.</summary>
    public static void Read(Call call)
    {
        if (call.Data.IsEmpty)
        {
            (call with { Contract = null }).PaysCoin(call.Callee);
            return;
        }

        if (!call.Value.IsZero)
            call.PaysCoin(call.Callee);
        ReadFunction(call);
    }

    /// <summary>True where data begins with the selector of a known function.</summary>
    public static bool Knows(ReadOnlySpan<byte> data) => AbiFunction.SelectorOf(data) is { } selector && All.ContainsKey(selector);

    /// <summary>True where data begins with the selector of a function that carries other calls.</summary>
    public static bool Carries(ReadOnlySpan<byte> data) =>
        AbiFunction.SelectorOf(data) is { } selector
        && All.TryGetValue(selector, out var known)
        && Carriers.Contains(known.Function.Signature.Split('(')[0]);

    /// <summary>Reads the function of a call, without the coins that come with it.</summary>
    public static void ReadFunction(Call call)
    {
        if (call.List.IsFull)
            return;
        if (call.Via.Length > MostDepth)
        {
            UnreadCall.Tell(call, $"calls {call.Contract} inside of more than {MostDepth} other calls: nobody reads that here");
        }
        else if (AbiFunction.SelectorOf(call.Data.Span) is { } selector && All.TryGetValue(selector, out var known))
        {
            ReadKnown(call, known.Function, known.Read);
        }
        else if (DescribedText.Of(call, call.Data) is { } described)
        {
            call.Unread(described);
            AllowanceSigns.WarnOf(call);
        }
        else
        {
            UnreadCall.Tell(call, $"calls {call.Contract}, {CallText.Name(call)}: {UnreadCall.Unknown}");
        }
    }

    private static void ReadKnown(Call call, AbiFunction function, FunctionReading read)
    {
        if (function.Arguments(call.Data) is not { } arguments)
        {
            UnreadCall.Tell(
                call,
                $"calls {call.Contract} as if by {function.Signature}, but {EncodingFault(function, call.Data)}: {UnreadCall.Unknown}",
                guess => function.LikelyArguments(call.Data) is { } likely && read(guess, likely)
            );
        }
        else if (!read(call, arguments))
        {
            UnreadCall.Tell(
                call,
                $"calls {function.Signature} of {call.Contract}: {UnreadCall.Unknown} at this contract and with these arguments",
                guess => read(guess, arguments)
            );
        }
    }

    private static string EncodingFault(AbiFunction function, ReadOnlyMemory<byte> data) =>
        function.Suffix(data) is { IsEmpty: false } suffix
            ? $"with {suffix.Length} more bytes behind the arguments ({MessageText.ShowData(suffix.Span)})"
            : "with arguments that are cut short, misplaced or padded with other bytes than zeros";
}
