using System.CommandLine;

namespace VaultGrid.Cli.Help;

/// <summary>What <c>vaultgrid</c> alone prints: the way to a first signature, then all commands by who uses them.</summary>
internal static class Overview
{
    private const string FirstMinute = """
        A first signature ('grid up' prints these commands in full):
          vaultgrid grid up                       start a development grid
          vaultgrid request new sign-ethereum …   ask for a signature
          vaultgrid approve …                     the first administrator approves
          vaultgrid approve …                     the second one approves
          vaultgrid sign …                        get the signed transaction
        """;

    private const string Everybody = "For everybody";

    private static readonly (string Heading, string[] Commands)[] Audiences =
    [
        ("For those who pay, sign and encrypt", ["wallet", "key", "device", "request", "sign", "encrypt", "decrypt", "domain", "agent"]),
        ("For administrators, who approve", ["approve", "reject", "policy", "rights", "hsm", "threshold"]),
        ("For those who run the grid", ["grid", "ca", "node", "cluster", "relay"]),
        ("For Trust operators", ["trust", "operator"]),
        ("For those who connect devices", ["dpk"]),
        ("For auditors", ["audit", "verify"]),
    ];

    public static string Of(Command root)
    {
        var width = root.Subcommands.Max(command => command.Name.Length);
        var sections = ByAudience(root)
            .Select(group =>
                string.Join(
                    '\n',
                    group.Select(command => $"  {command.Name.PadRight(width)}  {command.Description}").Prepend($"{group.Key}:")
                )
            );
        return string.Join(
            "\n\n",
            [root.Description, FirstMinute, .. sections, "'vaultgrid COMMAND --help' shows options and an example.\n"]
        );
    }

    public static IEnumerable<IGrouping<string, Command>> ByAudience(Command root)
    {
        var placed =
            from audience in Audiences
            from name in audience.Commands
            join command in root.Subcommands on name equals command.Name
            select (audience.Heading, Command: command);
        return placed
            .UnionBy(root.Subcommands.Select(command => (Heading: Everybody, Command: command)), each => each.Command)
            .GroupBy(each => each.Heading, each => each.Command);
    }
}
