using System.Text.RegularExpressions;

namespace VaultGrid.Client;

/// <summary>
/// What a reader has found in a list. Every word of every field is tried, whatever its label: OFAC has filed addresses under the wrong
/// currency, and a new field must hide none.
/// </summary>
internal sealed partial class ListContent(string form)
{
    /// <summary>What OFAC calls an address, before the currency.</summary>
    public const string Label = "Digital Currency Address";

    // The shortest address of Bitcoin.
    private const int MinWordLength = 26;

    public string Form => form;

    /// <summary>The addresses as they are written, with their bytes.</summary>
    public Dictionary<string, AddressBytes> Addresses { get; } = [];

    /// <summary>All long words. An address whose case was lost no longer decodes, and is still found here.</summary>
    public HashSet<string> Words { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Words that look like an address, and are none.</summary>
    public List<string> Damaged { get; } = [];

    /// <summary>What the list itself gives as addresses, of whatever chain.</summary>
    public HashSet<string> Declared { get; } = [];

    /// <summary>The listed people and companies, in OFAC's forms.</summary>
    public int Entries { get; set; }

    public DateOnly? Published { get; set; }

    /// <summary>True where the file's own end shows that nothing was cut off.</summary>
    public bool HasEnd { get; set; }

    /// <summary>Notes a field that holds an address, perhaps behind a prefix such as <c>bitcoincash:</c>.</summary>
    public void Declare(string field)
    {
        if (Word().Matches(Invisible().Replace(field, "")).MaxBy(word => word.Length) is { } longest)
            Declared.Add(longest.Value);
    }

    public void Scan(string text)
    {
        text = Invisible().Replace(text, "");
        foreach (Match labelled in Labelled().Matches(text))
            Declare(labelled.Groups["address"].Value);
        foreach (var match in Word().EnumerateMatches(text))
        {
            var word = text.Substring(match.Index, match.Length);
            var isLong = word.Length >= MinWordLength;
            var isInLink = match.Index > 0 && text[match.Index - 1] is '/' or '=';
            if (isLong)
                Words.Add(word);
            if (isLong && AddressBytes.Of(word) is { } bytes)
                Addresses[word] = bytes;
            else if (!isInLink && AddressShape().IsMatch(word))
                Damaged.Add(word);
        }
    }

    [GeneratedRegex(@"\p{Cf}")]
    private static partial Regex Invisible();

    [GeneratedRegex(Label + @" - \w+,? +(?<address>[^\s;]+)", RegexOptions.ExplicitCapture)]
    private static partial Regex Labelled();

    [GeneratedRegex("[0-9A-Za-z]{10,}")]
    private static partial Regex Word();

    [GeneratedRegex(
        """
            ^( 0[xX].{8,50}                 # not as long as a hash
             | [0-9a-fA-F]{38,43}
             | (?i:bc|tb|bcrt)1[qpQP].{6,70}
             | (?=.*[0-9]) (?=.+[a-z]) (?=.+[A-Z]) ( [13T].{19,35} | .{37,45} )
            )$
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant
    )]
    private static partial Regex AddressShape();
}
