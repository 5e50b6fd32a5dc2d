using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>
/// ERC-20 with its permits (ERC-2612, DAI) and authorisations (ERC-3009). ERC-721 shares <c>approve</c> and <c>transferFrom</c>, where the
/// amount is the number of one NFT. Unless the contract is known to be an ERC-20, both are told, and at least one unit counts.
/// </summary>
internal static class TokenFunctions
{
    private const string Authorized = "WithAuthorization(address,address,uint256,uint256,uint256,bytes32";

    public static readonly (string, FunctionReading)[] All =
    [
        ("transfer(address,uint256)", Pays),
        ("transferFrom(address,address,uint256)", PaysFrom),
        ("approve(address,uint256)", Approves),
        ("increaseAllowance(address,uint256)", Increases),
        ("decreaseAllowance(address,uint256)", Decreases),
        ("permit(address,address,uint256,uint256,uint8,bytes32,bytes32)", (call, a) => Permits(call, a, a[2].Number)),
        ("permit(address,address,uint256,uint256,bytes)", (call, a) => Permits(call, a, a[2].Number)),
        ("permit(address,address,uint256,uint256,bool,uint8,bytes32,bytes32)", (call, a) => Permits(call, a, AllOrNothing(a[4]))),
        ($"transfer{Authorized},uint8,bytes32,bytes32)", (call, a) => PaysAuthorized(call, a)),
        ($"transfer{Authorized},bytes)", (call, a) => PaysAuthorized(call, a)),
        ($"receive{Authorized},uint8,bytes32,bytes32)", (call, a) => PaysAuthorized(call, a)),
        ($"receive{Authorized},bytes)", (call, a) => PaysAuthorized(call, a)),
    ];

    /// <summary>The amount of a DAI permit, which has only a truth value.</summary>
    public static UInt256 AllOrNothing(AbiValue allowed) => allowed.IsTrue ? UInt256.MaxValue : UInt256.Zero;

    /// <summary>A permit, signed or handed in. Its fields begin with the owner and the spender.</summary>
    public static bool Permits(Call call, AbiValue fields, UInt256 amount, string more = "")
    {
        var (owner, spender) = (fields[0].Address, fields[1].Address);
        if (amount.IsZero)
            call.Revokes(call.Callee, spender, owner, more);
        else
            call.Allows(call.Callee, EffectList.Quantity(amount), spender, owner, more);
        return true;
    }

    /// <summary>An ERC-3009 payment, signed or handed in. Its fields begin with the payer, the payee and the amount.</summary>
    public static bool PaysAuthorized(Call call, AbiValue fields, string more = "")
    {
        call.Pays(call.Callee, fields[2].Number, fields[1].Address, fields[0].Address, more);
        return true;
    }

    private static bool Pays(Call call, AbiValue arguments)
    {
        call.Pays(call.Callee, arguments[1].Number, arguments[0].Address, call.Account);
        return true;
    }

    private static bool PaysFrom(Call call, AbiValue arguments)
    {
        var (from, to, amount) = (arguments[0].Address, arguments[1].Address, arguments[2].Number);
        var text = $"pays {call.List.Payment(call.Callee, amount)}{Call.Whose(from)} to {to}{OrNumber(call, amount)}";
        call.Moves(call.Callee, amount.IsZero && !call.IsFungible ? 1 : EffectList.Quantity(amount), to, from, text);
        return true;
    }

    private static bool Approves(Call call, AbiValue arguments)
    {
        var (token, spender, amount) = (call.Callee, arguments[0].Address, arguments[1].Number);
        if (call.IsFungible && amount.IsZero)
        {
            call.Revokes(token, spender, call.Account);
        }
        else if (!call.IsFungible && spender.IsZero)
        {
            var text =
                $"takes back the approval for number {amount} of {token} if that is an NFT; "
                + "if it is an ERC-20 token, sets the allowance of the zero address, which nobody can use";
            call.Restricts(token, null, call.Account, text);
        }
        else if (amount.IsZero)
        {
            var text =
                $"takes back what {spender} may take of {token} if that is an ERC-20 token; "
                + $"if it is an NFT, lets {spender} take number 0";
            call.Tell(EffectKind.Allowance, text, token.ToString(), 1, spender);
        }
        else
        {
            call.Allows(token, EffectList.Quantity(amount), spender, call.Account, OrNumber(call, amount));
        }

        return true;
    }

    private static bool Increases(Call call, AbiValue arguments)
    {
        var amount = EffectList.Quantity(arguments[1].Number);
        call.Allows(call.Callee, amount, arguments[0].Address, call.Account, ", beside what it may take already");
        return true;
    }

    private static bool Decreases(Call call, AbiValue arguments)
    {
        var (spender, amount) = (arguments[0].Address, call.List.Amount(call.Callee, arguments[1].Number));
        var text = $"lowers what {spender} may take{Call.Whose(call.Account)} by {amount}; it may still take the rest";
        call.Restricts(call.Callee, spender, call.Account, text);
        return true;
    }

    private static string OrNumber(Call call, UInt256 number) => call.IsFungible ? "" : $", or its number {number} if it is an NFT";
}
