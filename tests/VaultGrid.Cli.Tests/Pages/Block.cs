namespace VaultGrid.Cli.Tests.Pages;

/// <summary>A code block of a page, with the words after its fence (tests/README.md, "Pages").</summary>
internal sealed record Block(string Place, string Language, IReadOnlyDictionary<string, string> Words, string Text)
{
    /// <summary>What the page says that it prints.</summary>
    public string Output { get; init; } = "";

    public bool IsCommand => Language == "sh";

    /// <summary>The comment <c>up: …</c>, whose text is the grid's options.</summary>
    public bool StartsGrid => Language == "up";

    public bool Runs => IsCommand && !Has("skip");

    public bool Has(string word) => Words.ContainsKey(word);
}
