namespace VaultGrid.Cli.Rights;

internal static class RightsCommands
{
    public static Command Group() =>
        new GroupCommand(
            "rights",
            "Who may see and do what",
            new RightsShowCommand(),
            new ChangeRightsCommand("change", "vaultgrid rights change")
        );

    /// <summary>A state of the rights in words; a grid that tells none knows no rights.</summary>
    public static string Words(string? state) =>
        state switch
        {
            null or "open" =>
                "open: every client sees everything and may file anything, until administrators approve rights ('vaultgrid rights --help')",
            "closed" => "closed: nobody has any yet",
            "founded" => "closed to all but who set the grid up, until administrators approve more ('vaultgrid rights --help')",
            "approved" => "as administrators approved them",
            _ => state,
        };
}
