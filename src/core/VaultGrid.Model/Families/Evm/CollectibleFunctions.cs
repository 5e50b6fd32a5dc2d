using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>NFTs and other numbered tokens: ERC-721 and ERC-1155, as far as ERC-20 has no such functions.</summary>
internal static class CollectibleFunctions
{
    // The functions that a token calls at a recipient that is a contract.
    private static readonly AbiFunction NftHook = new("onERC721Received(address,address,uint256,bytes)");
    private static readonly AbiFunction SingleHook = new("onERC1155Received(address,address,uint256,uint256,bytes)");
    private static readonly AbiFunction BatchHook = new("onERC1155BatchReceived(address,address,uint256[],uint256[],bytes)");

    public static readonly (string, FunctionReading)[] All =
    [
        ("setApprovalForAll(address,bool)", AllowsAll),
        ("safeTransferFrom(address,address,uint256)", (call, a) => Pays(call, a, [a[2]], null)),
        ("safeTransferFrom(address,address,uint256,bytes)", (call, a) => Pays(call, a, [a[2]], null) && HandsOn(call, a, NftHook)),
        ("safeTransferFrom(address,address,uint256,uint256,bytes)", (call, a) =>
            Pays(call, a, [a[2]], [a[3]]) && HandsOn(call, a, SingleHook)
        ),
        ("safeBatchTransferFrom(address,address,uint256[],uint256[],bytes)", (call, a) =>
            a[2].Items.Count == a[3].Items.Count && Pays(call, a, a[2].Items, a[3].Items) && HandsOn(call, a, BatchHook)
        ),
    ];

    private static bool AllowsAll(Call call, AbiValue arguments)
    {
        if (arguments[1].IsTrue)
            call.Allows(call.Callee, null, arguments[0].Address, call.Account);
        else
            call.Revokes(call.Callee, arguments[0].Address, call.Account, " as an operator; approvals of single NFTs stay");
        return true;
    }

    private static bool Pays(Call call, AbiValue arguments, IReadOnlyList<AbiValue> ids, IReadOnlyList<AbiValue>? amounts)
    {
        // Some ERC-20 tokens have these functions too, with an amount where an NFT has its number.
        if (call.IsFungible)
            return false;

        var (from, to) = (arguments[0].Address, arguments[1].Address);
        for (var place = 0; place < ids.Count && !call.List.IsFull; place++)
        {
            var amount = amounts?[place].Number ?? 1;
            var text = $"pays {amount} of number {ids[place]} of {call.Callee}{Call.Whose(from)} to {to}";
            call.Moves(call.Callee, EffectList.Quantity(amount), to, from, text);
        }

        return ids.Count > 0;
    }

    // The last argument instructs the recipient: a market may sell the token by it, or a vault credit somebody else.
    private static bool HandsOn(Call call, AbiValue arguments, AbiFunction hook)
    {
        var (to, data) = (arguments[1].Address, arguments.Items[^1].Bytes);
        if (data.IsEmpty)
            return true;

        var received = call.Inner(to, default, call.Account) with { Function = $"0x{hook.Selector:x8}" };
        var shown = MessageText.ShowData(data.Span);
        received.Unread($"hands {to} data with the tokens: if that is a contract, {UnreadCall.Unknown}. The data: {shown}");
        return true;
    }
}
