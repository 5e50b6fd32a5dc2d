using System.Text.RegularExpressions;

namespace VaultGrid.Architecture.Tests;

/// <summary>A refusal's or a payment's sentence is for people. Programs go by its reason (src/README.md, "Refusals").</summary>
public sealed partial class SentenceTests
{
    private const string Sentence = @"(detail|hindrance)\b[?!]?";
    private const string Search = "Contains|StartsWith|EndsWith|Split|(Last)?IndexOf|Replace|Substring|AsSpan|Equals|includes|match|slice";

    [Fact]
    public void Only_the_reader_of_older_peers_and_stored_rows_searches_a_sentence() =>
        Assert.Equal(
            ["src/core/VaultGrid.Crypto/Outcomes/Reasons/ErrorMessageParser.cs"],
            TrackedFiles
                .Matching("src/*.cs", "src/*.js", "src/*.ts", "samples/*.cs")
                .Where(file => Searching().IsMatch(File.ReadAllText(Repository.PathOf(file))))
        );

    [Theory]
    [InlineData("refusal.Detail\n    .Contains(\"ledger\")")]
    [InlineData("built.detail?.match(/this takes .*/)")]
    [InlineData("Pattern().IsMatch(payment.Hindrance)")]
    [InlineData("ON_ITS_WAY.includes(payment.detail)")]
    [InlineData("payment.Detail == \"waits for a block\"")]
    [InlineData("payment is { Detail: \"waits for a block\" }")]
    public void Each_way_of_searching_is_noticed(string code) => Assert.Matches(Searching(), code);

    [GeneratedRegex(
        $$"""
            {{Sentence}} \s* \. ({{Search}}) \(
            | \. (IsMatch|Match|Contains|test|exec|includes) \( [\w.?!]* {{Sentence}} [,)]
            | {{Sentence}} \s ([=!]==?|is|is\snot) \s ["']
            | (?-i:\{\sDetail:\s")
            """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex Searching();
}
