using System.Collections.Immutable;

namespace VaultGrid.Model.Rules;

/// <summary>
/// The words of a rule: <c>permit</c> or <c>forbid</c>, kinds of effects, then clauses, each a word and what it lists: <c>permit transfer
/// of USDC, DAI to clients each 5000 DAI, 5000 USDC</c>.
/// Clauses stand in the order of <see cref="Clauses"/>, what they list in ordinal order, each once; words are separated by one space. So a
/// rule has one spelling.
/// </summary>
internal sealed class RuleText
{
    /// <summary>The longest rule, in characters.</summary>
    public const int Limit = 2048;

    public const string Permit = "permit",
        Forbid = "forbid";

    /// <summary>The clauses and how many words each thing in them has.</summary>
    public static readonly ImmutableArray<(string Name, int Words)> Clauses =
    [
        ("of", 1),
        ("to", 1),
        ("on", 1),
        ("from", 1),
        ("at", 1),
        ("calling", 1),
        ("where", 3),
        ("except", 1),
        ("each", 2),
        ("total", 4),
        ("fee", 2),
        ("fee-total", 4),
        ("with", 3),
        ("by", 1),
        ("screened", 2),
        ("after", 1),
        ("until", 1),
    ];

    private const int LongestQuote = 120,
        LongestQuotedWord = 44;

    private readonly Dictionary<string, ImmutableArray<string>> _clauses = new(StringComparer.Ordinal);
    private readonly string[] _words;
    private int _at;
    private string? _fault;

    private RuleText(string text) => _words = WordsOf(text);

    /// <summary><see cref="Permit"/> or <see cref="Forbid"/>.</summary>
    public string Verb { get; private set; } = "";

    /// <summary>The kinds of effects.</summary>
    public ImmutableArray<string> Kinds { get; private set; } = [];

    /// <summary>The words of a line: between blanks of any width, and without the invisible characters that pasting brings along.</summary>
    public static string[] WordsOf(string text) =>
        [.. text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries).Select(PastedText.Trim).Where(word => word.Length > 0)];

    /// <summary>A text for a message. A word that is longer than an Ethereum address may be a private key, and is cut short.</summary>
    public static string Quoted(string text)
    {
        var words = WordsOf(text)
            .Select(word => word.Length > LongestQuotedWord && !word.Contains('(', StringComparison.Ordinal) ? word[..4] + "…" : word);
        var shown = string.Join(' ', words);
        return shown.Length > LongestQuote ? $"'{shown[..LongestQuote]}…'" : $"'{shown}'";
    }

    /// <summary>Reads the words, in any order of clauses.</summary>
    /// <returns>Null with a fault.</returns>
    public static RuleText? Split(string text, out string? fault)
    {
        if (text.Length > Limit)
        {
            fault = $"it is longer than {Limit} characters";
            return null;
        }

        var rule = new RuleText(text);
        rule.Take();
        fault = rule._fault;
        return fault is null ? rule : null;
    }

    /// <summary>Reads what a clause lists; empty where the rule hasn't got it.</summary>
    public ImmutableArray<T> All<T>(string clause, Parser<T> parser, Func<T, string> spell)
    {
        if (!_clauses.TryGetValue(clause, out var texts))
            return [];
        var (items, spelled) = (new SortedDictionary<string, T>(StringComparer.Ordinal), "");
        foreach (var text in texts)
        {
            if (!parser(text, out var item))
                _fault ??= Misfit(clause, text);
            else if (!items.TryAdd(spelled = spell(item), item))
                _fault ??= $"'{spelled}' stands twice behind '{clause}'";
        }

        _clauses[clause] = [.. items.Keys];
        return [.. items.Values];
    }

    /// <summary>The first thing that didn't fit since the words were read.</summary>
    public string? Fault => _fault;

    /// <summary>The one spelling, once every clause was asked for.</summary>
    public override string ToString() => Without();

    /// <summary>The same without some clauses.</summary>
    public string Without(params string[] left)
    {
        var clauses = Clauses
            .Where(clause => _clauses.ContainsKey(clause.Name) && !left.Contains(clause.Name))
            .Select(clause => $" {clause.Name} {string.Join(", ", _clauses[clause.Name])}");
        return $"{Verb} {string.Join(", ", Kinds)}{string.Concat(clauses)}";
    }

    public delegate bool Parser<T>(string text, [System.Diagnostics.CodeAnalysis.NotNullWhen(true)] out T? item);

    private void Take()
    {
        Verb = Next();
        Kinds = [.. List(1).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
        for (string? before = null; _fault is null && _at < _words.Length; )
        {
            var name = Next();
            var clause = Clauses.FirstOrDefault(clause => clause.Name == name);
            if (clause.Name is null)
                _fault ??= NoClause(name, before);
            else if (!_clauses.TryAdd(name, List(clause.Words)))
                _fault ??= $"'{name}' stands twice";
            before = name;
        }
    }

    // After a number that stands for a time, the word is the rest of that time, as in 'in 1 month' or 'after 2 days'.
    private string NoClause(string word, string? before) =>
        before is "total" or "fee-total" or "after" or "until" && _clauses[before][^1] is [.., >= '0' and <= '9'] item
            ? Misfit(before, $"{item} {word}")
            : $"{Quoted(word)} is no clause; there are {string.Join(", ", Clauses.Select(known => known.Name))}";

    private static string Misfit(string clause, string text) =>
        $"{Quoted(text)} is nothing that stands behind '{clause}': {RuleHints.Of(clause, text)}";

    // A comma behind the last word of a thing says that another follows.
    private ImmutableArray<string> List(int words)
    {
        var items = ImmutableArray.CreateBuilder<string>();
        for (var goesOn = true; goesOn && _fault is null; )
        {
            var item = string.Join(' ', Enumerable.Range(0, words).Select(_ => Next()));
            goesOn = item.EndsWith(',');
            items.Add(goesOn ? item[..^1] : item);
        }

        return items.ToImmutable();
    }

    private string Next()
    {
        if (_at < _words.Length)
            return _words[_at++];
        _fault ??= "it ends too early";
        return "";
    }
}
