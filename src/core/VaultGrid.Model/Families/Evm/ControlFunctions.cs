using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>A contract's owner (ERC-173), its roles (OpenZeppelin's AccessControl), its code (ERC-1967), and multicalls.</summary>
internal static class ControlFunctions
{
    public static readonly (string, FunctionReading)[] All =
    [
        ("transferOwnership(address)", (call, a) => call.Controls(NewOwner(call, a[0].Address), a[0].Address)),
        ("renounceOwnership()", (call, _) => call.Controls($"leaves {call.Contract} without an owner for good")),
        ("grantRole(bytes32,address)", (call, a) => call.Controls($"gives {a[1]} {Role(a[0])} of {call.Contract}", a[1].Address)),
        ("revokeRole(bytes32,address)", (call, a) => call.Controls($"takes {Role(a[0])} of {call.Contract} from {a[1]}")),
        ("upgradeTo(address)", Upgrades),
        ("upgradeToAndCall(address,bytes)", (call, a) => Upgrades(call, a) && RunsNewCode(call, a[1].Bytes)),
        ("changeAdmin(address)", (call, a) => call.Controls($"lets {a[0]} decide the code of {call.Contract}", a[0].Address)),
        ("multicall(bytes[])", (call, a) => Several(call, a[0])),
        ("multicall(uint256,bytes[])", (call, a) => Several(call, a[1])),
    ];

    // A contract that hands itself over in two steps only names a successor, and takes the zero address for none.
    private static string NewOwner(Call call, EthereumAddress owner) =>
        owner.IsZero
            ? $"leaves {call.Contract} without an owner for good, or withdraws its offer if a new owner has to accept"
            : $"makes {owner} the owner of {call.Contract}, at once or when it accepts";

    private static string Role(AbiValue role) => role.Number.IsZero ? "the role that gives roles" : $"the role {role}";

    private static bool Upgrades(Call call, AbiValue arguments) =>
        call.Controls($"replaces the code of {call.Contract} by that of {arguments[0]}", arguments[0].Address);

    // No standard says what a function of the new code does, whatever its selector.
    private static bool RunsNewCode(Call call, ReadOnlyMemory<byte> data)
    {
        if (data.IsEmpty)
            return true;

        var inner = call.Inner(call.Callee, data, call.Account);
        UnreadCall.Tell(inner, $"runs the new code of {call.Contract}, {CallText.Name(inner)}: {UnreadCall.Unknown}", guess =>
        {
            if (!KnownFunctions.Knows(data.Span))
                return false;
            KnownFunctions.ReadFunction(guess);
            return true;
        });
        return true;
    }

    // The contract delegates each call to itself: the caller stays the same, and the coins are paid once.
    private static bool Several(Call call, AbiValue calls)
    {
        foreach (var data in calls.Items)
            KnownFunctions.ReadFunction(call.Inner(call.Callee, data.Bytes, call.Account));
        return calls.Items.Count > 0;
    }
}
