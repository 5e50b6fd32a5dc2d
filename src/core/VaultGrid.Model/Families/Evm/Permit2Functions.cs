using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>Permit2, the contract to which wallets give allowances once and which passes them on by signatures.</summary>
internal static class Permit2Functions
{
    public static readonly (string, FunctionReading)[] All =
    [
        ("approve(address,address,uint160,uint48)", (call, a) =>
            Is(call) && Allows(call, a[0], a[1].Address, a[2], a[3], call.Account, "")
        ),
        ("permit(address,((address,uint160,uint48,uint48),address,uint256),bytes)", (call, a) =>
            Is(call) && Permits(call, [a[1][0]], a[1][1].Address, a[0].Address, "")
        ),
        ("permit(address,((address,uint160,uint48,uint48)[],address,uint256),bytes)", (call, a) =>
            Is(call) && Permits(call, a[1][0].Items, a[1][1].Address, a[0].Address, "")
        ),
        ("transferFrom(address,address,uint160,address)", Pays),
        ("lockdown((address,address)[])", Locks),
    ];

    private const string OnlyHere = ", by Permit2; an allowance at the token itself stays";

    // It has the same code at the same place on every chain but those of ZKsync, whose addresses are made otherwise.
    private static readonly EthereumAddress Usual = EthereumAddress.Parse("0x000000000022D473030F116dDEE9F6B43aC78BA3").Value;

    /// <summary>True where the contract is Permit2. A guess takes any contract with its functions for it.</summary>
    public static bool Is(Call call) => call.Contract == Usual || call.List.IsGuess;

    /// <summary>Allowances with their terms: token, amount, end, nonce.</summary>
    public static bool Permits(Call call, IReadOnlyList<AbiValue> details, EthereumAddress spender, EthereumAddress? owner, string more)
    {
        foreach (var each in details)
            Allows(call, each[0], spender, each[1], each[2], owner, more);
        return details.Count > 0;
    }

    private static bool Allows(
        Call call,
        AbiValue token,
        EthereumAddress spender,
        AbiValue amount,
        AbiValue end,
        EthereumAddress? owner,
        string more
    )
    {
        var until = end.Number.IsZero ? ", in the same block" : $", until {Call.Time(end.Number)}";
        if (amount.Number.IsZero)
            call.Revokes(token.Address, spender, owner, OnlyHere + more);
        else
            call.Allows(token.Address, EffectList.Quantity(amount.Number), spender, owner, $", by Permit2{until}{more}");
        return true;
    }

    private static bool Pays(Call call, AbiValue arguments)
    {
        if (!Is(call))
            return false;
        call.Pays(arguments[3].Address, arguments[2].Number, arguments[1].Address, arguments[0].Address);
        return true;
    }

    private static bool Locks(Call call, AbiValue arguments)
    {
        if (!Is(call))
            return false;
        foreach (var pair in arguments[0].Items)
            call.Revokes(pair[0].Address, pair[1].Address, call.Account, OnlyHere);
        return arguments[0].Items.Count > 0;
    }
}
