using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Rules;

/// <summary>Tells the author of a rule why something doesn't fit behind a clause, and what would.</summary>
internal static class RuleHints
{
    public static readonly string Chain = $"a chain is {string.Join(", ", ChainFamilies.All.Select(family => family.ChainHint))}";

    /// <summary>Examples of <c>token</c> lines, of every family.</summary>
    public static readonly string TokenLines = string.Join(" or ", AssetExamples.Select(asset => $"'token {asset}'"));

    /// <summary>An example of a token that is no coin.</summary>
    public static readonly string TokenExample = AssetExamples.First(asset =>
        !asset.Contains($"/{Effect.Coin} ", StringComparison.Ordinal)
    );

    public static readonly string Symbol =
        $"a symbol is one word of up to {Token.MaxSymbolLength} ASCII letters, digits and the signs . - _ + $ ₮, and holds a letter";

    private static IEnumerable<string> AssetExamples => ChainFamilies.All.SelectMany(family => family.AssetExamples);

    /// <summary>The hint for one item of a clause that was not understood.</summary>
    public static string Of(string clause, string item) =>
        clause switch
        {
            "of" or "to" or "on" or "from" or "at" or "by" when item.Contains(',', StringComparison.Ordinal) =>
                "put a space behind each comma",
            "of" => Symbol,
            "to" when RuleNames.IsPath(item) => "the key's own addresses are a path with at most a last *, such as m/44'/60'/0'/2/*",
            "to" => Address(RuleNames.UnderstandAddress(item)),
            "at" => Address(ChainFamilies.ReadAddress(item)),
            "on" => Chain,
            "from" => "an account is a path such as m/44'/60'/0'/0/*",
            "calling" =>
                "a function is written without spaces and names, as in transfer(address,uint256), or as its selector in lower case; "
                    + "an instruction or a type of transaction is like PROGRAM/0x02 or DelegateResourceContract",
            "except" => $"write 'except {PolicyRule.Losses}'",
            "where" => "a test is like 'arg1 <= 1000' (a whole number), 'arg2 = self', 'arg2 = 0x…' or 'arg3 in clients'",
            "each" or "fee" => Amount(item) ?? "an amount is like 0.5 ETH",
            "total" or "fee-total" => Amount(item) ?? "a total is like '5 ETH in 1d', with a period from 1h to 31d",
            "with" => "approvals are like '2 of desk'",
            "by" => "a client is named as in its certificate, such as payouts for vaultgrid://client/payouts",
            "screened" => "a screener is named like 'screened by screen', for vaultgrid://client/screen",
            "after" => "a delay is like 30m, 12h or 1d",
            _ => "a time is like 2027-12-31T00:00:00Z",
        };

    private static string Address(Outcome<string> read) => $"it is no list's name (lower case), and {read.Refusal?.Detail}";

    private static string? Amount(string item) => WrittenAmount.Normalize(item.Split(' ')[0]).Refusal?.Detail;
}
