using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>The messages of EIP-712 whose effects can be told, by the text of their type.</summary>
internal static class KnownMessages
{
    private const string Permissions = "TokenPermissions(address token,uint256 amount)";
    private const string OneOnce = "TokenPermissions permitted,address spender,uint256 nonce,uint256 deadline";
    private const string SeveralOnce = "TokenPermissions[] permitted,address spender,uint256 nonce,uint256 deadline";
    private const string Details = "PermitDetails(address token,uint160 amount,uint48 expiration,uint48 nonce)";
    private const string Authorization = "(address from,address to,uint256 value,uint256 validAfter,uint256 validBefore,bytes32 nonce)";
    private const string SafeTx =
        "SafeTx(address to,uint256 value,bytes data,uint8 operation,uint256 safeTxGas,uint256 baseGas,"
        + "uint256 gasPrice,address gasToken,address refundReceiver,uint256 nonce)";

    /// <summary>Tells the effects of a message, and none where its type isn't known.</summary>
    /// <returns>The nonce that it uses up at its contract, so that no other message can; null where it has none.</returns>
    public static string? Read(Call call, TypedData data)
    {
        var message = data.Message;
        switch (data.TypeText)
        {
            case "Permit(address owner,address spender,uint256 value,uint256 nonce,uint256 deadline)":
                TokenFunctions.Permits(call, message, message[2].Number, Usable(message[4]));
                return $"{message[0]}/nonce/{message[3]}";
            case "Permit(address holder,address spender,uint256 nonce,uint256 expiry,bool allowed)":
                var until = message[3].Number.IsZero ? "; the signature can be used for ever" : Usable(message[3]);
                TokenFunctions.Permits(call, message, TokenFunctions.AllOrNothing(message[4]), until);
                return $"{message[0]}/nonce/{message[2]}";
            case "Permit(address spender,uint256 tokenId,uint256 nonce,uint256 deadline)" when !call.IsFungible:
                var allows = $"lets {message[0]} take number {message[1]} of {call.Contract}{Usable(message[3])}";
                call.Tell(EffectKind.Allowance, allows, call.Callee.ToString(), 1, message[0].Address);
                return null;
            case "TransferWithAuthorization" + Authorization or "ReceiveWithAuthorization" + Authorization:
                var window = $"; the signature can be used after {Call.Time(message[3].Number)} and before {Call.Time(message[4].Number)}";
                TokenFunctions.PaysAuthorized(call, message, window);
                return $"{message[0]}/authorization/{message[5]}";
            case "CancelAuthorization(address authorizer,bytes32 nonce)":
                var cancels = $"takes back the payment {message[1]} of {message[0]} that was signed before, if nobody has used it";
                call.Restricts(call.Callee, null, message[0].Address, cancels);
                return $"{message[0]}/authorization/{message[1]}";
            case "PermitSingle(PermitDetails details,address spender,uint256 sigDeadline)" + Details when Permit2Functions.Is(call):
                Permit2Functions.Permits(call, [message[0]], message[1].Address, null, Usable(message[2]));
                return $"{message[0][0]}/{message[1]}/nonce/{message[0][3]}";
            case "PermitBatch(PermitDetails[] details,address spender,uint256 sigDeadline)" + Details when Permit2Functions.Is(call):
                Permit2Functions.Permits(call, message[0].Items, message[1].Address, null, Usable(message[2]));
                return null;
            case SafeTx:
                return SafeTransaction.Read(call, message) ? $"nonce/{message[9]}" : null;
            default:
                return Permit2Functions.Is(call) && IsTransferPermit(data.TypeText) ? PermitsTransfer(call, message) : null;
        }
    }

    private static bool IsTransferPermit(string type) =>
        type == $"PermitTransferFrom({OneOnce}){Permissions}"
        || type == $"PermitBatchTransferFrom({SeveralOnce}){Permissions}"
        || IsWitnessed(type, $"PermitWitnessTransferFrom({OneOnce},")
        || IsWitnessed(type, $"PermitBatchWitnessTransferFrom({SeveralOnce},");

    // The spender may add a struct of its own, the witness, as the one further member.
    private static bool IsWitnessed(string type, string start) =>
        type.StartsWith(start, StringComparison.Ordinal)
        && !type[start.Length..type.IndexOf(')', StringComparison.Ordinal)].Contains(',', StringComparison.Ordinal)
        && type.Contains($"){Permissions}", StringComparison.Ordinal);

    private static string PermitsTransfer(Call call, AbiValue.List message)
    {
        // One token, or a list of them: a token's permission is an address and an amount.
        IReadOnlyList<AbiValue> permitted = message[0].Items is [AbiValue.Word, ..] ? [message[0]] : message[0].Items;
        var (spender, terms) = (message[1].Address, $", once, by Permit2{Usable(message[3])}");
        foreach (var each in permitted)
            call.Allows(each[0].Address, EffectList.Quantity(each[1].Number), spender, null, terms);

        // A witness is an order to the spender. An exchange that rules trust pays the proceeds to whomever the order names.
        if (message.Names is [_, _, _, _, var witness])
            call.Unread($"gives {spender} the order '{witness}', which may say who gets the tokens or their price: {UnreadCall.Unknown}");
        return $"nonce/{message[2]}";
    }

    private static string Usable(AbiValue deadline) => $"; the signature can be used until {Call.Time(deadline.Number)}";
}
