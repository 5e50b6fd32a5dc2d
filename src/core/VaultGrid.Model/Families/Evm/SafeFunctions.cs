using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>Safe accounts: their transactions, and who controls them.</summary>
internal static class SafeFunctions
{
    public static readonly (string, FunctionReading)[] All =
    [
        ("execTransaction(address,uint256,bytes,uint8,uint256,uint256,uint256,address,address,bytes)", SafeTransaction.Read),
        ("execTransactionFromModule(address,uint256,bytes,uint8)", ActsAsModule),
        ("execTransactionFromModuleReturnData(address,uint256,bytes,uint8)", ActsAsModule),
        ("setup(address[],uint256,address,bytes,address,address,uint256,address)", SetsUp),
        (SafeBatch.Function.Signature, (call, a) => SafeBatch.ReadCalled(call, a[0].Bytes)),
        ("approveHash(bytes32)", ApprovesHash),
        ("addOwnerWithThreshold(address,uint256)", (call, a) =>
            call.Controls($"makes {a[0]} an owner of the Safe {call.Contract}, {Threshold(a[1])}", a[0].Address)
        ),
        ("removeOwner(address,address,uint256)", (call, a) =>
            call.Controls($"removes the owner {a[1]} of the Safe {call.Contract}, {Threshold(a[2])}")
        ),
        ("swapOwner(address,address,address)", (call, a) =>
            call.Controls($"makes {a[2]} an owner of the Safe {call.Contract} in place of {a[1]}", a[2].Address)
        ),
        ("changeThreshold(uint256)", (call, a) => call.Controls($"lets {a[0]} owners of the Safe {call.Contract} sign for it")),
        ("enableModule(address)", (call, a) => EnablesModule(call, a[0].Address)),
        ("disableModule(address,address)", (call, a) => call.Controls($"removes the module {a[1]} of the Safe {call.Contract}")),
        ("setGuard(address)", (call, a) =>
            Appoints(call, a[0].Address, "guard", "refuse any of its transactions, all of them if it is faulty")
        ),
        ("setModuleGuard(address)", (call, a) => Appoints(call, a[0].Address, "module guard", "refuse what its modules do")),
        ("setFallbackHandler(address)", (call, a) =>
            Appoints(call, a[0].Address, "fallback handler", "answer for it, and declare any signature to be the Safe's")
        ),
    ];

    private static string Threshold(AbiValue count) => $"where {count} must sign from now on";

    private static bool EnablesModule(Call call, EthereumAddress module) =>
        call.Controls($"lets the module {module} do anything with the Safe {call.Contract}, without its owners", module);

    // A Safe has one of each office, and the zero address leaves it empty.
    private static bool Appoints(Call call, EthereumAddress holder, string office, string power) =>
        call.Controls(
            holder.IsZero
                ? $"removes the {office} of the Safe {call.Contract}"
                : $"makes {holder} the {office} of the Safe {call.Contract}, in place of any other: it may {power}",
            holder
        );

    // A module spends without the Safe's owners, so a permit for payments isn't enough: a rule has to permit the call.
    private static bool ActsAsModule(Call call, AbiValue arguments)
    {
        var text = $"has the Safe {call.Contract} act for its module, without its owners";
        UnreadCall.Tell(call, text, guess => SafeTransaction.ReadOperation(guess, arguments));
        return true;
    }

    private static bool SetsUp(Call call, AbiValue arguments)
    {
        UnreadCall.Tell(call, $"sets up the Safe {call.Contract}", guess =>
        {
            var (owners, code, handler) = (string.Join(", ", arguments[0].Items), arguments[2].Address, arguments[4].Address);
            guess.Controls($"lets {arguments[1]} of the owners {owners} sign for it");
            if (!code.IsZero)
                SafeTransaction.Delegate(guess.Inner(code, arguments[3].Bytes, call.Callee));
            if (!handler.IsZero)
                guess.Controls($"makes {handler} its fallback handler");

            var (token, payment, payee) = (arguments[5].Address, arguments[6].Number, arguments[7].Address);
            var asset = token.IsZero ? call.List.Coin : token.ToString();
            if (!payment.IsZero)
                guess.Unread($"pays {payment} smallest units of {asset} to {(payee.IsZero ? "the sender" : payee)}");
            return true;
        });
        return true;
    }

    private static bool ApprovesHash(Call call, AbiValue arguments)
    {
        call.Unread($"approves the transaction {arguments[0]} of the Safe {call.Contract}, of which nobody sees here what it does");
        call.List.Warn($"approves a transaction of the Safe {call.Contract} by its hash: find out what {arguments[0]} is");
        return true;
    }
}
