using System.Text.RegularExpressions;

namespace VaultGrid.Client;

/// <summary>
/// Reads SDN.CSV and CONS_PRIM.CSV. Addresses stand in the last column, the remarks, which OFAC cuts at 1,000 characters, also within an
/// address. The rest is in a second file. Rows are single lines, and quotes within a field are not always doubled.
/// </summary>
internal static partial class OfacCsvList
{
    private const int CutAt = 1000;
    private const int HeadLines = 10;
    private const string EndMark = "\u001A";
    private const string WayOut = "download both CSV files again, or use the XML";

    public static bool Fits(string[] lines) => lines.Take(HeadLines).Any(line => RowWithNull().IsMatch(line));

    /// <summary>The name of the file with the rest of the remarks.</summary>
    public static string CommentsNameOf(string path) =>
        Path.GetFileNameWithoutExtension(path).Replace("_PRIM", "", StringComparison.OrdinalIgnoreCase)
        + $"_COMMENTS{Path.GetExtension(path)}";

    public static ListContent Read(string[] lines, string[]? comments)
    {
        var content = new ListContent("OFAC's CSV") { HasEnd = lines.Contains(EndMark) };
        var rests = Rows(comments ?? [], CommentRow(), "of its comments ")
            .GroupBy(row => row.Entry, row => row.Remarks)
            .ToDictionary(parts => parts.Key, parts => string.Concat(parts));
        foreach (var (entry, remarks) in Rows(lines, Row(), ""))
        {
            content.Entries++;
            if (rests.Remove(entry, out var rest))
                content.Scan(Join(entry, remarks, rest));
            else if (IsCut(remarks, hasComments: comments is not null))
                throw new InvalidDataException(
                    $"the remarks of entry {entry} are cut off; put the same day's SDN_COMMENTS.CSV or CONS_COMMENTS.CSV beside it"
                );
            else
                content.Scan(remarks);
        }

        if (content.Entries == 0)
            throw new InvalidDataException($"it has no entries; {WayOut}");
        return rests.Count == 0
            ? content
            : throw new InvalidDataException($"it lacks entry {rests.Keys.First()}, which its comments continue; {WayOut}");
    }

    // A blank at the cut may have been trimmed.
    private static bool ReachesCut(string remarks) => remarks.Length >= CutAt - 1;

    private static bool IsFinished(string remarks) => remarks.EndsWith('.') && !remarks.EndsWith(" alt.", StringComparison.Ordinal);

    private static bool IsCut(string remarks, bool hasComments) =>
        ReachesCut(remarks) && !(IsFinished(remarks) && (hasComments || remarks.Length > CutAt));

    // Files of different days show at the seam.
    private static string Join(string entry, string remarks, string rest)
    {
        var start = remarks.PadRight(CutAt);
        var seam = new ListContent("");
        seam.Scan(start.Split(' ')[^1] + rest.Split(' ')[0]);
        return ReachesCut(remarks) && IsFinished(start + rest) && seam.Damaged.Count == 0
            ? start + rest
            : throw new InvalidDataException($"the comments don't continue entry {entry}; {WayOut}");
    }

    private static IEnumerable<(string Entry, string Remarks)> Rows(string[] lines, Regex form, string ofFile)
    {
        foreach (var (index, line) in lines.Index().SkipWhile(one => one.Index < HeadLines && !RowStart().IsMatch(one.Item)))
        {
            if (form.Match(line) is { Success: true } row)
                yield return (row.Groups["entry"].Value, row.Groups["remarks"].Value.Replace("\"\"", "\"", StringComparison.Ordinal));
            else if (line.Any(char.IsLetterOrDigit))
                throw new InvalidDataException($"line {index + 1} {ofFile}is no whole row of OFAC's CSV; {WayOut}");
        }
    }

    [GeneratedRegex("""^\W*[0-9]+"?[,;|\t]""")]
    private static partial Regex RowStart();

    [GeneratedRegex("""^"?[0-9]+"?[,;|\t].*[,;|\t]"?-0-[ ",;|\t]""")]
    private static partial Regex RowWithNull();

    [GeneratedRegex(
        """
            ^"? (?<entry>[0-9]{1,10}) "? (?<separator>[,;|\t])
            (?> "(?>""|.)*?"\k<separator> | (?!").*?\k<separator> ){10}
            ( "(?<remarks>.*)" | (?<remarks>-0-|[^"]*\.|[^"]{999,1000}) ) (?>[,;|\s]*) $
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Row();

    [GeneratedRegex("""^"?(?<entry>[0-9]{1,10})"?[,;|\t]("(?<remarks>.*)"\s*|(?<remarks>[^"]+))$""", RegexOptions.ExplicitCapture)]
    private static partial Regex CommentRow();
}
