using System.Buffers.Binary;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>Looks for signs of an allowance in calls and messages that can't be read. Rules don't see these warnings.</summary>
internal static class AllowanceSigns
{
    private const int MostWarnings = 5;

    // The places of the spender and the amount among the arguments. Without an amount, everything is allowed.
    private static readonly (AbiFunction Function, int Spender, int? Amount)[] Functions =
    [
        (new("approve(address,uint256)"), 0, 1),
        (new("increaseAllowance(address,uint256)"), 0, 1),
        (new("setApprovalForAll(address,bool)"), 0, null),
        (new("approve(address,address,uint160,uint48)"), 1, 2),
    ];

    private static readonly string[] TypeWords = ["permit", "approv", "allowance", "withauthorization"];
    private static readonly string[] SpenderWords = ["spender", "operator"];
    private static readonly string[] AmountWords = ["value", "amount", "allow", "approved"];

    /// <summary>Warns of allowances that stand anywhere in a call's data, as they do in the batches of routers.</summary>
    public static void WarnOf(Call call)
    {
        var (data, found) = (call.Data, 0);
        for (var at = 1; at <= data.Length - AbiFunction.SelectorLength - (2 * UInt256.Size) && found < MostWarnings; at++)
        {
            var selector = BinaryPrimitives.ReadUInt32BigEndian(data.Span[at..]);
            foreach (var (function, spender, amount) in Functions)
            {
                if (function.Selector != selector || function.LikelyArguments(data[at..]) is not { } arguments)
                    continue;
                if (arguments[amount ?? 1].Number.IsZero)
                    continue;
                var quantity = amount is { } place ? EffectList.Quantity(arguments[place].Number) : null;
                var what = quantity is { } units ? $"up to {units} smallest units of a token" : "an UNLIMITED amount of a token";
                var risk = $"it may let {arguments[spender]} take {what}";
                call.List.Warn($"the data for {call.Contract} holds what looks like an allowance: {risk}");
                found++;
            }
        }
    }

    /// <summary>Warns of typed data that is named like a permit, or that names a spender.</summary>
    public static void WarnOf(EffectList list, TypedData data)
    {
        var members = Members(data.TypeName, data.Message).ToList();
        var spender = members.Find(member => Has(member.Name, SpenderWords)).Value;
        if (spender is null && !Has(data.TypeName, TypeWords))
            return;

        var isUnlimited = members.Exists(member => Has(member.Name, AmountWords) && MeansEverything(member.Value));
        var what = isUnlimited ? "an UNLIMITED amount of tokens" : "tokens";
        var risk = $"it may let {spender?.ToString() ?? "somebody"} take {what}";
        list.Warn($"the message looks like an allowance, but is none that is known here: {risk}");
    }

    private static IEnumerable<(string Name, AbiValue.Word Value)> Members(string name, AbiValue value) =>
        value switch
        {
            AbiValue.Word word => [(name, word)],
            AbiValue.List list => list.Values.SelectMany((item, place) => Members(list.Names?[place] ?? name, item)),
            _ => [],
        };

    private static bool MeansEverything(AbiValue.Word word) =>
        word.ToString() is var text && (text == "true" || (text.All(char.IsAsciiDigit) && EffectList.Quantity(word.Number) is null));

    private static bool Has(string name, string[] words) => words.Any(word => name.Contains(word, StringComparison.OrdinalIgnoreCase));
}
