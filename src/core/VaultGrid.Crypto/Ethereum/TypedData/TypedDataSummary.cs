namespace VaultGrid.Crypto.Ethereum;

/// <summary>All that typed data says, line by line, for a person who is to approve it. Computed from the data alone, in ASCII.</summary>
public static class TypedDataSummary
{
    private const int MaxLines = 300;
    private const int MaxValueLength = 1000;

    /// <summary>
    /// The domain, the members of the message with their paths, the hash that is signed. What is too much to read is said to be left out.
    /// </summary>
    public static IReadOnlyList<SummaryLine> Of(TypedData data)
    {
        ArgumentNullException.ThrowIfNull(data);
        List<SummaryLine> lines = [new("typed data", data.TypeName), .. data.Domain.Lines];
        if (!TryAdd(lines, "message", data.Message))
            lines.Add(new(SummaryLine.WarningLabel, $"more than {MaxLines} lines: the rest is signed and not shown"));
        lines.Add(new("signing hash", data.Digest.ToString()));
        return lines;
    }

    private static bool TryAdd(List<SummaryLine> lines, string path, AbiValue value)
    {
        if (lines.Count >= MaxLines)
            return false;
        if (value is not AbiValue.List { Values.Count: > 0 } list)
        {
            var text = value.ToString()!;
            lines.Add(new(path, text.Length <= MaxValueLength ? text : $"{text[..MaxValueLength]}... ({text.Length} characters)"));
            return true;
        }

        for (var place = 0; place < list.Values.Count; place++)
        {
            if (!TryAdd(lines, list.Names is { } names ? $"{path}.{names[place]}" : $"{path}[{place}]", list.Values[place]))
                return false;
        }

        return true;
    }
}
