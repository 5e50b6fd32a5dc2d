using System.Text.Json;
using System.Text.RegularExpressions;

namespace VaultGrid.Client;

/// <summary>
/// Reads the addresses anywhere in a text: one to a line, or in CSV, JSON or XML of any shape. Its keeper can mend it, so one damaged
/// address refuses it.
/// </summary>
internal static partial class PlainList
{
    public static ListContent Read(string[] lines)
    {
        var content = new ListContent("plain list");
        var isJson = JsonStart().IsMatch(string.Concat(lines.Take(3)));
        if (isJson)
            CheckJson(lines);
        foreach (var (index, line) in lines.Index())
        {
            content.Scan(isJson ? JsonEscape().Replace(line, " ") : line);
            if (OnlyLongWords().IsMatch(line))
                Array.ForEach(line.Split(','), content.Declare);
            if (FaultOf(line, content) is { } fault)
                throw new InvalidDataException($"line {index + 1} {fault}");
        }

        return content.Addresses.Count > 1 || content.Addresses.Any(one => one.Value.IsCertain || BeginsField(one.Key, lines))
            ? content
            : throw new InvalidDataException("it has no address; download it again, or save the list as text");
    }

    private static string? FaultOf(string line, ListContent content)
    {
        if (OfacRemark().IsMatch(line))
            return "has remarks of OFAC, which may be cut off; name SDN.XML or SDN.CSV as it is published";
        if (line.Contains("<html", StringComparison.OrdinalIgnoreCase))
            return "is a server's page and no list; download it again";
        if (content.Damaged is [var damaged, ..])
            return $"has {damaged}, which is no whole address; correct it";
        return Remnant().Match(line) is { Success: true } remnant ? $"has {remnant.Value}, which is no whole address; correct it" : null;
    }

    // An error message may have one id that decodes, but has it behind a label.
    private static bool BeginsField(string word, string[] lines) =>
        lines.Any(line =>
            line.IndexOf(word, StringComparison.Ordinal) is >= 0 and var at
            && line.AsSpan(0, at).TrimEnd(" \"'") is [] or [.., ',' or ';' or '\t' or '[']
        );

    private static void CheckJson(string[] lines)
    {
        var reader = new Utf8JsonReader(
            System.Text.Encoding.UTF8.GetBytes(string.Join('\n', lines)),
            new JsonReaderOptions
            {
                AllowMultipleValues = true,
                AllowTrailingCommas = true,
                CommentHandling = JsonCommentHandling.Skip,
            }
        );
        try
        {
            while (reader.Read())
                reader.Skip();
        }
        catch (JsonException fault)
        {
            throw new InvalidDataException($"its JSON breaks off in line {fault.LineNumber + 1}; download it again", fault);
        }
    }

    [GeneratedRegex("""^\s*[\[{]\s*[\[{"]""")]
    private static partial Regex JsonStart();

    [GeneratedRegex(@"\\(?:[nrt]|u[0-9a-fA-F]{4})")]
    private static partial Regex JsonEscape();

    // Beside other columns, a word that doesn't decode may as well be a transaction's hash.
    [GeneratedRegex(@"^\W*(?>[0-9A-Za-z]{26,}\W*)+$")]
    private static partial Regex OnlyLongWords();

    [GeneratedRegex(ListContent.Label + @" - \w+ \w{20}")]
    private static partial Regex OfacRemark();

    // The start of an address alone in its line, one that is shortened by dots, or the number that a spreadsheet makes of one.
    [GeneratedRegex(@"^(?:0x|bc1|[13](?=\w*[A-Za-z]))\w{0,20}$|\b0x[0-9a-fA-F]{2,8}(?:…|\.\.\.)|\b\d[.,]\d{1,20}E\+[34]\d\b")]
    private static partial Regex Remnant();
}
