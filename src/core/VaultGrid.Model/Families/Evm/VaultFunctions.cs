using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>
/// Contracts that take one asset and give another: wrapped coins, and vaults with shares (ERC-4626). What asset a vault holds isn't in the
/// call, so paying in is told in words and has to be permitted as a call; what leaves an account when it is paid out are the vault's
/// shares.
/// </summary>
internal static class VaultFunctions
{
    /// <summary>The function that wraps the coins which come with it.</summary>
    public static readonly AbiFunction Deposit = new("deposit()");

    public static readonly (string, FunctionReading)[] All =
    [
        (Deposit.Signature, (call, _) => Wraps(call)),
        ("withdraw(uint256)", Unwraps),
        ("deposit(uint256,address)", (call, a) => PaysIn(call, $"{a[0].Number} smallest units of its asset", a[1])),
        ("mint(uint256,address)", (call, a) => PaysIn(call, $"what {a[0].Number} smallest units of its shares cost", a[1])),
        ("withdraw(uint256,address,address)", (call, a) =>
            PaysOut(call, null, $"as many shares of the vault {call.Callee} as {a[0].Number} smallest units of its asset cost", a)
        ),
        ("redeem(uint256,address,address)", (call, a) =>
            PaysOut(call, EffectList.Quantity(a[0].Number), $"{call.List.Amount(call.Callee, a[0].Number)}, shares of a vault,", a)
        ),
    ];

    private static bool Wraps(Call call)
    {
        if (call.List.Find(call.Callee) is not { IsWrappedCoin: true })
            return false;

        // Coins that come with the call are told already. Without any, rules must still see the call.
        if (call.Value.IsZero)
            call.PaysCoin(call.Callee);
        return true;
    }

    private static bool Unwraps(Call call, AbiValue arguments)
    {
        if (call.List.Find(call.Callee) is not { IsWrappedCoin: true })
            return false;
        var amount = arguments[0].Number;
        var text = $"unwraps {call.List.Amount(call.Callee, amount)}{Call.Whose(call.Account)}";
        call.Tell(EffectKind.Transfer, text, call.Callee.ToString(), EffectList.Quantity(amount), call.Callee);
        return true;
    }

    // Whom it benefits is left open as well: only a permit for this very function may believe it.
    private static bool PaysIn(Call call, string what, AbiValue receiver)
    {
        call.Unread($"calls {call.Callee}: if that is a vault (ERC-4626), pays {what} in, and the shares go to {receiver}");
        return true;
    }

    private static bool PaysOut(Call call, UInt256? shares, string what, AbiValue arguments)
    {
        var (receiver, owner) = (arguments[1].Address, arguments[2].Address);
        call.Tell(
            EffectKind.Transfer,
            $"gives {what} of {owner} back; what they are worth goes to {receiver}",
            call.Callee.ToString(),
            shares,
            receiver,
            owner
        );
        return true;
    }
}
