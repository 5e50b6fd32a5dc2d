namespace VaultGrid.Cli.Help;

/// <summary>Man pages in roff: one for the program, and one for each of its top commands.</summary>
internal static class ManPages
{
    public static IEnumerable<(string File, string Text)> Of(Command root) =>
        root
            .Subcommands.Select(OfCommand)
            .Prepend(
                Page(
                    "vaultgrid",
                    root.Description,
                    [
                        ".SH SYNOPSIS",
                        "vaultgrid COMMAND [options]",
                        ".SH COMMANDS",
                        .. Overview
                            .ByAudience(root)
                            .SelectMany(group =>
                                Items(group.Select(command => ($"vaultgrid-{command.Name}(1)", command.Description ?? "")))
                                    .Prepend($".SS {group.Key}")
                            ),
                        ".SH OPTIONS",
                        .. Items(root.Parameters()),
                        ".SH EXIT STATUS",
                        .. Items([
                            ("0", "Done"),
                            ("1", "Refused"),
                            ("2", "Wrong command line, file name or setting"),
                            ("3", "The grid can't be reached"),
                            ("4", "Not confirmed by every member"),
                            ("5", "Doctor has warnings"),
                        ]),
                        ".SH SEE ALSO",
                        Escaped("vaultgrid-enclave(8), vaultgrid-silo(8), vaultgrid-relay(8), vaultgrid-node(8)"),
                    ]
                )
            );

    private static (string File, string Text) OfCommand(Command command) =>
        Page(
            $"vaultgrid-{command.Name}",
            command.Description,
            [
                ".SH COMMANDS",
                .. command.Walk().OfType<LeafCommand>().SelectMany(Section),
                ".SH SEE ALSO",
                "vaultgrid(1) has the options of all commands and the exit status.",
            ]
        );

    private static IEnumerable<string> Section(LeafCommand leaf) =>
        [
            $".SS {Escaped(leaf.Synopsis())}",
            Escaped(leaf.Description),
            .. Items(leaf.Parameters()),
            ".PP",
            "Example:",
            ".RS",
            .. Verbatim(leaf.Example),
            ".RE",
        ];

    private static (string File, string Text) Page(string name, string? summary, IEnumerable<string> body) =>
        (
            Path.Combine("man1", $"{name}.1"),
            string.Join(
                '\n',
                [
                    $".TH {name.ToUpperInvariant()} 1 \"\" VaultGrid",
                    ".nh",
                    ".ad l",
                    ".SH NAME",
                    $"{name} \\- {Escaped(summary)}",
                    .. body,
                    "",
                ]
            )
        );

    private static IEnumerable<string> Items(IEnumerable<(string Term, string Meaning)> items) =>
        items.Select(item => $".TP\n\\fB{Escaped(item.Term)}\\fR\n{Escaped(item.Meaning)}");

    private static IEnumerable<string> Verbatim(string text) => [".nf", .. text.TrimEnd().Split('\n').Select(Escaped), ".fi"];

    // Hyphens and quotes stay those of ASCII, so that examples can be pasted; \& keeps a leading dot from being a request.
    private static string Escaped(string? text) =>
        @"\&"
        + string.Concat(
            (text ?? "")
                .EnumerateRunes()
                .Select(rune =>
                    rune.Value switch
                    {
                        '\\' => @"\e",
                        '-' => @"\-",
                        '\'' => @"\(aq",
                        '"' => @"\(dq",
                        '|' => @"|\:",
                        > 127 => $@"\[u{rune.Value:X4}]",
                        _ => rune.ToString(),
                    }
                )
        );
}
