namespace VaultGrid.Cli.Files;

/// <summary>Reads files of one statement a line with comments behind <c>#</c>, such as rules and rights.</summary>
internal static class CommentedLines
{
    // All but LF at which some editor or terminal begins a new line: CR, VT, FF, FS, GS, RS, NEL, LS and PS.
    private static readonly char[] OtherLineEnds = ['\r', '\v', '\f', '\u001C', '\u001D', '\u001E', '\u0085', '\u2028', '\u2029'];

    /// <summary>The statements without their comments, each with its place as <c>file:line</c>.</summary>
    /// <param name="text">The file's text.</param>
    /// <param name="path">The file's name.</param>
    /// <param name="code">The code with which the command ends where editors disagree on whether a statement is part of a comment.</param>
    public static IEnumerable<(string Where, string Text)> Of(string text, string path, RefusalCode code)
    {
        var lines = text.Contains('\n', StringComparison.Ordinal) ? text.Split('\n') : text.Split(OtherLineEnds);
        foreach (var (index, line) in lines.Index())
        {
            var where = $"{path}:{index + 1}";
            var comment = line.IndexOf('#', StringComparison.Ordinal) is >= 0 and var start ? start : line.Length;

            // One editor shows a statement there and another a comment, so either reading would hide something from somebody.
            if (line.IndexOfAny(OtherLineEnds, comment) is >= 0 and var end && StatementsIn(line[end..]).Any())
            {
                throw CommandEndedException.Refused(
                    new Refusal(
                        code,
                        $"{where}: a comment holds the line end U+{(int)line[end]:X4}, and editors disagree on whether the text behind it "
                            + "is part of the comment: put an ordinary line end in its place, or remove it"
                    )
                );
            }

            foreach (var statement in StatementsIn(line[..comment]))
                yield return (where, statement);
        }
    }

    // With one plain space between words, whatever was pasted there.
    private static IEnumerable<string> StatementsIn(string text) =>
        from line in text.Split(OtherLineEnds)
        let words = line.Split('#')[0].Split((char[]?)null).Select(PastedText.Trim).Where(word => word.Length > 0)
        where words.Any()
        select string.Join(' ', words);
}
