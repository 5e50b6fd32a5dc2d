using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>
/// Tells a call or a message in the words of its contract's owner (ERC-7730). Every value is told, named or not: what is hidden can't be
/// approved.
/// </summary>
internal static class DescribedText
{
    private const int MostValues = 40;
    private const int MostLength = 200;

    /// <summary>The words for a call; null where nobody gave any or there are too many values to read.</summary>
    public static string? Of(Call call, ReadOnlyMemory<byte> data)
    {
        if (call.Contract is not { } contract || AbiFunction.SelectorOf(data.Span) is not { } selector)
            return null;
        foreach (var descriptor in call.List.Describing(contract))
        {
            if (
                descriptor.Find(selector) is { Function: { } function } format
                && function.Arguments(data) is { } arguments
                && Values(call, format, arguments) is { } values
            )
                return $"calls {function.Signature} of {contract}, which {descriptor.Owner} describes as \"{format.Intent}\": {values}";
        }

        return null;
    }

    /// <summary>The words for a message; null as above.</summary>
    public static string? Of(Call call, TypedData data)
    {
        if (call.Contract is not { } contract)
            return null;
        foreach (var descriptor in call.List.Describing(contract))
        {
            if (descriptor.Find(data) is { } format && Values(call, format, data.Message) is { } values)
                return $"signs a message of type {data.TypeName} for {contract}, which {descriptor.Owner} describes as \"{format.Intent}\": {values}";
        }

        return null;
    }

    private static string? Values(Call call, DescribedFormat format, AbiValue.List arguments)
    {
        var leaves = new Dictionary<string, Leaf>(StringComparer.Ordinal);
        if (!TryAdd(leaves, arguments, "", []))
            return null;
        return leaves.Count == 0
            ? "no values"
            : string.Join(
                "; ",
                leaves.Values.Select(leaf =>
                {
                    var field = format.Fields.GetValueOrDefault(leaf.Pattern)
                        ?? (
                            leaf.Pattern.EndsWith(".[]", StringComparison.Ordinal)
                                ? format.Fields.GetValueOrDefault(leaf.Pattern[..^3])
                                : null
                        );
                    return $"{(field is { Label.Length: > 0 } ? field.Label : leaf.Pattern)}: {Value(call, field, leaf, leaves)}";
                })
            );
    }

    private static bool TryAdd(Dictionary<string, Leaf> leaves, AbiValue value, string pattern, int[] indexes)
    {
        if (leaves.Count == MostValues)
            return false;
        if (value is not AbiValue.List { Values.Count: > 0 } list)
        {
            if (pattern.Length > 0)
                leaves[Concrete(pattern, indexes)] = new Leaf(pattern, indexes, value);
            return true;
        }

        for (var place = 0; place < list.Values.Count; place++)
        {
            var name = list.Names?[place] ?? "[]";
            if (
                !TryAdd(
                    leaves,
                    list.Values[place],
                    pattern.Length == 0 ? name : $"{pattern}.{name}",
                    list.Names is null ? [.. indexes, place] : indexes
                )
            )
                return false;
        }

        return true;
    }

    // "legs.[].token" for the second leg is "legs.[1].token".
    private static string Concrete(string pattern, int[] indexes)
    {
        var next = 0;
        return string.Join('.', pattern.Split('.').Select(part => part == "[]" && next < indexes.Length ? $"[{indexes[next++]}]" : part));
    }

    private static string Value(Call call, DescribedField? field, Leaf leaf, Dictionary<string, Leaf> leaves)
    {
        var text = leaf.Value.ToString()!;
        if (leaf.Value is AbiValue.Content { IsText: true })
            text = $"\"{text.Replace("\"", "\\\"", StringComparison.Ordinal)}\"";
        if (text.Length > MostLength)
            return $"{text[..MostLength]}... ({text.Length} characters)";
        if (field is null || leaf.Value is not AbiValue.Word)
            return text;
        if (field.Names.TryGetValue(text, out var name))
            return $"{name} ({text})";
        if (!UInt256.TryParse(text, out var number))
            return text;
        var shown = field.Format switch
        {
            "tokenAmount" => TokenAmount(call, field, leaf, leaves, number),
            "amount" => $"{EtherAmount.ToEther(number)} {call.List.Coin}",
            "date" => Call.Time(number),
            "duration" => $"{number} seconds",
            "unit" => $"{EtherAmount.Scale(number, field.Decimals)} {field.Unit}",
            _ => text,
        };
        return field is { Threshold: { } threshold, Message: { } message } && number >= threshold ? $"{message} ({shown})" : shown;
    }

    private static string TokenAmount(Call call, DescribedField field, Leaf leaf, Dictionary<string, Leaf> leaves, UInt256 amount)
    {
        var token = field.Token
            ?? (
                field.TokenPath is "@.to" ? call.Contract
                : field.TokenPath is { } path
                && leaves.TryGetValue(Concrete(path, leaf.Indexes), out var found)
                && found.Value is AbiValue.Word
                    ? found.Value.Address
                : null
            );
        if (token is not { } contract)
            return $"{amount} smallest units of a token";
        return field.Coins.Contains(contract) ? $"{EtherAmount.ToEther(amount)} {call.List.Coin}" : call.List.Amount(contract, amount);
    }

    private sealed record Leaf(string Pattern, int[] Indexes, AbiValue Value);
}
