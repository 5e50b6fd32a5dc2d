namespace VaultGrid.Cli.Help;

/// <summary>The help of <c>vaultgrid</c> itself: the commands that a new reader needs first, then all by who uses them.</summary>
internal static class Overview
{
    private const string Everybody = "For everybody";
    private const string Optional = "Add-ons, Domains and dealt keys, which a custody desk can skip";

    private static readonly (string Heading, string[] Commands)[] Audiences =
    [
        ("For those who pay and sign", ["wallet", "events", "webhook", "key", "request", "sign", "agent"]),
        ("For administrators, who approve", ["approve", "reject", "approver", "policy", "rights", "hsm"]),
        ("For those who run the grid", ["grid", "doctor", "chain", "screener", "ca", "node", "cluster"]),
        ("For auditors", ["audit", "verify"]),
        (Optional, ["device", "dpk", "relay", "domain", "encrypt", "decrypt", "trust", "operator", "threshold"]),
    ];

    /// <summary>In the order in which the README and its paths use them.</summary>
    public static IReadOnlyList<(string Line, string Does)> FirstCommands { get; } =
    [
        ("vaultgrid grid up --desk", "start a desk to try, with a local chain and play money"),
        ("vaultgrid wallet send", "order a payment"),
        ("vaultgrid approve", "read a request, and approve it as an administrator"),
        ("vaultgrid wallet status", "follow the payment until it is final"),
        ("vaultgrid wallet address", "give a customer a deposit address"),
        ("vaultgrid events", "see deposits and payments as they happen"),
        ("vaultgrid grid init", "set up a production grid from one file"),
        ("vaultgrid ca routine", "renew lists and certificates, on the offline CA machine"),
        ("vaultgrid grid routine", "bring them to the grid"),
        ("vaultgrid doctor", "check a grid against the manual"),
    ];

    public static string Of(Command root)
    {
        var width = root.Subcommands.Max(command => command.Name.Length);
        var audiences = ByAudience(root)
            .Select(group => Section(group.Key, [.. group.Select(command => (command.Name.PadRight(width), command.Description ?? ""))]));
        string[] parts =
        [
            root.Description ?? "",
            Section("Start here", FirstCommands),
            .. audiences,
            Section("Options", [.. root.Parameters()]),
            "Exit codes:\n  0 done, 1 refused, 2 usage, 3 unreachable, 4 not confirmed by every member, 5 doctor has warnings",
            "'vaultgrid COMMAND --help' shows options and an example.\n",
        ];
        return string.Join("\n\n", parts);
    }

    /// <summary>Commands without an audience are for everybody. The optional ones come last.</summary>
    public static IEnumerable<IGrouping<string, Command>> ByAudience(Command root)
    {
        var placed =
            from audience in Audiences
            from name in audience.Commands
            join command in root.Subcommands on name equals command.Name
            select (audience.Heading, Command: command);
        return placed
            .UnionBy(root.Subcommands.Select(command => (Heading: Everybody, Command: command)), each => each.Command)
            .GroupBy(each => each.Heading, each => each.Command)
            .OrderBy(group => group.Key == Optional);
    }

    private static string Section(string heading, IReadOnlyList<(string Name, string Meaning)> rows)
    {
        var width = rows.Max(row => row.Name.Length);
        return string.Join('\n', rows.Select(row => $"  {row.Name.PadRight(width)}  {row.Meaning}").Prepend($"{heading}:"));
    }
}
